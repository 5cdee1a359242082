// What is around element instances, and so which item of a multi-instance each belongs to.
import { search, searchAll } from '../../api/client';
import type { ElementInstance, Variable } from '../../api/types';
import { ancestors, type Model } from '../../diagram/model';
import { count, words } from '../../ui/format';

const SHORT = 60;

export const isScope = ({ type }: ElementInstance) => /SUB_PROCESS|MULTI_INSTANCE_BODY|^PROCESS$/.test(type);

/** The name of an element. Without one, its ID, or its type if a modeler has generated the ID. */
export function labelOf({ elementName, elementId, type }: ElementInstance) {
  if (elementName && elementName !== elementId) return elementName;
  return /^[A-Z][A-Za-z]+_([01][0-9a-z]{6}|\d+)$/.test(elementId) ? words(type) : elementId;
}

/** By their keys. */
export type Elements = ReadonlyMap<string, ElementInstance>;

export async function readElements(processInstanceKey: string, keys: Iterable<string>, signal: AbortSignal) {
  const $in = [...new Set(keys)];
  if (!$in.length) return [];
  const filter = { processInstanceKey, elementInstanceKey: { $in } };
  return (await search<ElementInstance>('element-instances', { filter, limit: $in.length, signal })).items;
}

/** The elements with all that are around them, but the process. */
export async function withScopes(elements: ElementInstance[], signal: AbortSignal): Promise<Elements> {
  const all = new Map<string, ElementInstance>();
  for (let level = elements; level[0];) {
    for (const one of level) all.set(one.elementInstanceKey, one);
    const { processInstanceKey } = level[0];
    const keys = level.flatMap((one) => one.elementInstanceScopeKey ?? []);
    const unknown = keys.filter((key) => key !== processInstanceKey && !all.has(key));
    level = await readElements(processInstanceKey, unknown, signal);
  }
  return all;
}

/** An element and those around it, the outermost first. */
export function pathTo(key: string | null, known: Elements): ElementInstance[] {
  const element = known.get(key ?? '');
  return element ? [...pathTo(element.elementInstanceScopeKey, known), element] : [];
}

/** Such as `Item 3: "Bern"`, for those of the elements that are items themselves. */
export async function readOwnItems(elements: ElementInstance[], model: Model | null, signal: AbortSignal) {
  const loopOf = (one: ElementInstance) => model?.nodes.get(one.elementId)?.loop;
  const items = elements.filter((one) => loopOf(one) && one.type !== 'MULTI_INSTANCE_BODY');
  const labels = new Map<string, string>();
  if (!items[0]) return labels;
  const names = new Set(['loopCounter', ...items.flatMap((one) => loopOf(one)?.inputElement || [])]);
  const filter = {
    processInstanceKey: items[0].processInstanceKey,
    scopeKey: { $in: items.map((one) => one.elementInstanceKey) },
    name: { $in: [...names] },
  };
  const found = await searchAll<Variable>('variables', { filter, signal }, items.length * names.size);
  const values = new Map(found.map(({ scopeKey, name, value }) => [`${scopeKey} ${name}`, value]));
  for (const one of items) {
    const number = Number(values.get(`${one.elementInstanceKey} loopCounter`));
    const value = values.get(`${one.elementInstanceKey} ${loopOf(one)?.inputElement}`);
    const shown = value && (value.length > SHORT ? `${value.slice(0, SHORT)}…` : value);
    const label = [number ? `Item ${count(number)}` : 'Item', ...(shown ? [shown] : [])].join(': ');
    if (number || shown) labels.set(one.elementInstanceKey, label);
  }
  return labels;
}

/** The items that each of the elements is, or is in; nothing for those outside of multi-instances. */
export async function readItems(elements: ElementInstance[], model: Model | null, signal: AbortSignal) {
  const isInLoop = (one: ElementInstance) => model && ancestors(model.nodes, one.elementId).some(({ loop }) => loop);
  const inLoops = await withScopes(elements.filter(isInLoop), signal);
  const known = new Map([...elements.map((one) => [one.elementInstanceKey, one] as const), ...inLoops]);
  const own = await readOwnItems([...known.values()], model, signal);
  const itemsOf = (key: string) => pathTo(key, known).flatMap((one) => own.get(one.elementInstanceKey) ?? []);
  return new Map(elements.map(({ elementInstanceKey: key }) => [key, itemsOf(key).join(' › ')]));
}
