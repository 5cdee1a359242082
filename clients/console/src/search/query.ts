// Reads and changes the filters in the address. A value that a list cannot use is an error, so that it is never ignored.
import { explain } from '../api/client';
import { address, changed, go, type Query } from '../app/address';
import { t } from '../i18n/strings';
import { isKey } from './grammar';

/** The link to the first page of this list with other filters. */
export const narrowed = (changes: Query) => changed(address(), { page: null, ...changes });
export const narrow = (changes: Query) => go(narrowed(changes));

/** The values of a filter that can be repeated, with one more. */
export const adding = (name: string, value: string) => [...new Set([...address().query.getAll(name), value])];

/** The query without some of its parts. */
export function without(query: URLSearchParams, ...names: string[]) {
  const rest = new URLSearchParams(query);
  for (const name of names) rest.delete(name);
  return rest;
}

/** The result of `read`, or its error as the `fault` of a `FilterBar`. */
export function understood<T>(read: () => T): { value?: T; fault?: string } {
  try {
    return { value: read() };
  } catch (error) {
    return { fault: explain(error) };
  }
}

/** Undefined if it is absent or empty. Throws if there are several. */
export function valueIn(query: URLSearchParams, name: string) {
  if (new Set(query.getAll(name)).size > 1) throw new Error(t.filters.severalValues(name));
  return query.get(name) || undefined;
}

/** Throws unless the value is absent or one of the choices. */
export function choiceIn(query: URLSearchParams, name: string, choices: string[]) {
  const value = valueIn(query, name);
  if (value && !choices.includes(value))
    throw new Error(t.filters.unknownValue(name, value, choices.filter(Boolean).join(', ')));
  return value;
}

/** A key stays a text, because it has more digits than a number keeps. */
export function checkedKey(text: string) {
  if (!isKey(text.trim())) throw new Error(t.filters.invalidKey(text));
  return text.trim();
}

/** Throws unless the value is absent or a key. */
export function keyIn(query: URLSearchParams, name: string) {
  const text = valueIn(query, name)?.trim();
  return text ? checkedKey(text) : undefined;
}
