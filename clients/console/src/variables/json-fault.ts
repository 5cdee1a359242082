// Finds where a text stops being JSON. Browsers do not all say so, and none says it in the same words.

/** `offset` counts from 0, `line` and `column` from 1. */
export type Fault = { offset: number; line: number; column: number; expected: string; found: string };

const BLANKS = /[ \t\r\n]*/y;
const SCALAR = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
// eslint-disable-next-line no-control-regex -- JSON forbids them in texts
const LETTERS = /[^"\\\u0000-\u001f]*/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;

/** The first fault of a text, or null if it is JSON. */
export function jsonFault(text: string): Fault | null {
  let at = 0;
  const match = (pattern: RegExp) => {
    pattern.lastIndex = at;
    const found = pattern.test(text);
    if (found) at = pattern.lastIndex;
    return found;
  };
  const take = (sign: string) => {
    match(BLANKS);
    const found = text[at] === sign;
    if (found) at++;
    return found;
  };
  // Each of these gives what it has expected in vain, or ''.
  const restOfText = () => {
    while (match(LETTERS) && text[at] === '\\') if (!match(ESCAPE)) return 'an escape such as \\n or \\\\';
    if (text[at] !== '"') return 'the closing "';
    at++;
    return '';
  };
  const name = () => (take('"') ? restOfText() || (take(':') ? '' : 'a colon') : 'a name in double quotes');
  const whole = () => {
    const closers: string[] = [];
    do {
      const member = closers.at(-1) === '}' && name();
      if (member) return member;
      const closer = take('{') ? '}' : take('[') ? ']' : '';
      if (closer && !take(closer)) {
        closers.push(closer);
        continue;
      }
      const value = closer ? '' : take('"') ? restOfText() : match(SCALAR) ? '' : 'a value';
      if (value) return value;
      while (closers.length && !take(',')) {
        const open = closers.pop() as string;
        if (!take(open)) return `a comma or ${open}`;
      }
    } while (closers.length);
    match(BLANKS);
    return at < text.length ? 'the end' : '';
  };

  const expected = whole();
  if (!expected) return null;
  const lines = text.slice(0, at).split('\n');
  return { offset: at, line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1, expected, found: found(text, at) };
}

function found(text: string, at: number) {
  const [sign] = text.slice(at, at + 2);
  if (sign === undefined) return 'the text ends';
  if (sign === '\n' || sign === '\r') return 'the line ends';
  return sign < ' ' ? 'there is a control character' : `there is “${sign}”`;
}
