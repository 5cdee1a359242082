// Writes a tree with the spelling that each part has in the file, and new parts in the style of their neighbors.
import {
  type Attribute,
  contentOf,
  decodeText,
  hasText,
  isDeclaration,
  meaningOf,
  type Name,
  OUTER_SCOPE,
  type Part,
  partsIn,
  type Scope,
  withDeclarations,
} from './xml';

export interface Edited extends Part {
  children: Edited[];
  /** The same part in the file, unless it is new. */
  source?: Part;
  /** The children that keep their places in the file. */
  unmoved?: Set<Edited>;
}

const join = (prefix: string, local: string) => (prefix ? `${prefix}:${local}` : local);
const escape = (text: string) => text.replace(/[&<>"]/g, (one) => `&#${one.charCodeAt(0)};`);
/** The last line break of white space, and the indentation after it. */
const lineOf = (lead: string) => /\r?\n[ \t]*$/.exec(lead)?.[0] ?? '';

/** `file` is the root element of the file. */
export function writeXml(root: Edited, file: Part) {
  const firstLine = lineOf(file.children[0]?.lead ?? '\n  ');
  const step = firstLine.slice(lineOf(file.trail).length).replace(/[\r\n]/g, '');
  const emptyEnd = partsIn(file).find(({ tagEnd }) => /^ ?\/>$/.test(tagEnd))?.tagEnd ?? ' />';
  /** The namespaces that new parts need, and that no element around them declares. */
  const newInRoot = new Map<string, string>();

  /** `line` starts a line with the indentation of the part. It is empty if the part shares its line. */
  function write(part: Edited, outer: Scope, line: string): string {
    const { source } = part;
    if (part.name.startsWith('#')) return source?.value === part.value ? source.raw : part.raw;
    const own = (source ?? part).attributes.filter(isDeclaration);
    const scope = new Map(withDeclarations(outer, own));
    const declared = part === root ? newInRoot : new Map<string, string>();

    function qualify({ prefix, uri, local }: Name, isAttribute = false) {
      if (isAttribute && !uri) return local;
      const isUsable = (one: string) => (scope.get(one) ?? newInRoot.get(one)) === uri && !(isAttribute && !one);
      const known = [prefix, ...scope.keys()].find(isUsable);
      if (known !== undefined) return join(known, local);
      if (!scope.has(prefix) && !newInRoot.has(prefix)) newInRoot.set(prefix, uri);
      else {
        while (prefix && scope.has(prefix)) prefix += '_';
        scope.set(prefix, uri);
        declared.set(prefix, uri);
      }
      return join(prefix, local);
    }

    function writeAttribute(now: Attribute) {
      const was = source?.attributes.find(({ name }) => name === now.name);
      const { lead, equals, quote } = was ?? { lead: ' ', equals: '=', quote: source?.attributes[0]?.quote ?? '"' };
      const name = isDeclaration(now) ? join(now.prefix, now.local) : qualify(was ?? now, true);
      const { type, raw } = was && meaningOf(was) === meaningOf(now) ? was : now;
      const value = type ? qualify(type) : raw.replaceAll(quote, `&#${quote.charCodeAt(0)};`);
      return lead + name + equals + quote + value + quote;
    }

    const name = qualify(source?.uri === part.uri ? { ...part, prefix: source.prefix } : part);
    const attributes = attributesOf(part).map(writeAttribute).join('');
    const content = writeContent(part, scope, line);
    const declarations = [...declared].map(([prefix, uri]) => ` xmlns${prefix && `:${prefix}`}="${escape(uri)}"`);
    const start = `<${name}${attributes}${declarations.join('')}`;
    if (!content && !(source?.endTag && !source.children.length))
      return start + (source && !source.endTag ? source.tagEnd : emptyEnd);
    const endTag = source?.endTag.replace(/[^</\s>]+/, () => name) || `</${name}>`;
    return start + (source?.endTag ? source.tagEnd : '>') + content + endTag;
  }

  function writeContent(part: Edited, scope: Scope, line: string) {
    const { source, children } = part;
    if (source && (hasText(part) || !children.length) && contentOf(source) === contentOf(part)) return source.raw;
    if (hasText(part))
      return children.map((one) => (one.name === '#text' ? writeText(one) : write(one, scope, ''))).join('');
    if (!children.length) return '';
    const sibling = source && !hasText(source) ? source.children.at(-1) : undefined;
    const usual = sibling
      ? lineOf(source!.children.findLast(({ lead }) => lineOf(lead))?.lead ?? '')
      : line && line + step;
    const written = inFileOrder(part).map((one) => {
      const lead = one.source?.lead ?? usual;
      return lead + write(one, scope, lineOf(lead));
    });
    return written.join('') + (sibling ? source!.trail : line);
  }

  return write(root, OUTER_SCOPE, firstLine.replace(/[ \t]/g, ''));
}

/** Those of the file in their order and with its declarations, and each new one after its predecessor. */
function attributesOf({ attributes, source }: Edited) {
  if (!source) return attributes;
  const now = attributes.filter((one) => !isDeclaration(one));
  const ordered = source.attributes.flatMap((was) =>
    isDeclaration(was) ? was : (now.find(({ name }) => name === was.name) ?? []),
  );
  now.forEach((one, at) => {
    if (!ordered.includes(one)) ordered.splice(at ? ordered.indexOf(now[at - 1]!) + 1 : ordered.length, 0, one);
  });
  return ordered;
}

/** A new or moved child follows all unmoved children of its name that precede it, and its direct predecessor. */
function inFileOrder({ children, source, unmoved }: Edited) {
  if (!source || !unmoved) return children;
  const places = new Map(source.children.map((one, at) => [one, at]));
  const lastOfName = new Map<string, number>();
  let place = -1;
  const placed = children.map((child) => {
    const last = lastOfName.get(child.name) ?? -1;
    place = unmoved.has(child) ? places.get(child.source!)! : Math.max(place, last);
    lastOfName.set(child.name, Math.max(place, last));
    return { child, place };
  });
  return placed.sort((a, b) => a.place - b.place).map(({ child }) => child);
}

/** Keeps a CDATA section, and otherwise the spelling of the lines that have not changed. */
function writeText({ source, value, raw }: Edited) {
  if (!source) return raw;
  if (source.value === value) return source.raw;
  if (source.raw.includes('<![CDATA[')) return /\]\]>|\r/.test(value) ? raw : `<![CDATA[${value}]]>`;
  if (raw.includes('<![CDATA[')) return raw;
  const spellings = new Map(source.raw.split('\n').map((one) => [decodeText(one), one]));
  return raw.replace(/[^\n]+/g, (one) => spellings.get(decodeText(one)) ?? one);
}
