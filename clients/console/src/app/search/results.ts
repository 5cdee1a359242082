// What the global search lists, and how it matches names.
import { isLongNumber, parse } from '../../api/json';
import type { Strings } from '../../i18n/en';
import { contains, containsWords, excerpt, plain } from '../../search/text';

export interface Result {
  /** Such as `Instance`. */
  kind: string;
  title: string;
  detail?: string;
  href: string;
}

export interface Answer {
  results: Result[];
  /** Whether there are more matches, to which none of the results leads. */
  isCut?: boolean;
  /** Why some or all of the source was not searched. */
  failure?: unknown;
  /** If the text is a list: how many entries it has, and those that do not exist. */
  list?: { size: number; missing: string[] };
}

/** One search, which answers independently of the others. */
export interface Source {
  name: keyof Strings['globalSearch']['sources'];
  read: (signal: AbortSignal) => Promise<Answer>;
  /** The source that must answer first, so that a long scan does not delay a short one. */
  after?: Source;
}

export const idOf = ({ kind, title, href }: Result) => `${kind} ${title} ${href}`;

/** Whether it leads to a list of matches, and not to one of them. */
export const isList = ({ kind }: Result) => kind === 'List';

/** The most names of one kind. */
export const MOST = 6;

/** The results whose title or detail contains every word: equal ones first, then those that start with the text. */
export function matching(results: Result[], text: string) {
  const wanted = plain(text);
  const words = wanted.split(/\s+/);
  function rank({ title, detail = '' }: Result) {
    const names = [plain(title), plain(detail)];
    if (names.includes(wanted)) return 1;
    if (names.some((name) => name.startsWith(wanted))) return 2;
    return words.every((word) => names.some((name) => name.includes(word))) ? 3 : 0;
  }
  return results.filter(rank).sort((a, b) => rank(a) - rank(b));
}

/** Keeps the order, and at most `MOST` results of each kind. */
export function capped(results: Result[]) {
  const counts = new Map<string, number>();
  return results.filter(({ kind }) => counts.set(kind, (counts.get(kind) ?? 0) + 1).get(kind)! <= MOST);
}

/** Where a variable contains a text, such as `customer.name: Ada Lovelace`. Items count from 1, as in FEEL. */
export function matchIn({ name, value: json }: { name: string; value: string }, text: string) {
  function find(value: unknown, path: string, holds: typeof contains): string | undefined {
    if (typeof value !== 'object' || value === null || isLongNumber(value)) {
      const shown = typeof value === 'string' ? value : JSON.stringify(value);
      return holds(shown, text) ? `${path}: ${excerpt(shown, text)}` : undefined;
    }
    for (const [key, member] of Object.entries(value)) {
      const found = find(member, Array.isArray(value) ? `${path}[${Number(key) + 1}]` : `${path}.${key}`, holds);
      if (found) return found;
    }
  }
  const asJson = () => `${name}: ${excerpt(json, text)}`;
  try {
    return find(parse(json), name, contains) ?? find(parse(json), name, containsWords) ?? asJson();
  } catch {
    // A long value is truncated.
    return asJson();
  }
}
