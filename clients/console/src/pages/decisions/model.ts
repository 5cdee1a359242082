// A DMN file of any version, as dmn-js takes it: DMN 1.3, with ids that it accepts and with a diagram.
import { type Box, layOut } from './layout';

const MODEL = 'https://www.omg.org/spec/DMN/20191111/MODEL/';
const DMNDI = 'https://www.omg.org/spec/DMN/20191111/DMNDI/';
const DC = 'http://www.omg.org/spec/DMN/20180521/DC/';
const DI = 'http://www.omg.org/spec/DMN/20180521/DI/';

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
  const nodes: GraphNode[] = childrenOf(root, ...NODES).map((element) => ({
    id: element.id,
    drawnId: '',
    name: element.getAttribute('name') || element.id,
    kind: element.localName,
    element,
    requires: [],
  }));
  renumber(root);
  for (const node of nodes) node.drawnId = node.element.id;
  const byReference = new Map(nodes.map((node) => [`#${node.drawnId}`, node]));
  for (const { element, requires } of nodes) {
    for (const reference of element.querySelectorAll(':scope > * > [href]')) {
      const node = byReference.get(reference.getAttribute('href')!);
      if (node) requires.push({ node, drawnId: reference.parentElement!.id });
    }
  }
  const isLaidOut = !chooseDiagram(root, nodes);
  if (isLaidOut) addDiagram(root, nodes);
  return { xml: written(root), nodes, isLaidOut };
}

/** What a viewer shows is the same in all versions. */
const asVersion13 = (xml: string) =>
  xml
    .replace(/^\uFEFF/, '')
    .replace(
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

function addDiagram(root: Element, nodes: GraphNode[]) {
  function add(parent: Element, space: string, name: string, attributes: object = {}) {
    const element = parent.appendChild(root.ownerDocument.createElementNS(space, name));
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
    return element;
  }
  const diagram = add(add(root, DMNDI, 'DMNDI'), DMNDI, 'DMNDiagram');
  const boxes = layOut(nodes, (node) => node.requires.map((one) => one.node));
  const middle = ({ x, width }: Box) => x + width / 2;
  for (const [node, box] of boxes) {
    add(add(diagram, DMNDI, 'DMNShape', { dmnElementRef: node.drawnId }), DC, 'Bounds', box);
    const sources = node.requires.map((one) => ({ ...one, from: boxes.get(one.node)! }));
    sources.sort((a, b) => a.from.x - b.from.x);
    sources.forEach(({ drawnId, from }, at) => {
      const edge = add(diagram, DMNDI, 'DMNEdge', { dmnElementRef: drawnId });
      add(edge, DI, 'waypoint', { x: middle(from), y: from.y });
      add(edge, DI, 'waypoint', { x: box.x + (box.width * (at + 1)) / (sources.length + 1), y: box.y + box.height });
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
