// A DMN file of any version, as dmn-js takes it: DMN 1.3, with ids that it accepts and with a diagram.
import { type Box, layOut } from './layout';

export const MODEL = 'https://www.omg.org/spec/DMN/20191111/MODEL/';
export const DMNDI = 'https://www.omg.org/spec/DMN/20191111/DMNDI/';
export const DC = 'http://www.omg.org/spec/DMN/20180521/DC/';
export const DI = 'http://www.omg.org/spec/DMN/20180521/DI/';

const NODES = ['decision', 'businessKnowledgeModel', 'inputData', 'knowledgeSource'];
const LOGIC =
  'decisionTable literalExpression context invocation relation list functionDefinition encapsulatedLogic'.split(' ');

/** A decision, a knowledge model, an input or a source. */
export interface GraphNode {
  /** As in the file. */
  id: string;
  /** As in `Model.xml`. */
  drawnId: string;
  name: string;
  kind: string;
  element: Element;
  requires: { node: GraphNode; drawnId: string }[];
}

export interface Model {
  xml: string;
  nodes: GraphNode[];
  /** Whether the places are ours, since the file has no diagram with all of its decisions. */
  isLaidOut: boolean;
}

export const childrenOf = (element: Element | undefined, ...names: string[]) =>
  [...(element?.children ?? [])].filter((one) => names.includes(one.localName));
export const childOf = (element: Element | undefined, name: string): Element | undefined =>
  childrenOf(element, name)[0];
export const logicOf = (element: Element | undefined): Element | undefined => childrenOf(element, ...LOGIC)[0];
export const textOf = (element: Element | undefined) => childOf(element, 'text')?.textContent?.trim() ?? '';

const written = (element: Element) => new XMLSerializer().serializeToString(element);

export function readModel(xml: string): Model {
  const file = new DOMParser().parseFromString(asVersion13(xml), 'text/xml');
  const root = file.documentElement;
  if (root.localName !== 'definitions' || file.querySelector('parsererror')) {
    throw new Error('The browser cannot read this file as DMN.');
  }
  const ids = childrenOf(root, ...NODES).map(({ id }) => id);
  renumber(root);
  const nodes = graphOf(root, ids);
  const isLaidOut = !chooseDiagram(root, nodes);
  if (isLaidOut) addDiagram(root, nodes);
  return { xml: written(root), nodes, isLaidOut };
}

/** @param ids those that the nodes had in the file, if they were replaced */
export function graphOf(root: Element, ids: string[] = []) {
  const nodes: GraphNode[] = childrenOf(root, ...NODES).map((element, at) => {
    const id = ids[at] ?? element.id;
    const name = element.getAttribute('name') || id;
    return { id, drawnId: element.id, name, kind: element.localName, element, requires: [] };
  });
  const byReference = new Map(nodes.map((node) => [`#${node.drawnId}`, node]));
  for (const { element, requires } of nodes) {
    for (const reference of element.querySelectorAll(':scope > * > [href]')) {
      const node = byReference.get(reference.getAttribute('href')!.replace(/^.*#/, '#'));
      if (node) requires.push({ node, drawnId: reference.parentElement!.id });
    }
  }
  return nodes;
}

/** What a viewer shows is the same in all versions. */
const asVersion13 = (xml: string) =>
  xml.replace(
    /(?<=xmlns(?::[\w.-]+)?\s*=\s*["'])https?:\/\/www\.omg\.org\/spec\/DMN\/\d+\/(MODEL|DMNDI|dmn\d*\.xsd)\/?(?=["'])/g,
    (_, part) => (part === 'DMNDI' ? DMNDI : MODEL),
  );

/** dmn-js needs an id on each rule, cell and arrow, and drops elements whose id is not ASCII or comes twice. */
function renumber(root: Element) {
  const ids = new Map<string, string>();
  const hasNone = /^(text|description|typeRef|extensionElements|required\w+|\w+Ref|\w+Decision)$/;
  [root, ...root.getElementsByTagName('*')].forEach((element, at) => {
    const isOwn = element.namespaceURI === MODEL && !hasNone.test(element.localName) && !element.hasAttribute('href');
    if (!isOwn && !element.id) return;
    if (element.id && !ids.has(element.id)) ids.set(element.id, `e${at}`);
    element.id = `e${at}`;
  });
  for (const element of root.querySelectorAll('[href], [dmnElementRef]')) {
    const name = element.hasAttribute('href') ? 'href' : 'dmnElementRef';
    const id = ids.get(element.getAttribute(name)!.replace(/^.*[#:]/, '')) ?? 'unknown';
    element.setAttribute(name, name === 'href' ? `#${id}` : id);
  }
}

/** Keeps the first diagram that has all decisions, and returns whether there is one. */
function chooseDiagram(root: Element, nodes: GraphNode[]) {
  const all = childOf(root, 'DMNDI');
  const diagrams = all?.namespaceURI === DMNDI ? childrenOf(all, 'DMNDiagram') : [];
  const chosen = diagrams.find((diagram) => {
    const shapes = childrenOf(diagram, 'DMNShape').filter((shape) => childOf(shape, 'Bounds')?.namespaceURI === DC);
    const drawn = new Set(shapes.map((shape) => shape.getAttribute('dmnElementRef')));
    return nodes.every(({ kind, drawnId }) => kind !== 'decision' || drawn.has(drawnId));
  });
  for (const other of chosen ? diagrams : [all]) if (other !== chosen) other?.remove();
  return Boolean(chosen);
}

/** Appends a diagram of DMN 1.3. */
export function addDiagram(root: Element, nodes: GraphNode[]) {
  function add(parent: Element, space: string, name: string, attributes: object = {}) {
    const element = parent.appendChild(root.ownerDocument.createElementNS(space, name));
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
    return element;
  }
  const diagram = add(add(root, DMNDI, 'dmndi:DMNDI'), DMNDI, 'dmndi:DMNDiagram');
  const boxes = layOut(nodes, (node) => node.requires.map((one) => one.node));
  const middle = ({ x, width }: Box) => x + width / 2;
  for (const [node, box] of boxes) {
    add(add(diagram, DMNDI, 'dmndi:DMNShape', { dmnElementRef: node.drawnId }), DC, 'dc:Bounds', box);
    const sources = node.requires.map((one) => ({ ...one, from: boxes.get(one.node)! }));
    sources.sort((a, b) => a.from.x - b.from.x);
    sources.forEach(({ drawnId, from }, at) => {
      const edge = add(diagram, DMNDI, 'dmndi:DMNEdge', { dmnElementRef: drawnId });
      add(edge, DI, 'di:waypoint', { x: middle(from), y: from.y });
      add(edge, DI, 'di:waypoint', { x: box.x + (box.width * (at + 1)) / (sources.length + 1), y: box.y + box.height });
    });
  }
}

/** A file with nothing but this table or expression, wherever it stands in its own. */
export function fileOf(logic: Element, name: string) {
  const file = document.implementation.createDocument(MODEL, 'definitions');
  const decision = file.documentElement.appendChild(file.createElementNS(MODEL, 'decision'));
  decision.id = 'decision';
  decision.setAttribute('name', name);
  const variable = childOf(logic.parentElement ?? undefined, 'variable');
  decision.append(...[variable ?? [], logic].flat().map((one) => file.importNode(one, true)));
  return written(file.documentElement);
}
