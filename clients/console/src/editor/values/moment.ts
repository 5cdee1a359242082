// Finds the step and the scope of a real instance that stand for an element of the draft.
import type { ElementInstance, InstanceStep } from '../../api/types';
import { referenced, titleOf } from '../../difference/xml';
import { type Binding, localsOf, localsText, unknown } from './scope';

export interface History {
  steps: InstanceStep[];
  /** By key, oldest first. */
  elements: Map<string, ElementInstance>;
  /** The model of the instance; null if the user may not read it. */
  model: Document | null;
}

export interface Moment {
  step: number | undefined;
  /** Undefined for the process instance. */
  elementInstanceKey: string | undefined;
  /** The variables that differ between this scope and the draft's. */
  bindings: Binding[];
  /** Completes "Values ...". */
  words: string;
}

const isScope = ({ localName }: Element) => /ubProcess$|^transaction$/.test(localName);

/** The sub-processes around an element, the outermost first. */
const scopesOf = ({ parentElement: parent }: Element): Element[] =>
  parent && isScope(parent) ? [...scopesOf(parent), parent] : [];

export const flowsOf = (node: Element, end: 'sourceRef' | 'targetRef') =>
  [...(node.parentElement?.children ?? [])].filter(
    (one) => one.localName === 'sequenceFlow' && referenced(one, end) === node,
  );

/** The same element in the model of the instance. */
export const formerOf = (element: Element, { model }: History) => model?.getElementById(element.id) ?? undefined;

/** An element instance and those around it, the outermost first. A multi-instance activity is listed without its body. */
function pathTo(run: ElementInstance | undefined, history: History): ElementInstance[] {
  if (!run) return [];
  const around = pathTo(history.elements.get(run.elementInstanceScopeKey ?? ''), history);
  return /MULTI_INSTANCE_BODY|INNER_INSTANCE|^PROCESS$/.test(run.type) ? around : [...around, run];
}

/** The latest instance of an element. Of a multi-instance activity, its body unless an iteration is wanted. */
export function lastRun(element: Element, { elements }: History, isIteration = false) {
  const runs = [...elements.values()].filter((one) => one.elementId === element.id);
  const body = runs.findLast((one) => one.type === 'MULTI_INSTANCE_BODY');
  return isIteration ? runs.findLast((one) => one.type !== 'MULTI_INSTANCE_BODY') : (body ?? runs.at(-1));
}

export function stepOf(run: ElementInstance, kind: InstanceStep['kind'], { steps }: History) {
  const index = steps.findIndex((one) => one.elementInstanceKey === run.elementInstanceKey && one.kind === kind);
  return index < 0 ? undefined : index;
}

/** The innermost scope around a run that has the same variables in the draft, and the variables of the scopes inside it. */
export function scopeFor(element: Element, run: ElementInstance | undefined, history: History) {
  const real = pathTo(run, history);
  const drawn = scopesOf(element);
  const differs = (scope: Element, at: number) =>
    real[at]?.elementId !== scope.id || !history.model || localsText(scope) !== localsText(formerOf(scope, history));
  const first = drawn.findIndex(differs);
  const count = first < 0 ? drawn.length : first;
  const bindings = drawn.slice(count).flatMap((scope) => {
    const names = [...localsOf(scope), ...localsOf(formerOf(scope, history))];
    return unknown(
      names,
      `is local to “${titleOf(scope)}”, and the instance has not run that sub-process as it is drawn`,
    );
  });
  return { elementInstanceKey: real[count - 1]?.elementInstanceKey, bindings };
}

/** When an element started. If the instance has not been there, when it left the nearest element before it. */
export function startOf(element: Element, history: History): Moment {
  const open = new Set([element]);
  for (const one of open) {
    const run = lastRun(one, history);
    if (run) {
      const isStart = one === element || one.contains(element);
      const step = isStart
        ? stepOf(run, 'STARTED', history)
        : (stepOf(run, 'COMPLETED', history) ?? stepOf(run, 'TERMINATED', history));
      const when =
        step === undefined ? 'at its latest step' : `when “${titleOf(one)}” ${isStart ? 'started' : 'ended'}`;
      const words = one === element ? when : `${when}, because the instance has not been at “${titleOf(element)}”`;
      return { step, words, ...scopeFor(element, run, history) };
    }
    const sources = flowsOf(one, 'targetRef').map((flow) => referenced(flow, 'sourceRef'));
    const before = sources.length ? sources : [referenced(one, 'attachedToRef') ?? scopesOf(one).at(-1)];
    for (const each of before) if (each) open.add(each);
  }
  const words = `at its latest step, because the instance has not been at “${titleOf(element)}”`;
  return { step: undefined, words, ...scopeFor(element, undefined, history) };
}

/** The start of a sub-process or of the process, with its own variables. `inner` is an element in it. */
export function insideOf(inner: Element, history: History): Moment {
  const scope = scopesOf(inner).at(-1);
  if (!scope) return { step: 0, elementInstanceKey: undefined, bindings: [], words: 'when the instance started' };
  const run = lastRun(scope, history, true);
  if (!run) return startOf(inner, history);
  return {
    step: stepOf(run, 'STARTED', history),
    words: `when “${titleOf(scope)}” started`,
    ...scopeFor(inner, run, history),
  };
}
