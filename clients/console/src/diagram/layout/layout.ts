// Adds a diagram to a BPMN file that has none. Load it with `import()`, because most files do not need it.
import { arrange, type Area, center, linesOf, move } from './arrange';
import type { Box, Edge, Node, Point } from './grid';

const NAMESPACES = {
  bpmndi: 'http://www.omg.org/spec/BPMN/20100524/DI',
  dc: 'http://www.omg.org/spec/DD/20100524/DC',
  di: 'http://www.omg.org/spec/DD/20100524/DI',
};
const SCOPE = /^(subProcess|adHocSubProcess|transaction)$/;
const SIZES: [RegExp, number, number][] = [
  [/Event$/, 36, 36],
  [/Gateway$/, 50, 50],
  [/Task$|^(task|callActivity)$/, 100, 80],
  [SCOPE, 100, 80],
  [/^dataObjectReference$/, 36, 50],
  [/^dataStoreReference$/, 50, 50],
  [/^textAnnotation$/, 160, 80],
];
/** The width of the name of a pool or lane. */
const HEADER = 30;
const PADDING = 16;
const POOL_GAP = 60;

/** What is drawn, in the order of drawing. */
interface Sheet {
  shapes: Map<Element, Box>;
  edges: Map<Element, Point[]>;
}

const children = (parent: Element | undefined, ...names: string[]) =>
  [...(parent?.children ?? [])].filter((one) => names.includes(one.localName));
const sizeOf = (element: Element) => SIZES.find(([name]) => name.test(element.localName));
const nodesIn = (scope: Element) => [...scope.children].filter((one) => one.id && sizeOf(one));
/** References may have the prefix of a namespace. */
const idIn = (text: string | null | undefined) => text?.trim().replace(/^.*:/, '') ?? '';
const reference = (element: Element, name: string) =>
  idIn(element.getAttribute(name) ?? children(element, name)[0]?.textContent);

/** The file with a diagram for each process that has none. Returns the same text if it needs none, or is not XML. */
export function withLayout(xml: string): string {
  const file = new DOMParser().parseFromString(xml, 'text/xml');
  if (file.querySelector('parsererror')) return xml;
  const root = file.documentElement;
  const byId = new Map([...file.querySelectorAll('[id]')].map((one) => [one.id, one]));
  const drawnIn = (parent: Element) =>
    [...parent.getElementsByTagNameNS('*', 'BPMNShape')].flatMap(
      (one) => byId.get(reference(one, 'bpmnElement')) ?? [],
    );
  const drawn = new Set(drawnIn(root));
  const diagrams = children(root, 'BPMNDiagram');
  const isUndrawn = (process: Element, nodes = nodesIn(process)) =>
    !diagrams.length || (nodes.length > 0 && !nodes.some((one) => drawn.has(one)));
  const undrawn = new Set(children(root, 'process').filter((one) => one.id && isUndrawn(one)));
  if (!undrawn.size) return xml;

  const sheets = new Map<Element, Sheet>();
  for (const collaboration of children(root, 'collaboration').filter(({ id }) => id && !drawn.size)) {
    const pools = children(collaboration, 'participant')
      .filter(({ id }) => id)
      .map((pool) => ({ pool, process: byId.get(reference(pool, 'processRef')) }))
      .map(({ pool, process }) => ({ pool, process: process && undrawn.delete(process) ? process : undefined }));
    if (pools.some(({ process }) => process)) sheets.set(collaboration, drawPools(collaboration, pools, byId));
  }
  for (const process of undrawn) sheets.set(process, drawScope(process));
  for (const diagram of diagrams) if (!drawnIn(diagram).length) diagram.remove();
  for (const [element, sheet] of sheets) write(element, sheet, byId);
  return new XMLSerializer().serializeToString(file);
}

function paste(part: Sheet, at: Point, into: Sheet) {
  move([...part.shapes.values(), ...[...part.edges.values()].flat()], at);
  for (const [element, box] of part.shapes) into.shapes.set(element, box);
  for (const [element, points] of part.edges) into.edges.set(element, points);
}

/** A process or a sub-process, with its sub-processes expanded. */
function drawScope(scope: Element, minWidth = 0): Sheet & Area {
  const lanes = innermostLanes(children(scope, 'laneSet')[0]);
  const laneOf = new Map(
    lanes.flatMap((lane, at) => children(lane, 'flowNodeRef').map((one) => [idIn(one.textContent), at] as const)),
  );
  const nodes = new Map(
    nodesIn(scope).map((element) => {
      const [, width, height] = sizeOf(element)!;
      const inner = SCOPE.test(element.localName) && nodesIn(element).length ? drawScope(element) : undefined;
      const size = inner ? { width: inner.width + 2 * PADDING, height: inner.height + 2 * PADDING } : { width, height };
      const node: Node = { box: { x: 0, y: 0, ...size }, lane: laneOf.get(element.id) ?? 0 };
      return [element.id, { element, inner, node }];
    }),
  );
  for (const { element, node } of nodes.values()) {
    const host = nodes.get(reference(element, 'attachedToRef'));
    if (host && !host.element.hasAttribute('attachedToRef')) node.host = host.node;
  }
  const edges = new Map<Element, Edge>();
  const dataLinks = nodesIn(scope).flatMap((one) => children(one, 'dataInputAssociation', 'dataOutputAssociation'));
  for (const link of [...children(scope, 'sequenceFlow', 'association'), ...dataLinks].filter(({ id }) => id)) {
    const [source, target] = endsOf(link).map((id) => nodes.get(id)?.node);
    if (source && target) edges.set(link, { source, target, hasLabel: Boolean(link.getAttribute('name')), points: [] });
  }
  const all = [...nodes.values()].map(({ node }) => node);
  const area = arrange(all, [...edges.values()], lanes.length);

  const content: Sheet = { shapes: new Map(), edges: new Map([...edges].map(([link, { points }]) => [link, points])) };
  const sheet: Sheet = { shapes: new Map(), edges: new Map() };
  for (const { element, node } of nodes.values()) content.shapes.set(element, node.box);
  for (const { inner, node } of nodes.values())
    if (inner) paste(inner, { x: node.box.x + PADDING, y: node.box.y + PADDING }, content);
  const left = HEADER * Math.max(0, ...lanes.map((lane) => lanesAround(lane).length));
  const width = Math.max(minWidth, left + area.width + (lanes.length ? 2 * PADDING : 0));
  let y = 0;
  lanes.forEach((innermost, at) => {
    const height = area.laneHeights[at]!;
    lanesAround(innermost).forEach((lane, depth) => {
      const box = sheet.shapes.get(lane) ?? { x: depth * HEADER, y, width: width - depth * HEADER, height: 0 };
      sheet.shapes.set(lane, { ...box, height: box.height + height });
    });
    y += height;
  });
  paste(content, { x: left + (lanes.length || minWidth ? PADDING : 0), y: 0 }, sheet);
  return { ...sheet, ...area, width };
}

/** The activity is one end of its data associations. */
const endsOf = (link: Element) => [
  link.localName === 'dataOutputAssociation' ? link.parentElement!.id : reference(link, 'sourceRef'),
  link.localName === 'dataInputAssociation' ? link.parentElement!.id : reference(link, 'targetRef'),
];

const innermostLanes = (set: Element | undefined): Element[] =>
  children(set, 'lane').flatMap((lane) => {
    const inner = innermostLanes(children(lane, 'childLaneSet')[0]);
    return inner.length ? inner : lane;
  });

/** From the outermost to the lane itself. */
const lanesAround = (lane: Element): Element[] =>
  lane.localName === 'lane' ? [...lanesAround(lane.parentElement!.parentElement!), lane] : [];

function drawPools(collaboration: Element, pools: { pool: Element; process?: Element }[], byId: Map<string, Element>) {
  const sheet: Sheet = { shapes: new Map(), edges: new Map() };
  const width = Math.max(400, ...pools.map(({ process }) => (process ? drawScope(process).width + 2 * PADDING : 0)));
  let y = 0;
  for (const { pool, process } of pools) {
    const content = process && drawScope(process, width);
    const height = content?.height || 60;
    sheet.shapes.set(pool, { x: 0, y, width: width + HEADER, height });
    if (content) paste(content, { x: HEADER, y }, sheet);
    y += height + POOL_GAP;
  }
  for (const [at, flow] of children(collaboration, 'messageFlow').entries()) {
    const [source, target] = endsOf(flow).map((id) => byId.get(id));
    const [from, to] = [source, target].map((end) => end && sheet.shapes.get(end));
    if (!from || !to) continue;
    const isDown = to.y > from.y;
    // A request and its answer run side by side. A pool is left or entered straight above or below the other end.
    const xOf = (box: Box) => center(box).x + (box.width < 100 ? 0 : isDown ? -15 : 15);
    const startX = xOf(source!.localName === 'participant' ? to : from);
    const endX = target!.localName === 'participant' ? startX : xOf(to);
    const start = { x: startX, y: from.y + (isDown ? from.height : 0) };
    const end = { x: endX, y: to.y + (isDown ? 0 : to.height) };
    const own = pools.map(({ pool }) => sheet.shapes.get(pool)!).findLast((pool) => pool.y <= from.y)!;
    const gapY = (isDown ? own.y + own.height : own.y - POOL_GAP) + 10 * (1 + (at % 5));
    sheet.edges.set(flow, startX === endX ? [start, end] : [start, { ...start, y: gapY }, { ...end, y: gapY }, end]);
  }
  return sheet;
}

/** The place of a label that would otherwise lie on a flow. bpmn-js centers the text, and wraps it at 90 px. */
function labelOf(element: Element, figure: Box | Point[]): Box | undefined {
  const height = 14 * Math.ceil((element.getAttribute('name') ?? '').length / 14);
  if (!height) return undefined;
  const at = (x: number, y: number) => ({ x: x - 45, y, width: 90, height });
  if (Array.isArray(figure)) {
    const line = linesOf(figure).find(({ width }) => width > 40);
    return line && at(line.x + Math.min(line.width / 2, 80), line.y - height - 4);
  }
  if (element.localName === 'boundaryEvent') return at(center(figure).x + 48, figure.y + figure.height - 2);
  return element.localName.endsWith('Gateway') ? at(center(figure).x, figure.y - height - 6) : undefined;
}

function write(subject: Element, sheet: Sheet, byId: Map<string, Element>) {
  const root = subject.ownerDocument.documentElement;
  for (const [prefix, uri] of Object.entries(NAMESPACES))
    if (!root.lookupNamespaceURI(prefix)) root.setAttributeNS('http://www.w3.org/2000/xmlns/', `xmlns:${prefix}`, uri);
  function add(parent: Element, name: `${keyof typeof NAMESPACES}:${string}`, attributes: object) {
    const uri = NAMESPACES[name.split(':')[0] as keyof typeof NAMESPACES];
    const element = parent.appendChild(root.ownerDocument.createElementNS(uri, name));
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
    return element;
  }
  const freeId = (id: string): string => (byId.has(id) ? freeId(`${id}_`) : id);
  const about = ({ id }: Element) => ({ id: freeId(`${id}_di`), bpmnElement: id });
  const plane = add(
    add(root, 'bpmndi:BPMNDiagram', { id: freeId(`${subject.id}_diagram`) }),
    'bpmndi:BPMNPlane',
    about(subject),
  );
  // Modelers open at 0, 0, where their palette is.
  move([...sheet.shapes.values(), ...[...sheet.edges.values()].flat()], { x: 160, y: 80 });
  for (const [element, figure] of [...sheet.shapes, ...sheet.edges].filter(([{ id }]) => id)) {
    const isEdge = Array.isArray(figure);
    const drawn = add(plane, isEdge ? 'bpmndi:BPMNEdge' : 'bpmndi:BPMNShape', {
      ...about(element),
      ...(SCOPE.test(element.localName) && { isExpanded: true }),
      ...(element.localName === 'exclusiveGateway' && { isMarkerVisible: true }),
      ...(/^(participant|lane)$/.test(element.localName) && { isHorizontal: true }),
    });
    if (isEdge) for (const point of figure) add(drawn, 'di:waypoint', point);
    else add(drawn, 'dc:Bounds', figure);
    const label = labelOf(element, figure);
    if (label) add(add(drawn, 'bpmndi:BPMNLabel', {}), 'dc:Bounds', label);
  }
}
