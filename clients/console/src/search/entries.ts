// A pasted list of keys and business IDs. A business ID may contain a separator, so the stored IDs decide how it is split.
import { search } from '../api/client';
import { t } from '../i18n/strings';
import { isKey } from './grammar';
import { fold } from './text';

export const MOST_ENTRIES = 1000;

/** The strongest first. */
const SEPARATORS = [/[\t\r\n]/, /[,;]/, /\s/];

/** Whether the text has several lines or cells, and so is a list in any case. */
export const hasLines = (text: string) => SEPARATORS[0]!.test(text);
export const mayBeList = (text: string) => /[,;\s]/.test(text);
export const isLongKey = (text: string) => text.length >= 10 && isKey(text);

/** For `onPaste`. An input element drops line breaks or turns them into spaces, but it keeps tabs. */
export function pasteAsTabs(event: ClipboardEvent) {
  const text = event.clipboardData?.getData('text') ?? '';
  if (!/[\r\n]/.test(text)) return;
  event.preventDefault();
  const input = event.currentTarget as HTMLInputElement;
  input.setRangeText(text.replace(/[\r\n]+/g, '\t'), input.selectionStart!, input.selectionEnd!, 'end');
  input.dispatchEvent(new Event('input', { bubbles: true }));
}

const partsOf = (text: string, level: number) =>
  text
    .split(SEPARATORS[level]!)
    .map((part) => part.trim())
    .filter(Boolean);

/** Everything that `entriesOf` may ask about. */
function candidatesOf(text: string, level = 0): string[] {
  if (level === SEPARATORS.length) return [text];
  return [text, ...partsOf(text, level).flatMap((part) => candidatesOf(part, level + 1))];
}

/**
 * Splits a text into its entries. What exists as a whole is not split. An entry of a list is split further only if all
 * of its parts exist: otherwise the missing `order 7` would select the business ID `7`.
 */
export function entriesOf(text: string, exists: (entry: string) => boolean, level = 0, isInList = false): string[] {
  if (level === SEPARATORS.length || exists(text)) return [text];
  const parts = partsOf(text, level);
  const entries = parts.flatMap((part) => entriesOf(part, exists, level + 1, isInList || parts.length > 1));
  const isSplit =
    entries.length === 1 ||
    (level === 0 && parts.length > 1) ||
    (isInList
      ? entries.every((one) => exists(one) || isLongKey(one))
      : entries.some((one) => exists(one) || isLongKey(one)));
  return isSplit && entries.length ? [...new Set(entries)] : [text];
}

/** What a list is searched in. */
export interface Target {
  entity: string;
  keyField: string;
}

export const INSTANCES: Target = { entity: 'process-instances', keyField: 'processInstanceKey' };

/** Reads items until each value has one or is known to have none. A frequent value must not crowd out the others. */
async function readEach<T>(entity: string, field: string, operator: string, values: string[], signal?: AbortSignal) {
  const normal = operator === '$in' ? String : fold;
  const found = new Map<string, T[]>();
  for (let left = values; left.length;) {
    const filter = { [field]: { [operator]: left } };
    const { items, page } = await search<Record<string, string>>(entity, { filter, limit: MOST_ENTRIES, signal });
    const groups = Map.groupBy(items, (item) => normal(item[field]!));
    for (const value of left) if (groups.has(normal(value))) found.set(value, groups.get(normal(value)) as T[]);
    const rest = left.filter((value) => !found.has(value));
    left = rest.length < left.length && (items.length < page.totalItems || page.hasMoreTotalItems) ? rest : [];
  }
  return found;
}

/** The items of each entry that is a key or is spelled like a business ID. Both have an index. */
export async function readExact<T>({ entity, keyField }: Target, entries: string[], signal?: AbortSignal) {
  const [byId, byKey] = await Promise.all([
    readEach<T>(entity, 'businessId', '$in', entries, signal),
    readEach<T>(entity, keyField, '$in', entries.filter(isKey), signal),
  ]);
  for (const [key, items] of byKey) byId.set(key, [...items, ...(byId.get(key) ?? [])]);
  return byId;
}

export interface Entries<T> {
  /** As typed, in order. */
  entries: string[];
  /** Some items of each entry that exists. */
  found: Map<string, T[]>;
  /** The entries as they are stored, or as typed if they do not exist. */
  ids: string[];
  /** Why other spellings could not be searched. */
  failure?: unknown;
}

/** Throws if the list is too long. Case is ignored for entries that do not exist as they are spelled. */
export async function findEntries<T extends { businessId: string | null }>(
  target: Target,
  text: string,
  signal?: AbortSignal,
): Promise<Entries<T>> {
  const candidates = [...new Set(candidatesOf(text))];
  if (candidates.length > 10 * MOST_ENTRIES) throw new Error(t.filters.tooManyEntries(MOST_ENTRIES));
  const exact = await readExact<T>(target, candidates, signal);
  let found = exact;
  let failure: unknown;
  const split = () => entriesOf(text, (one) => found.has(one));
  // This search reads all business IDs.
  if (split().some((one) => !exact.has(one) && one.toUpperCase() !== one.toLowerCase())) {
    const rest = candidates.filter((one) => !exact.has(one));
    await readEach<T>(target.entity, 'businessId', '$inIgnoreCase', rest, signal).then(
      (others) => (found = new Map([...exact, ...others])),
      (error: unknown) => (failure = error),
    );
  }
  const entries = split();
  if (entries.length > MOST_ENTRIES) throw new Error(t.filters.tooManyEntries(MOST_ENTRIES));
  const ids = entries.flatMap((one) =>
    exact.has(one) ? one : (found.get(one)?.map((item) => item.businessId!) ?? one),
  );
  return { entries, found, ids: [...new Set(ids)], failure };
}
