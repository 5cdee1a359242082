// Combines two changes of the same JSON value.
import { typeOf } from './values';

const isObject = (value: unknown): value is Record<string, unknown> => typeOf(value) === 'an object';
const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
const member = (object: Record<string, unknown>, name: string) =>
  Object.hasOwn(object, name) ? object[name] : undefined;

/** Both changes of `base`; null if they change the same property in different ways. A list counts as one value. */
export function merge(base: unknown, mine: unknown, theirs: unknown): { value: unknown } | null {
  if (same(mine, base)) return { value: theirs };
  if (same(theirs, base) || same(theirs, mine)) return { value: mine };
  if (!isObject(base) || !isObject(mine) || !isObject(theirs)) return null;
  const members: [string, unknown][] = [];
  for (const name of new Set([...Object.keys(theirs), ...Object.keys(mine)])) {
    const merged = merge(member(base, name), member(mine, name), member(theirs, name));
    if (!merged) return null;
    if (merged.value !== undefined) members.push([name, merged.value]);
  }
  return { value: Object.fromEntries(members) };
}
