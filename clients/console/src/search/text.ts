// Finds a text in another one, ignoring case as the server does.

const isOneLetter = (text: string) => [...text].length === 1;

/** Each letter is folded alone, so that `ß` does not become `ss`. */
export const fold = (text: string) =>
  text.replace(
    /[^]/gu,
    (letter) => [...(isOneLetter(letter.toUpperCase()) ? letter.toUpperCase() : letter).toLowerCase()][0]!,
  );

export const contains = (text: string, part: string) => fold(text).includes(fold(part));

const STROKED: Record<string, string> = { ø: 'o', ł: 'l', đ: 'd', ħ: 'h' };

/** Also drops the accents of Latin letters, as the server's `$containsWords` does. */
export const plain = (text: string) =>
  fold(text)
    .normalize('NFD')
    .replace(/[øłđħ]/g, (letter) => STROKED[letter]!)
    .replace(/([a-z])\p{M}+/gu, '$1');

export const wordsOf = (text: string) => plain(text).split(/\s+/).filter(Boolean);

export const containsWords = (text: string, search: string) =>
  wordsOf(search).every((word) => plain(text).includes(word));

/** How many characters are kept before and after a match. */
const BEFORE = 24;
const AFTER = 200;

/** What is before the first match, the match, and what follows; null without a match. */
export function around(text: string, part: string): [string, string, string] | null {
  const at = part ? fold(text).indexOf(fold(part)) : -1;
  return at < 0 ? null : [text.slice(0, at), text.slice(at, at + part.length), text.slice(at + part.length)];
}

/** Shortens a long text so that one line shows the match. */
export function excerpt(text: string, part: string) {
  const [before, match, after] = around(text, part) ?? ['', '', text];
  const start = before.length > 2 * BEFORE ? `…${before.slice(-BEFORE)}` : before;
  return start + match + (after.length > AFTER ? `${after.slice(0, AFTER)}…` : after);
}
