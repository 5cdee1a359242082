// Turns the FEEL expressions of an element into requests that give what the engine would give for the draft.
import type { InstanceEvaluationRequest } from '../../api/types';
import { propertiesOf, referenced, titleOf } from '../../difference/xml';
import { flowsOf, formerOf, type History, insideOf, lastRun, type Moment, scopeFor, startOf, stepOf } from './moment';
import {
  bind,
  type Binding,
  bindingsOf,
  child,
  extension,
  hasMappings,
  localsOf,
  localsText,
  loopOf,
  mappingsOf,
  rootOf,
  stored,
  unknown,
} from './scope';

export interface Question {
  label: string;
  /** As in the model. */
  text: string;
  /** Which values are used. */
  moment: string;
  request?: InstanceEvaluationRequest;
  /** The variables that the draft's mappings or loop supply instead of the instance. */
  locals?: string[];
  /** Why there is no request. */
  obstacle?: string;
  expected?: Expected | undefined;
}

/** `starts` matches the JSON of the results that the engine accepts. */
export type Expected = { places: RegExp; starts: RegExp; words: string };

const EXPECTED: Expected[] = [
  { places: /^conditionExpression$|^multiInstance.*completionCondition$/, starts: /^[tf]/, words: 'true or false' },
  { places: /inputCollection$|activeElementsCollection$/, starts: /^\[/, words: 'a list' },
  { places: /correlationKey$/, starts: /^["\d-]/, words: 'a text or a number' },
  { places: /retries$/, starts: /^[\d-]/, words: 'a number' },
  { places: /\.type$|processId$|decisionId$|Code$|\.name$/, starts: /^"/, words: 'a text' },
  { places: /time(Duration|Date|Cycle)$/, starts: /^"/, words: 'a duration, a date or a text' },
];

/** The engine does not evaluate these texts, even if they start with an equals sign. */
const NOT_FEEL = /^(name|documentation)$|\.(header|property|userTaskForm|documentation)\b|(error|escalation)\.name$/;
const MAPPING = /\.ioMapping\./;
const AT_END = /(outputElement|completionCondition)$/;
const LOOP_COUNTS = ['Instances', 'ActiveInstances', 'CompletedInstances', 'TerminatedInstances'].map(
  (name) => `numberOf${name}`,
);

/** The expressions of an element in the order of their evaluation. A gateway has those of its outgoing flows. */
export function questionsOf(element: Element, history: History): Question[] {
  if (element.localName === 'sequenceFlow') return conditionOf(element, 'Condition', history);
  const conditions = flowsOf(element, 'sourceRef').flatMap((flow) =>
    conditionOf(flow, `Condition of “${titleOf(flow)}”`, history),
  );
  const own = [...propertiesOf(element).values()].filter(
    ({ place = 'name', value }) => value.trimStart().startsWith('=') && !NOT_FEEL.test(place) && !MAPPING.test(place),
  );
  const those = (wanted: (place: string) => boolean, moment: Moment | string, bindings: Binding[] = []) =>
    own
      .filter(({ place = '' }) => wanted(place))
      .map(({ label, value, place }) => ask(label, value, moment, bindings, place));
  const mappings = (direction: 'input' | 'output', moment: Moment | string, bindings: Binding[]) => {
    const all = mappingsOf(element, direction);
    const texts = [...(extension(element, 'ioMapping')?.children ?? [])].filter((one) => one.localName === direction);
    return texts.flatMap((one, at) => {
      const [label, text] = [
        `${direction === 'input' ? 'Input' : 'Output'} mapping “${one.getAttribute('target') ?? ''}”`,
        one.getAttribute('source') ?? '',
      ];
      if (!text.startsWith('=')) return [];
      if (!hasMappings(element)) return ask(label, text, 'The engine ignores the mappings of this element.');
      return ask(label, text, moment, [...bindings, ...bindingsOf(all, at)]);
    });
  };

  const start = momentOf(element, history);
  const loop = firstIteration(element);
  const inputs = mappingsOf(element, 'input');
  const locals = [...loop, ...bindingsOf(inputs), ...inputs.map((one) => stored(rootOf(one)))];
  const first =
    typeof start === 'string' || !loop.length ? start : { ...start, words: `${start.words}, for the first item` };
  const { end, beforeOutputs, afterOutputs } = endOf(element, history);
  const isCollection = (place: string) => place.endsWith('inputCollection');
  return [
    ...those(isCollection, start),
    ...mappings('input', first, loop),
    ...those((place) => !isCollection(place) && !AT_END.test(place), first, locals),
    ...summariesOf(element).map((text) => ask('Summary', text, first, locals)),
    ...mappings('output', end, beforeOutputs),
    ...those(
      (place) => AT_END.test(place),
      element.localName === 'adHocSubProcess' ? 'It is evaluated after each activity inside.' : end,
      afterOutputs,
    ),
    ...conditions,
  ];
}

/** The only extension property that the engine evaluates. */
const summariesOf = (element: Element) =>
  [...(extension(element, 'properties')?.children ?? [])]
    .filter((one) => element.localName === 'userTask' && one.getAttribute('name') === 'skep.summary')
    .map((one) => one.getAttribute('value') ?? '')
    .filter((text) => text.trimStart().startsWith('='));

/** `moment` is a text if there is none. */
function ask(label: string, text: string, moment: Moment | string, bindings: Binding[] = [], place = ''): Question {
  if (typeof moment === 'string') return { label, text, moment: '', obstacle: moment };
  const { step, elementInstanceKey, words } = moment;
  const bound = bind(text.trimStart().slice(1), [...moment.bindings, ...bindings]);
  if ('obstacle' in bound) return { label, text, moment: words, ...bound };
  const expected = EXPECTED.find(({ places }) => places.test(place));
  return {
    label,
    text,
    moment: words,
    expected,
    locals: bound.names,
    request: { expression: `=${bound.expression}`, step, elementInstanceKey },
  };
}

function conditionOf(flow: Element, label: string, history: History): Question[] {
  const text = child(flow, 'conditionExpression')?.textContent.trim() ?? '';
  const gateway = referenced(flow, 'sourceRef');
  if (!text.startsWith('=') || !gateway) return [];
  if (!/^(ex|in)clusiveGateway$/.test(gateway.localName))
    return [ask(label, text, 'Only the flows of exclusive and inclusive gateways can have a condition.')];
  if (referenced(gateway, 'default') === flow)
    return [ask(label, text, 'The engine ignores the condition of a default flow.')];
  return [ask(label, text, startOf(gateway, history), [], 'conditionExpression')];
}

/** The engine evaluates the expressions of an event when it starts to wait for it. */
function momentOf(element: Element, history: History): Moment | string {
  const parent = element.parentElement!;
  const host = referenced(element, 'attachedToRef');
  if (host) {
    const moment = startOf(host, history);
    return { ...moment, bindings: [...moment.bindings, ...unknown(localsOf(host), `is local to “${titleOf(host)}”`)] };
  }
  if (element.localName === 'process') return insideOf(element, history);
  if (element.localName === 'startEvent' && parent.localName === 'process')
    return 'It is evaluated before an instance exists.';
  if (element.localName === 'startEvent' && parent.getAttribute('triggeredByEvent') === 'true')
    return insideOf(parent, history);
  const before = flowsOf(element, 'targetRef').map((flow) => referenced(flow, 'sourceRef'));
  return startOf(before.find((one) => one?.localName === 'eventBasedGateway') ?? element, history);
}

function firstIteration(element: Element): Binding[] {
  const loop = loopOf(element);
  if (!loop) return [];
  const [name, items] = [loop.getAttribute('inputElement') ?? '', loop.getAttribute('inputCollection') ?? ''];
  return [
    { name, source: `(${items.replace(/^\s*=/, '') || 'null'}\n)[1]` },
    stored(name),
    { name: 'loopCounter', source: '1' },
    ...unknown([loop.getAttribute('outputCollection') ?? ''], 'the multi-instance activity collects'),
  ];
}

/** Output mappings need the result of the element, so only its real completion will do. */
function endOf(element: Element, history: History) {
  const run = lastRun(element, history, true);
  const step = run && stepOf(run, 'COMPLETED', history);
  const former = formerOf(element, history);
  const none = (end: string) => ({ end, beforeOutputs: [], afterOutputs: [] });
  if (!run || step === undefined)
    return none(`The instance has not completed “${titleOf(element)}”, so its result is not known.`);
  if (!former) return none('It needs the model of the instance, which you may not read.');
  const work = (one: Element) =>
    JSON.stringify([
      one.localName,
      ...['script', 'calledDecision', 'calledElement'].map((name) =>
        [...(extension(one, name)?.attributes ?? [])].map((each) => [each.name, each.value]).sort(),
      ),
    ]);
  if (work(element) !== work(former))
    return none('The element does something else in the draft, so its result is not known.');
  const scope = scopeFor(element, run, history);
  if (
    scope.bindings.length ||
    element.parentElement?.localName !== former.parentElement?.localName ||
    (element.parentElement?.localName !== 'process' && element.parentElement?.id !== former.parentElement?.id)
  )
    return none('The sub-process around it differs in the draft.');

  const results = ['script', 'calledDecision'].map(
    (name) => extension(element, name)?.getAttribute('resultVariable') ?? '',
  );
  const changed =
    localsText(element) === localsText(former) ? [] : [...localsOf(element), ...localsOf(former), ...results];
  const common = unknown(changed, 'the changed inputs of the draft affect');
  const [outputs, formerOutputs] = [mappingsOf(element, 'output'), mappingsOf(former, 'output')];
  // The history has only the values after the output mappings, unless the result has a local variable of the same name.
  const local = history.steps[step]!.changes.filter((one) => one.scopeKey === run.elementInstanceKey).map(
    (one) => one.name,
  );
  const overwritten = formerOutputs.map(rootOf).filter((name) => loopOf(former) || !local.includes(name));
  const collection = [loopOf(former)?.getAttribute('outputCollection') ?? ''];
  const isSame = JSON.stringify(outputs) === JSON.stringify(formerOutputs);
  return {
    end: {
      step,
      elementInstanceKey: run.elementInstanceKey,
      bindings: [],
      words: `when “${titleOf(element)}” completed`,
    },
    beforeOutputs: [...common, ...unknown([...overwritten, ...collection], 'the instance overwrote in the same step')],
    afterOutputs: [
      ...common,
      ...unknown(
        isSame ? [] : [...outputs, ...formerOutputs].map(rootOf),
        'the changed output mappings of the draft set',
      ),
      ...unknown([...LOOP_COUNTS, ...collection], 'the history does not keep for each iteration'),
    ],
  };
}
