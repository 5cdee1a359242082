// The elements of a BPMN or DMN file, with their properties. Every attribute and text is a property of the element around
// it, also of extensions that the console does not know, so that no change can be missed.
import { freeKey, type Item, type Property, spelled } from './items';
import { ANY_ATTRIBUTE, ATTRIBUTES, ELEMENTS, IDENTIFIERS } from './labels';

const ZEEBE = 'http://camunda.org/schema/zeebe/1.0';
const XMLNS = 'http://www.w3.org/2000/xmlns/';

/** Their children with an ID are items, except for the `PARTS`. */
const CONTAINERS =
  /^(definitions|process|collaboration|subProcess|adHocSubProcess|transaction|laneSet|childLaneSet|decisionTable)$/;
const PARTS = /^(documentation|laneSet|ioSpecification|property|data\w+Association|\w+Characteristics|\w+Condition)$/;
const DRAWINGS = /^(BPMNDiagram|DMNDI)$/;
/** They only repeat the ends of the sequence flows. */
const REPEATS = /^(incoming|outgoing)$/;
/** They mean nothing if they are empty. */
const WRAPPERS = /^(extensionElements|ioMapping|taskHeaders|properties|\w+Listeners|linkedResources|\w+aneSet)$/;
const SHARED = /^(message|error|signal|escalation)Ref$/;
const TABLE_PARTS: Record<string, string> = { rule: 'Rule', input: 'Input column', output: 'Output column' };

const lookUp = (table: Record<string, string>, key: string) => (Object.hasOwn(table, key) ? table[key] : undefined);
const isStandard = (element: Element) => element.namespaceURI === element.ownerDocument.documentElement.namespaceURI;
const named = (parent: Element, name: string) => [...parent.children].filter((one) => one.localName === name);
/** A reference may have the prefix of a namespace. */
const idIn = (reference: string | null) => reference?.replace(/^.*:/, '') ?? '';

/** Throws if the text is not valid XML. */
export function parseModel(text: string) {
  const file = new DOMParser().parseFromString(text, 'application/xml');
  if (file.querySelector('parsererror')) throw new Error('The file is not valid XML.');
  return file;
}

/** The element that an attribute refers to. */
export const referenced = (element: Element, attribute: string) =>
  element.ownerDocument.getElementById(idIn(element.getAttribute(attribute)));

function isItem(element: Element) {
  const parent = element.parentElement;
  if (!parent) return true;
  return (
    Boolean(element.id) && isStandard(element) && CONTAINERS.test(parent.localName) && !PARTS.test(element.localName)
  );
}

function ownerOf(element: Element): Element | null {
  const parent = element.parentElement;
  return !parent || isItem(parent) ? parent : ownerOf(parent);
}

/** The name of an element. Without one, a description or its ID. */
export function titleOf(element: Element): string {
  const name = (element.getAttribute('label') || element.getAttribute('name'))?.trim().replace(/\s+/g, ' ');
  if (name) return name;
  if (element.localName === 'input') return element.querySelector('text')?.textContent || element.id;
  if (element.localName === 'rule')
    return `Rule ${named(element.parentElement!, 'rule').indexOf(element) + 1} of ${titleOf(ownerOf(element)!)}`;
  const ends = ['sourceRef', 'targetRef'].map((end) => referenced(element, end));
  return ends.every((end) => end && !end.hasAttribute('sourceRef'))
    ? ends.map((end) => titleOf(end!)).join(' → ')
    : element.id;
}

/** `hasOneProcess` matches the process with that of the other file, whatever their IDs. */
export function xmlItems(file: Document, hasOneProcess: boolean): Map<string, Item> {
  const root = file.documentElement;
  const all = [...file.querySelectorAll('*')];
  const keyOf = (one: Element) => (one === root ? '' : hasOneProcess && one.localName === 'process' ? ' ' : one.id);
  const drawings = new Map<string, string>();
  const used = new Set<Element | null>();
  const flows = new Map<Element | null, Map<string, string>>();
  for (const element of all) {
    const drawn = idIn(element.getAttribute('bpmnElement') ?? element.getAttribute('dmnElementRef'));
    if (drawn && element.localName !== 'BPMNPlane')
      drawings.set(drawn, (drawings.get(drawn) ?? '') + drawingOf(element));
    for (const { name } of element.attributes) if (SHARED.test(name)) used.add(referenced(element, name));
    if (element.localName !== 'sequenceFlow') continue;
    const source = referenced(element, 'sourceRef');
    flows.set(source, (flows.get(source) ?? new Map<string, string>()).set(element.id, titleOf(element)));
  }

  const items = new Map<string, Item>();
  for (const element of all.filter(isItem)) {
    const { id, localName } = element;
    const type = element === root ? 'File' : (lookUp(TABLE_PARTS, localName) ?? spelled(localName));
    const properties = propertiesOf(element, keyOf);
    properties.set('type', { label: 'Type', value: localName, shown: type, isInHeading: true });
    properties.set('id', { label: 'ID', value: id, isInHeading: true });
    const owner = ownerOf(element);
    if (owner) properties.set('in', { label: 'Inside', value: keyOf(owner), shown: titleOf(owner), isInHeading: true });
    else properties.set('namespace', { label: 'XML namespace', value: root.namespaceURI ?? '' });
    // If several conditions of a gateway hold, the order of its flows decides.
    const order = flows.get(element);
    if (order) properties.set('flows', { label: 'Order of outgoing flows', value: '', order });
    const [drawing, isListedElsewhere] = [drawings.get(id), used.has(element) && element.parentElement === root];
    items.set(freeKey(keyOf(element), items), {
      id,
      title: titleOf(element),
      type,
      properties,
      drawing,
      isListedElsewhere,
    });
  }
  return items;
}

function drawingOf(shape: Element) {
  const attributes = [shape, ...shape.querySelectorAll('*')].flatMap((one, at) =>
    [...one.attributes]
      .filter(({ localName, namespaceURI }) => localName !== 'id' && namespaceURI !== XMLNS)
      .map(({ localName, value }) => `${at} ${localName}=${Number(value) || value}`),
  );
  return attributes.sort().join();
}

/** Where a part of an item is. */
interface Place {
  key: string;
  /** The XML names, each followed by a dot. */
  path: string;
  /** The labels of the elements around it. */
  around: string[];
  label: string;
  /** Identifies it in a list, such as the target of a mapping. */
  name: string;
  isShared?: boolean;
}

/** The settings of an element, including those of the message, error, signal or escalation that it uses. */
export function propertiesOf(item: Element, keyOf = (one: Element) => one.id): Map<string, Property> {
  const properties = new Map<string, Property>();
  const join = (...labels: string[]) => labels.filter(Boolean).join(': ');
  const call = (label: string, name: string) => (name ? `${label} “${name}”` : label);

  function addAttributes(element: Element, { key, path, around, label, name, isShared }: Place) {
    const isKnown = isStandard(element) || element.namespaceURI === ZEEBE;
    for (const { namespaceURI, localName, name: fullName, value } of element.attributes) {
      const isInternal =
        (fullName === 'id' && isStandard(element)) || /(^|:)tFormalExpression$/.test(namespaceURI ? value : '');
      const isName = name && isKnown && fullName === lookUp(IDENTIFIERS, element.localName);
      if (namespaceURI === XMLNS || isInternal || isName) continue;
      const own = `${key}@${namespaceURI ?? ''} ${localName}`;
      const target = /Ref$|^default$/.test(fullName) && fullName !== 'typeRef' ? referenced(element, fullName) : null;
      if (target && SHARED.test(fullName) && !isShared) {
        const kind = target.localName;
        add(target, {
          key: `${own} ${kind}`,
          path: `${path}${kind}.`,
          around: [],
          label: spelled(kind),
          name: '',
          isShared: true,
        });
        continue;
      }
      const known = isKnown ? lookUp(ATTRIBUTES, `${element.localName}.${fullName}`) : undefined;
      const word =
        namespaceURI && namespaceURI !== ZEEBE ? fullName : (lookUp(ANY_ATTRIBUTE, fullName) ?? spelled(localName));
      properties.set(own, {
        label: known ? join(...around, call(known, name)) : join(...around, call(label, name), word),
        value: target && fullName === 'processRef' ? keyOf(target) : value,
        shown: target ? titleOf(target) : undefined,
        isInHeading: element === item && /^(name|sourceRef|targetRef)$/.test(fullName),
        place: path + localName,
      });
    }
  }

  function addChildren(element: Element, place: Place) {
    const isEvent = element.localName.endsWith('EventDefinition') && element !== item;
    const isMessage = place.isShared && element.localName === 'message';
    const around = isEvent || isMessage ? place.around : [...place.around, call(place.label, place.name)];
    const lists = new Map<string, { label: string; order: Map<string, string> }>();
    for (const child of element.children) {
      const { localName, namespaceURI, tagName } = child;
      if (isStandard(child) ? REPEATS.test(localName) : !element.parentElement && DRAWINGS.test(localName)) continue;
      const isInTable = element.localName === 'decisionTable' && lookUp(TABLE_PARTS, localName);
      if (isItem(child) && !isInTable) continue;
      const isKnown = isStandard(child) || namespaceURI === ZEEBE;
      const label =
        isInTable ||
        (isKnown ? (lookUp(ELEMENTS, localName) ?? spelled(localName.replace('EventDefinition', 'Event'))) : tagName);
      const listKey = `${place.key}/${isStandard(child) ? '' : namespaceURI} ${localName}`;
      const list = lists.get(listKey) ?? { label, order: new Map<string, string>() };
      lists.set(listKey, list);
      const [identity, title] = isKnown ? identify(child) : ['', ''];
      const key = freeKey(identity, list.order);
      const name = (title + key.slice(identity.length)).trim();
      list.order.set(key, name);
      if (!isItem(child))
        add(child, {
          ...place,
          key: `${listKey} ${JSON.stringify(key)}`,
          path: `${place.path}${localName}.`,
          around,
          label,
          name,
        });
    }
    for (const [key, { label, order }] of lists)
      if (order.size > 1 && !key.endsWith('flowNodeRef'))
        properties.set(`${key} order`, {
          label: join(...around, `Order of ${label.toLowerCase()}s`),
          value: '',
          order,
        });
  }

  function add(element: Element, place: Place) {
    const count = properties.size;
    const label = join(...place.around, call(place.label, place.name));
    const path = place.path.slice(0, -1);
    const isMarker = element !== item && /EventDefinition$|LoopCharacteristics$/.test(element.localName);
    if (isMarker) properties.set(`${place.key} is`, { label, value: 'yes' });
    addAttributes(element, place);
    const texts = [...element.childNodes].filter((node) => node instanceof Text).map((node) => node.data);
    const text = element.localName === 'flowNodeRef' ? '' : texts.join('');
    if (text.trim())
      properties.set(place.key, {
        label: label || 'Text',
        value: element.children.length ? text.trim() : text,
        place: path,
      });
    addChildren(element, place);
    if (properties.size > count || element === item || WRAPPERS.test(element.localName)) return;
    // An element without content can be a setting in itself.
    const isText = element.localName === 'text';
    properties.set(isText ? place.key : `${place.key} is`, { label: label || 'Text', value: isText ? '' : 'yes' });
  }

  add(item, { key: '', path: '', around: [], label: '', name: '' });
  return properties;
}

/** What identifies an entry of a list in both versions, and its name. Both are empty if only its position does. */
function identify(entry: Element): [string, string] {
  const { localName, parentElement: parent } = entry;
  if (isItem(entry)) return [entry.id, localName === 'rule' ? titleOf(entry).replace(/ of .*/, '') : titleOf(entry)];
  if (localName === 'flowNodeRef') {
    const node = entry.ownerDocument.getElementById(entry.textContent.trim());
    return [entry.textContent, node ? titleOf(node) : entry.textContent];
  }
  if (/^(in|out)putEntry$/.test(localName)) {
    const column = named(parent!.parentElement ?? parent!, localName.replace('Entry', ''))[
      named(parent!, localName).indexOf(entry)
    ];
    return column ? [column.id, titleOf(column)] : ['', ''];
  }
  const name = entry.getAttribute(lookUp(IDENTIFIERS, localName) ?? '') ?? '';
  return [name, name];
}
