// What the global search lists, and how it matches names.

export interface Result {
  /** Such as `Instance`. */
  kind: string;
  title: string;
  detail?: string;
  href: string;
}

/** The most results of one kind. */
export const MOST = 6;

/** The results whose title or detail contains every word: equal ones first, then those that start with the text. */
export function matching(results: Result[], text: string) {
  const wanted = text.toLowerCase();
  const words = wanted.split(/\s+/);
  function rank({ title, detail = '' }: Result) {
    const names = [title.toLowerCase(), detail.toLowerCase()];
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
