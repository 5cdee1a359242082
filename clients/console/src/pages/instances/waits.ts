// Where the running instances of a list wait.
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { ElementInstance, ProcessInstance } from '../../api/types';
import { useLive } from '../../app/live';

const AT_ONCE = 300;
const MOST_NAMES = 3;

/** A multi-instance activity can have thousands of items, so each round asks only for elements that are still unknown. */
async function readActive(keys: string[], signal: AbortSignal) {
  const all: ElementInstance[] = [];
  const active = { processInstanceKey: { $in: keys }, state: 'ACTIVE', type: { $neq: 'PROCESS' } };
  for (let filter: object = active; ;) {
    const { items, page } = await search<ElementInstance>('element-instances', { filter, limit: AT_ONCE, signal });
    all.push(...items);
    if (!items.length || items.length >= page.totalItems) return all;
    const known = Map.groupBy(all, (one) => one.processInstanceKey);
    const $or = keys.map((processInstanceKey) => ({
      processInstanceKey,
      elementId: { $notIn: [...new Set(known.get(processInstanceKey)?.map((one) => one.elementId))] },
    }));
    filter = { ...active, $or };
  }
}

/** The names of the innermost active elements, by the keys of their instances. */
async function readWaits(keys: string[], signal: AbortSignal) {
  const all = keys.length ? await readActive(keys, signal) : [];
  const scopes = new Set(all.map((one) => one.elementInstanceScopeKey));
  const names = new Map(keys.map((key) => [key, new Set<string>()]));
  for (const one of all)
    if (!scopes.has(one.elementInstanceKey)) names.get(one.processInstanceKey)?.add(one.elementName || one.elementId);
  return names;
}

/** Returns a function that gives the elements at which an instance waits, as one text. */
export function useWaits(instances: ProcessInstance[]) {
  const keys = instances.filter((one) => !one.endDate).map((one) => one.processInstanceKey);
  const { data } = useLive((signal) => readWaits(keys, signal), [String(keys)], {
    concerns: about('element-instances'),
    keep: true,
  });
  return (key: string) => {
    const names = keys.includes(key) ? [...(data?.get(key) ?? [])] : [];
    const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
    return names.slice(0, MOST_NAMES).join(', ') + more;
  };
}
