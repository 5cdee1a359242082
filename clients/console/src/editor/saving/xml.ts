// Reads well-formed XML into a tree that keeps how each part is spelled, which the browser's parser does not.

/** Namespaces by prefix. The default namespace has the prefix ''. */
export type Scope = ReadonlyMap<string, string>;

export interface Name {
  prefix: string;
  uri: string;
  local: string;
}

export interface Attribute extends Name {
  /** Equal for the same attribute, whatever its prefix. */
  name: string;
  value: string;
  /** The value of `xsi:type`, which is a name itself. */
  type?: Name;
  /** The spelling is `lead`, the name, `equals`, and `raw` between two `quote`s. */
  lead: string;
  equals: string;
  quote: string;
  raw: string;
}

/** An element, or with the name `#text` or `#note` a text, or a comment or processing instruction. */
export interface Part extends Name {
  name: string;
  /** The white space before it, unless its parent has text. */
  lead: string;
  attributes: Attribute[];
  children: Part[];
  /** The characters of a text or a note. */
  value: string;
  /** The spelling of a text or a note, or of an element's content. */
  raw: string;
  /** From the last attribute to the end of the start tag. */
  tagEnd: string;
  /** The white space after the last child. */
  trail: string;
  /** Empty for `<a/>`. */
  endTag: string;
}

export const XMLNS = 'http://www.w3.org/2000/xmlns/';
export const OUTER_SCOPE: Scope = new Map([
  ['', ''],
  ['xml', 'http://www.w3.org/XML/1998/namespace'],
]);

const XSI_TYPE = '{http://www.w3.org/2001/XMLSchema-instance}type';
const PROLOG = /^(?:[^<]|<\?[^]*?\?>|<!--[^]*?-->|<!DOCTYPE[^[>]*>)*/;
const START = /<([^\s<>/!?]+)/y;
const ATTRIBUTE = /(\s+)([^\s=<>/]+)(\s*=\s*)(?:"([^"]*)"|'([^']*)')/y;
const TAG_END = /\s*\/?>/y;
const END_TAG = /<\/[^>]+>/y;
const NOTE = /<!--[^]*?-->|<\?[^]*?\?>/y;
const TEXT = /(?:[^<]+|<!\[CDATA\[[^]*?\]\]>)+/y;
const ENTITIES = new Map(Object.entries({ lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" }));
const EMPTY = { prefix: '', uri: '', local: '', lead: '', value: '', raw: '', tagEnd: '', trail: '', endTag: '' };

export const decodeText = (raw: string) =>
  raw.replace(/\r\n?/g, '\n').replace(/<!\[CDATA\[([^]*?)\]\]>|&([^;]*);/g, (_, data?: string, entity = '') => {
    const value =
      data ?? (entity[0] === '#' ? String.fromCodePoint(Number(`0${entity.slice(1)}`)) : ENTITIES.get(entity));
    if (value === undefined) throw new SyntaxError(`The entity &${entity}; is not known.`);
    return value;
  });

export const isDeclaration = ({ uri }: Attribute) => uri === XMLNS;
export const hasText = ({ children }: Part) => children.some(({ name }) => name === '#text');
export const idOf = ({ attributes }: Part) => attributes.find(({ name }) => name === '{}id')?.value;
export const meaningOf = ({ type, value }: Attribute) => (type ? `{${type.uri}}${type.local}` : value);
export const partsIn = (part: Part): Part[] => [part, ...part.children.flatMap(partsIn)];

export function withDeclarations(outer: Scope, attributes: Attribute[]): Scope {
  const declared = attributes.filter(isDeclaration).map((one) => [one.prefix && one.local, one.value] as const);
  return declared.length ? new Map([...outer, ...declared]) : outer;
}

function resolve(qualified: string, scope: Scope) {
  const colon = qualified.indexOf(':');
  const prefix = qualified.slice(0, Math.max(colon, 0));
  const uri = scope.get(prefix);
  return uri === undefined ? undefined : { prefix, uri, local: qualified.slice(colon + 1) };
}

/** Throws a `SyntaxError` for a file that declares entities. It does not find every error in malformed XML. */
export function readXml(text: string) {
  const prolog = PROLOG.exec(text)![0];
  let at = prolog.length;
  function take(pattern: RegExp) {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match) at = pattern.lastIndex;
    return match;
  }
  function fail(): never {
    throw new SyntaxError(`The XML cannot be read at character ${at}.`);
  }

  function readAttributes(outer: Scope) {
    const attributes: Attribute[] = [];
    for (let match; (match = take(ATTRIBUTE));) {
      const [, lead = '', name = '', equals = '', double, raw = double ?? ''] = match;
      const value = decodeText(raw.replace(/\r\n|[\t\n\r]/g, ' '));
      const quote = double === undefined ? "'" : '"';
      const [prefix = '', local = name] = name.includes(':') ? name.split(':') : [];
      const uri = (prefix || local) === 'xmlns' ? XMLNS : '';
      attributes.push({ prefix, uri, local, name, value, lead, equals, quote, raw });
    }
    const scope = withDeclarations(outer, attributes);
    for (const one of attributes) {
      if (one.prefix) one.uri ||= scope.get(one.prefix) ?? fail();
      one.name = `{${one.uri}}${one.local}`;
      if (one.name === XSI_TYPE) one.type = resolve(one.value, scope);
    }
    return { attributes, scope };
  }

  function readLeaf(name: string, pattern: RegExp): Part | undefined {
    const raw = take(pattern)?.[0];
    if (raw === undefined) return undefined;
    const value = name === '#text' ? decodeText(raw) : raw.replace(/\r\n?/g, '\n');
    return { ...EMPTY, name, attributes: [], children: [], raw, value };
  }

  function readElement(outer: Scope): Part {
    const qualified = take(START)?.[1] ?? fail();
    const { attributes, scope } = readAttributes(outer);
    const name = resolve(qualified, scope) ?? fail();
    const tagEnd = take(TAG_END)?.[0] ?? fail();
    const element: Part = { ...EMPTY, ...name, name: `{${name.uri}}${name.local}`, attributes, children: [], tagEnd };
    if (tagEnd.endsWith('/>')) return element;
    const start = at;
    const parts: Part[] = [];
    while (!text.startsWith('</', at))
      parts.push(readLeaf('#text', TEXT) ?? readLeaf('#note', NOTE) ?? readElement(scope));
    element.raw = text.slice(start, at);
    element.endTag = take(END_TAG)?.[0] ?? fail();
    const isIndented = parts.every((one) => one.name !== '#text' || !/[^ \t\n\r]/.test(one.value));
    for (const part of parts) {
      if (isIndented && part.name === '#text') element.trail = part.raw;
      else {
        element.children.push(Object.assign(part, { lead: element.trail }));
        element.trail = '';
      }
    }
    return element;
  }

  const root = readElement(OUTER_SCOPE);
  return { prolog, root, epilog: text.slice(at) };
}

/** Modelers draw shapes and edges in the order of the model, and write them in any order. */
const UNORDERED = /^#note$|\}(BPMN|DMN)(Shape|Edge)$/;
const contents = new WeakMap<Part, string>();

/** Equal for elements whose content means the same. Only siblings of the same name, or within text, have an order. */
export function contentOf(part: Part): string {
  if (!contents.has(part)) {
    const children = part.children.map((one) => ({ name: one.name, key: keyOf(one) }));
    const compare = (a: string, b: string) => (a < b ? -1 : Number(a > b));
    if (!hasText(part))
      children.sort((a, b) => compare(a.name, b.name) || (UNORDERED.test(a.name) ? compare(a.key, b.key) : 0));
    contents.set(part, children.map(({ key }) => key).join(''));
  }
  return contents.get(part)!;
}

/** Equal for parts that mean the same. */
export function keyOf(part: Part): string {
  const attributes = part.attributes.filter((one) => !isDeclaration(one)).map((one) => `${one.name}=${meaningOf(one)}`);
  // XML cannot contain these separators.
  return `\x01${part.name}\0${attributes.sort().join('\0')}\0${part.value}${contentOf(part)}\x02`;
}
