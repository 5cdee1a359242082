// Finds the same items in two versions of a list.

/** Maps items to candidates with the same key, in their order. Each kind of key pairs what the earlier ones have left. */
export function pairUp<T>(items: T[], candidates: T[], ...keys: ((one: T) => string | undefined)[]) {
  const pairs = new Map<T, T>();
  const free = new Set(candidates);
  for (const keyOf of keys) {
    const groups = new Map<string | undefined, T[]>();
    for (const candidate of free) {
      const key = keyOf(candidate);
      if (key !== undefined && !groups.get(key)?.push(candidate)) groups.set(key, [candidate]);
    }
    for (const item of groups.size ? items : []) {
      const match = pairs.has(item) ? undefined : groups.get(keyOf(item))?.shift();
      if (match && free.delete(match)) pairs.set(item, match);
    }
  }
  return pairs;
}

/** The most items whose ranks rise, which are those that have not moved. */
export function longestRising<T>(items: T[], rankOf: (one: T) => number) {
  const ends: T[] = [];
  const previous = new Map<T, T | undefined>();
  for (const item of items) {
    let length = ends.length;
    while (length && rankOf(ends[length - 1]!) > rankOf(item)) length--;
    previous.set(item, ends[length - 1]);
    ends[length] = item;
  }
  const rising = new Set<T>();
  for (let item = ends.at(-1); item !== undefined; item = previous.get(item)) rising.add(item);
  return rising;
}
