// Reads from a BPMN file what is drawn and what is said about its elements.

/**
 * @typedef {{x: number, y: number, width: number, height: number}} Bounds
 * @typedef {{x: number, y: number}} Point
 * @typedef {object} Shape
 * @prop {string} id of the BPMN element
 * @prop {string} type local name, such as `serviceTask`
 * @prop {string} name
 * @prop {string} event kind of its event definition, such as `timer`, or ''
 * @prop {boolean} interrupting
 * @prop {boolean} triggeredByEvent
 * @prop {'' | 'parallel' | 'sequential' | 'loop'} repeats
 * @prop {boolean} compensation
 * @prop {boolean} expanded
 * @prop {boolean} horizontal
 * @prop {Bounds} bounds
 * @prop {Bounds | null} label
 * @typedef {{id: string, type: string, name: string, isDefault: boolean, isConditional: boolean, points: Point[], label: Bounds | null}} Edge
 * @typedef {{id: string, type: string, name: string, parent: string, event: string, details: Record<string, string>, mappings: Mapping[]}} Node what the process says about an element
 * @typedef {{into: boolean, source: string, target: string}} Mapping of variables into the element or out of it
 * @typedef {{shapes: Shape[], edges: Edge[]}} Picture
 * @typedef {Picture & {nodes: Map<string, Node>, processId: string, inner: (Picture & {id: string, name: string})[]}} Model `inner`: what collapsed sub-processes show in pictures of their own
 */

/** @param {Element} node @returns {Element[]} */
const childElements = (node) => /** @type {Element[]} */ (Array.from(node.childNodes).filter((child) => child.nodeType === 1));

/** @param {Element} node @param {string} name */
const child = (node, name) => childElements(node).find((one) => one.localName === name);

/** @param {string} xml @param {{new (): {parseFromString(text: string, type: any): any}}} [Parser] @param {string} [processId] the process that runs, of several in the file @returns {Model} */
export function readModel(xml, Parser = DOMParser, processId = '') {
  const root = /** @type {Element} */ (new Parser().parseFromString(xml, 'text/xml').documentElement);
  /** @type {Map<string, Element>} */
  const elements = new Map();
  /** @type {Map<string, Node>} */
  const nodes = new Map();
  /** @type {Element[]} */
  const planes = [];
  /** @param {Element} element @param {string} parent */
  const walk = (element, parent) => {
    for (const one of childElements(element)) {
      if (one.localName === 'BPMNPlane') {
        planes.push(one);
        continue;
      }
      const id = one.getAttribute('id') ?? '';
      if (id) elements.set(id, one);
      const isNode = /(Event|Task|task|Gateway|[pP]rocess|callActivity|transaction)$/.test(one.localName);
      if (id && isNode) nodes.set(id, { id, type: one.localName, name: one.getAttribute('name') ?? '', parent, event: eventOf(one), details: {}, mappings: mappingsOf(one) });
      walk(one, isNode ? id : parent);
    }
  };
  walk(root, '');
  for (const node of nodes.values()) node.details = detailsOf(/** @type {Element} */ (elements.get(node.id)), elements);
  const defaults = new Set([...elements.values()].map((one) => one.getAttribute('default')).filter(Boolean));
  const main = planeOf(planes, elements, processId);
  const inner = planes.filter((plane) => plane !== main && /ubProcess$/.test(nodes.get(subjectOf(plane))?.type ?? ''))
    .map((plane) => ({ id: subjectOf(plane), name: nodes.get(subjectOf(plane))?.name || subjectOf(plane), ...pictureOf(plane, elements, defaults) }));
  const first = [...nodes.values()].find((node) => node.type === 'process');
  return { ...pictureOf(main, elements, defaults), nodes, inner, processId: processId || (first?.id ?? '') };
}

/** The element whose inside a plane shows. @param {Element} plane */
const subjectOf = (plane) => plane.getAttribute('bpmnElement') ?? '';

/** @param {Element | undefined} plane @param {Map<string, Element>} elements @param {Set<string | null>} defaults @returns {Picture} */
function pictureOf(plane, elements, defaults) {
  /** @type {Picture} */
  const picture = { shapes: [], edges: [] };
  for (const drawn of plane ? childElements(plane) : []) {
    const element = elements.get(drawn.getAttribute('bpmnElement') ?? '');
    if (!element) continue;
    if (drawn.localName === 'BPMNShape') picture.shapes.push(shapeOf(drawn, element));
    else if (drawn.localName === 'BPMNEdge') picture.edges.push(edgeOf(drawn, element, defaults));
  }
  return { shapes: picture.shapes.filter((one) => one.bounds.width > 0), edges: picture.edges.filter((one) => one.points.length > 1) };
}

/** @param {Element[]} planes @param {Map<string, Element>} elements @param {string} processId */
function planeOf(planes, elements, processId) {
  const own = planes.find((plane) => subjectOf(plane) === processId);
  return own ?? planes.find((plane) => /^(process|collaboration)$/.test(elements.get(subjectOf(plane))?.localName ?? '')) ?? planes[0];
}

/** @param {Element} element */
function eventOf(element) {
  const definitions = childElements(element).filter((one) => one.localName.endsWith('EventDefinition'));
  if (definitions.length > 1) return element.getAttribute('parallelMultiple') === 'true' ? 'parallelMultiple' : 'multiple';
  return definitions[0]?.localName.replace('EventDefinition', '') ?? '';
}

/** @param {Element} element @returns {Mapping[]} */
function mappingsOf(element) {
  const extensions = child(element, 'extensionElements');
  const mapping = extensions && child(extensions, 'ioMapping');
  return (mapping ? childElements(mapping) : []).map((one) => ({ into: one.localName === 'input', source: one.getAttribute('source') ?? '', target: one.getAttribute('target') ?? '' }));
}

/** What an element waits for or calls, as its model says it. @param {Element} element @param {Map<string, Element>} elements */
function detailsOf(element, elements) {
  /** @type {Record<string, string>} */
  const details = {};
  const definition = childElements(element).find((one) => one.localName.endsWith('EventDefinition')) ?? element;
  for (const kind of ['timeDuration', 'timeDate', 'timeCycle', 'condition']) {
    const text = child(definition, kind)?.textContent?.trim();
    if (text) details[kind] = text;
  }
  for (const kind of ['message', 'signal', 'error', 'escalation']) {
    const reference = elements.get(definition.getAttribute(`${kind}Ref`) ?? '');
    if (reference) details[kind] = reference.getAttribute('name') || reference.getAttribute('errorCode') || reference.getAttribute('escalationCode') || '';
  }
  const extensions = child(element, 'extensionElements');
  for (const one of extensions ? childElements(extensions) : []) {
    if (one.localName === 'taskDefinition') details.job = one.getAttribute('type') ?? '';
    if (one.localName === 'calledElement') details.process = one.getAttribute('processId') ?? '';
    if (one.localName === 'calledDecision') details.decision = one.getAttribute('decisionId') ?? '';
  }
  return details;
}

/** @param {Element} drawn @param {Element} element @returns {Shape} */
function shapeOf(drawn, element) {
  const loop = childElements(element).find((one) => one.localName.endsWith('LoopCharacteristics'));
  const label = child(drawn, 'BPMNLabel');
  return {
    id: element.getAttribute('id') ?? '', type: element.localName, name: element.getAttribute('name') || (child(element, 'text')?.textContent ?? ''),
    event: eventOf(element), bounds: boundsOf(drawn), label: label && child(label, 'Bounds') ? boundsOf(label) : null,
    interrupting: element.getAttribute('cancelActivity') !== 'false' && element.getAttribute('isInterrupting') !== 'false',
    triggeredByEvent: element.getAttribute('triggeredByEvent') === 'true', compensation: element.getAttribute('isForCompensation') === 'true',
    repeats: !loop ? '' : loop.localName === 'standardLoopCharacteristics' ? 'loop' : loop.getAttribute('isSequential') === 'true' ? 'sequential' : 'parallel',
    expanded: drawn.getAttribute('isExpanded') !== 'false', horizontal: drawn.getAttribute('isHorizontal') !== 'false',
  };
}

/** @param {Element} drawn @param {Element} element @param {Set<string | null>} defaults @returns {Edge} */
function edgeOf(drawn, element, defaults) {
  const id = element.getAttribute('id') ?? '';
  const label = child(drawn, 'BPMNLabel');
  const points = childElements(drawn).filter((one) => one.localName === 'waypoint').map((one) => ({ x: numberOf(one, 'x'), y: numberOf(one, 'y') }));
  return {
    id, type: element.localName, name: element.getAttribute('name') ?? '', isDefault: defaults.has(id), isConditional: Boolean(child(element, 'conditionExpression')),
    points, label: label && child(label, 'Bounds') ? boundsOf(label) : null,
  };
}

/** @param {Element} holder @returns {Bounds} */
function boundsOf(holder) {
  const bounds = child(holder, 'Bounds');
  if (!bounds) return { x: 0, y: 0, width: 0, height: 0 };
  return { x: numberOf(bounds, 'x'), y: numberOf(bounds, 'y'), width: numberOf(bounds, 'width'), height: numberOf(bounds, 'height') };
}

/** @param {Element} element @param {string} name */
const numberOf = (element, name) => Number(element.getAttribute(name)) || 0;
