// Variables to begin with, for who tries a decision.
import { childOf, childrenOf, type GraphNode, logicOf, textOf } from './model';

type Sample = Record<string, unknown>;

const EMPTY: Record<string, unknown> = { string: '', boolean: false, number: 0, integer: 0, long: 0, double: 0 };

export const isName = (part: string) => /^[\p{L}_][\p{L}\d_]*$/u.test(part) && !/^(true|false|null)$/.test(part);

/** The inputs that a decision and those it requires declare, and the variables that their tables name. */
export function sampleFor(decision: GraphNode): Sample {
  const needed = new Set([decision]);
  for (const { requires } of needed) for (const { node } of requires) needed.add(node);
  const decisions = [...needed].filter(({ kind }) => kind === 'decision');
  const results = new Set(
    decisions.flatMap(({ id, name, element }) => [id, name, childOf(element, 'variable')?.getAttribute('name')]),
  );
  const sample: Sample = Object.create(null);
  function put(path: string[], typed: Element) {
    const last = path.pop()!;
    const parent = path.reduce((at, name) => (at[name] = Object.assign(Object.create(null), at[name])), sample);
    const type = typed.getAttribute('typeRef')?.replace(/^\w+:/, '') ?? '';
    parent[last] ??= Object.hasOwn(EMPTY, type) ? EMPTY[type] : null;
  }
  for (const { kind, element } of needed) {
    const variable = childOf(element, 'variable');
    if (kind === 'inputData' && variable?.hasAttribute('name')) put([variable.getAttribute('name')!], variable);
  }
  for (const input of decisions.flatMap(({ element }) => childrenOf(logicOf(element), 'input'))) {
    const expression = childOf(input, 'inputExpression');
    const path = textOf(expression).split('.');
    if (expression && path.every(isName) && !results.has(path[0])) put(path, expression);
  }
  return sample;
}
