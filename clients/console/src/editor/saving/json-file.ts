// Changes only those parts of a JSON text whose values have changed.
import { parse } from '../../api/json';
import { pairUp } from './pairs';

interface Value {
  /** The white space before it, or before its name. */
  lead: string;
  /** In an object, its name and the colon, as they are spelled. */
  label: string;
  name?: string;
  raw: string;
  /** Equal for equal values. */
  key: string;
  /** The white space between it and a comma. */
  gap: string;
  /** Of an object or array. */
  items?: Value[];
  /** The white space before the closing bracket. */
  trail: string;
}

const SPACE = /\s*/y;
const LABEL = /("[^"\\]*(?:\\.[^"\\]*)*")\s*:\s*/y;
const SCALAR = /"[^"\\]*(?:\\.[^"\\]*)*"|[^\s,\]}]+/y;
const normal = (json: string) => JSON.stringify(parse(json));
const lineOf = (lead: string) => /\r?\n[ \t]*$/.exec(lead)?.[0] ?? '';
const idOf = ({ items }: Value) => items?.find(({ name }) => name === '"id"')?.key;

/** The text must be valid JSON. */
function read(text: string) {
  let at = 0;
  function take(pattern: RegExp) {
    pattern.lastIndex = at;
    const match = pattern.exec(text)!;
    at = pattern.lastIndex;
    return match;
  }
  function readValue(lead: string, isMember: boolean): Value {
    const [label = '', name] = isMember ? take(LABEL) : [];
    const head = { lead, label, name: name && normal(name), gap: '', trail: '' };
    const start = at;
    const bracket = text[at]!;
    if (!'[{'.includes(bracket)) {
      const [raw] = take(SCALAR);
      return { ...head, raw, key: normal(raw) };
    }
    at++;
    const items: Value[] = [];
    let [space] = take(SPACE);
    while (!']}'.includes(text[at]!)) {
      const item = readValue(space, bracket === '{');
      items.push(item);
      [space] = take(SPACE);
      if (text[at] !== ',') break;
      item.gap = space;
      at++;
      [space] = take(SPACE);
    }
    const key = bracket + items.map((one) => (one.name ?? '') + one.key).join() + text[at++];
    return { ...head, raw: text.slice(start, at), key, items, trail: space };
  }
  return readValue(take(SPACE)[0], false);
}

/** `text` with the value `now`. The result is read again and compared, and is plain JSON if it would mean anything else. */
export function withJsonValue(text: string, now: unknown) {
  const plain = JSON.stringify(now);
  const file = read(text);
  const first = file.items?.[0];
  const firstLine = lineOf(first?.lead ?? '\n  ');
  const step = firstLine.replace(/[\r\n]/g, '');
  const colon = /\s*:\s*$/.exec(first?.label ?? '')?.[0] ?? ': ';

  /** `line` starts a line with the indentation of the value. It is empty if the value shares its line. */
  function write({ key, raw, items }: Value, source: Value | undefined, line: string): string {
    if (source?.key === key) return source.raw;
    if (!items?.length) return raw;
    const former = (source?.raw[0] === raw[0] && source?.items) || [];
    const pairs =
      raw[0] === '{'
        ? pairUp(items, former, ({ name }) => name)
        : pairUp(
            items,
            former,
            (one) => one.key,
            idOf,
            () => '',
          );
    const space = colon.endsWith(' ') ? ' ' : '';
    const usual = former[1]?.lead ?? (lineOf(former[0]?.lead ?? (line && line + step)) || space);
    const opening = former[0]?.lead ?? lineOf(usual);
    const written = items.map((item, at) => {
      const was = pairs.get(item);
      const lead = at === 0 ? opening : was && was !== former[0] ? was.lead : usual;
      const label = was?.label ?? (item.name ? item.name + colon : '');
      return lead + label + write(item, was, lineOf(lead)) + (at < items.length - 1 ? `${was?.gap ?? ''},` : '');
    });
    return raw[0] + written.join('') + (former.length ? source!.trail : line) + raw.at(-1);
  }

  const written = write(read(plain), file, firstLine.replace(/[ \t]/g, ''));
  const result = file.lead + written + text.slice(file.lead.length + file.raw.length);
  return normal(result) === normal(plain) ? result : `${JSON.stringify(now, null, step || 2)}\n`;
}
