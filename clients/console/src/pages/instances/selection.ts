// Which instances of a list are selected: some keys, or all instances except some keys.
import type { Filter } from './filters';

export interface Selection {
  isAll: boolean;
  /** The selected instances or, with `isAll`, the exceptions. */
  keys: ReadonlySet<string>;
}

export const NONE: Selection = { isAll: false, keys: new Set() };
export const ALL: Selection = { isAll: true, keys: new Set() };

export const isSelected = ({ isAll, keys }: Selection, key: string) => isAll !== keys.has(key);

/** Selects or deselects some rows. */
export const toggled = ({ isAll, keys }: Selection, some: string[], isOn: boolean): Selection => ({
  isAll,
  keys: new Set(isOn === isAll ? [...keys].filter((key) => !some.includes(key)) : [...keys, ...some]),
});

/** The filter for the selected instances of the list that `list` finds. */
export function filterOf({ isAll, keys }: Selection, list: Filter): Filter {
  if (!isAll) return { processInstanceKey: { $in: [...keys] } };
  if (!keys.size) return list;
  function except<T extends Record<string, unknown>>(filter: T): T {
    const key = filter.processInstanceKey;
    const comparison = typeof key === 'string' ? { $in: [key] } : (key as object | undefined);
    return { ...filter, processInstanceKey: { ...comparison, $notIn: [...keys] } };
  }
  // `within` lets a key in an alternative replace the outer one, so each alternative has the exceptions.
  return list.$or ? { ...list, $or: list.$or.map(except) } : except(list);
}
