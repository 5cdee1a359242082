// bpmn.io's libraries do not write back everything that they read: they drop comments, default values, unknown elements
// and references that they cannot resolve. This compares a file with what a library makes of it before any change, and
// puts the difference back into each later version, wherever the user has not changed or deleted that place.
import { pairUp } from './saving/pairs';

/** Receives the place of the baseline in a later version, if it is still there. */
type Locate = (place: Element) => Element | undefined;
type Restore = (locate: Locate, document: XMLDocument) => void;

/** Throws if the text is not valid XML. */
export function parseXml(text: string): XMLDocument {
  const document = new DOMParser().parseFromString(text, 'application/xml');
  const error = document.querySelector('parsererror');
  if (error) throw new Error(`The file is not valid XML: ${(error.querySelector('div') ?? error).textContent.trim()}`);
  return document;
}

export class Omissions {
  /** The elements of the file that the library does not know, and so cannot show. */
  readonly hidden: Element[] = [];
  readonly #restores: Restore[] = [];
  readonly #file: XMLDocument;
  readonly #fileKeys: Keys;
  readonly #baselineKeys: Keys;

  /** `baseline` is what the library writes when nothing has been changed. */
  constructor(file: XMLDocument, baseline: string) {
    const written = parseXml(baseline);
    this.#file = file;
    this.#fileKeys = new Keys(file);
    this.#baselineKeys = new Keys(written);
    this.#compare(file.documentElement, written.documentElement);
  }

  /** The text with the omissions restored. `idsOf` gives the IDs that an element may have now, the latest first. */
  restoreIn(text: string, idsOf: (formerId: string) => string[] = (id) => [id]): string {
    if (!this.#restores.length && this.#file.childNodes.length === 1) return text;
    const document = parseXml(text);
    const keys = new Keys(document);
    const places = new Map<Element, Element | undefined>();
    const locate: Locate = (place) => {
      const key = this.#baselineKeys.of(place);
      if (!place.parentElement) return document.documentElement;
      if (key)
        return idsOf(key)
          .map((id) => keys.element(id))
          .find(Boolean);
      if (!places.has(place)) {
        const [siblings, parent] = [[...place.parentElement.children], locate(place.parentElement)];
        const pairs = pair(
          siblings.filter((one) => !this.#baselineKeys.of(one)),
          [...(parent?.children ?? [])],
        );
        for (const sibling of siblings) places.set(sibling, pairs.get(sibling));
      }
      return places.get(place);
    };
    // Places are found before anything is restored, because restored parts would be mistaken for them.
    for (const place of this.#places) locate(place);
    for (const restore of this.#restores) restore(locate, document);
    const nodes = [...this.#file.childNodes].map((node) => (node instanceof Element ? document.documentElement : node));
    return ['<?xml version="1.0" encoding="UTF-8"?>', ...nodes.map(serialize), ''].join('\n');
  }

  /** The elements of the baseline in which something is omitted. */
  readonly #places = new Set<Element>();

  #add(place: Element, restore: Restore) {
    this.#places.add(place);
    this.#restores.push(restore);
  }

  #compare(original: Element, written: Element) {
    for (const { namespaceURI, localName, name, value } of original.attributes) {
      const was = written.getAttributeNS(namespaceURI, localName);
      if (was === value) continue;
      this.#add(written, (locate) => {
        const now = locate(written);
        // After a change of type, the attribute may no longer be allowed.
        const isAllowed = namespaceURI || was !== null || now?.localName === written.localName;
        if (isAllowed && now?.getAttributeNS(namespaceURI, localName) === was)
          now.setAttributeNS(namespaceURI, name, value);
      });
    }
    if ([...written.childNodes].some(isText)) this.#compareText(original, written);
    else this.#compareChildren(original, written);
  }

  #compareText(original: Element, written: Element) {
    const content = ({ childNodes }: Element) => [...childNodes].map(serialize).join('');
    if (content(original) === content(written)) return;
    this.#add(written, (locate) => {
      const now = locate(written);
      if (now && contentOf(now) === contentOf(written)) now.replaceChildren(...original.cloneNode(true).childNodes);
    });
  }

  #compareChildren(original: Element, written: Element) {
    const keyOf = (element: Element) => this.#fileKeys.of(element);
    const pairs = pair(
      [...original.children].filter((one) => !keyOf(one)),
      [...written.children],
    );
    const nodes = [...original.childNodes].filter((node) => !(node instanceof Text) || isText(node));
    const matches = nodes.map((node) => {
      if (!(node instanceof Element)) return undefined;
      const key = keyOf(node);
      const match = key ? this.#baselineKeys.element(key) : pairs.get(node);
      if (match) this.#compare(node, match);
      else this.hidden.push(node);
      return match;
    });
    nodes.forEach((node, at) => {
      if (matches[at]) return;
      const following = matches.slice(at + 1).filter((one) => one !== undefined);
      for (const sibling of following) this.#places.add(sibling);
      this.#add(written, (locate, document) => {
        const parent = locate(written) ?? extensionsAgain(written, locate);
        const next = following.find((one) => locate(one)?.parentElement === parent);
        if (parent) insert(parent, document.importNode(node, true), next && locate(next));
      });
    });
  }
}

/** Identifies elements wherever they are in a file: by their ID, and shapes without one by the element that they show. */
class Keys {
  readonly #elements = new Map<string, Element | undefined>();

  constructor(document: XMLDocument) {
    for (const element of document.querySelectorAll('[id], [bpmnElement]')) {
      const key = Keys.#keyOf(element);
      this.#elements.set(key, this.#elements.has(key) ? undefined : element);
    }
  }

  static #keyOf = (element: Element) => element.id || `${element.localName} ${element.getAttribute('bpmnElement')}`;

  /** Undefined if no element has the key, or several. */
  element = (key: string) => this.#elements.get(key);

  of(element: Element) {
    const key = Keys.#keyOf(element);
    return this.element(key) === element ? key : undefined;
  }
}

const isText = (node: Node) => node instanceof Text && node.data.trim() !== '';
const nameOf = (element: Element) => `${element.namespaceURI} ${element.localName}`;
const contentOf = ({ childNodes }: Element): string =>
  [...childNodes]
    .map((node) => (node instanceof Element ? signatureOf(node) : isText(node) ? node.nodeValue : ''))
    .join('');
const signatureOf = (element: Element): string =>
  `<${nameOf(element)} ${[...element.attributes].map(({ name, value }) => `${name}=${value}`).sort()}>${contentOf(element)}</>`;

/** Pairs equal elements first, and then those with the same name in their order. */
function pair(elements: Element[], candidates: Element[]) {
  const wanted = new Set(elements.map(nameOf));
  const free = candidates.filter((one) => wanted.has(nameOf(one)));
  const isPlain = wanted.size === elements.length && new Set(free.map(nameOf)).size === free.length;
  return pairUp(elements, free, ...(isPlain ? [nameOf] : [signatureOf, nameOf]));
}

/** The libraries remove `extensionElements` with the last extension that they know. */
function extensionsAgain(written: Element, locate: Locate) {
  const owner = written.localName === 'extensionElements' && locate(written.parentElement!);
  if (!owner) return undefined;
  const first = [...owner.children].find(({ localName }) => !['documentation', 'description'].includes(localName));
  if (first?.localName === 'extensionElements') return first;
  return insert(owner, owner.ownerDocument.importNode(written), first);
}

/** Inserts the node on a line of its own, before `next` or else at the end. */
function insert<T extends Node>(parent: Element, node: T, next: Element | undefined) {
  let line = '\n';
  for (let outer = parent.parentElement; outer; outer = outer.parentElement) line += '  ';
  if (next) next.before(node, `${line}  `);
  else parent.append(parent.lastChild ? '  ' : `${line}  `, node, line);
  return node;
}

const ENTITIES: Record<string, string> = {
  '&quot;': '&#34;',
  '&lt;': '&#60;',
  '&gt;': '&#62;',
  '&amp;': '&#38;',
  "'": '&#39;',
};

/** Writes tags as the libraries do, so that new parts look like the rest of a modeler's file. */
const serialize = (node: Node) =>
  new XMLSerializer()
    .serializeToString(node)
    .replace(/<!--[^]*?-->|<!\[CDATA\[[^]*?\]\]>|<\?[^]*?\?>|(<[^!>][^>]*>)/g, (all, tag?: string) =>
      tag ? tag.replace(/&\w+;|'/g, (one) => ENTITIES[one] ?? one).replace(/\/>$/, ' />') : all,
    );
