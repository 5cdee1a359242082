// Turns the cells of a graph into coordinates, and routes its edges around the shapes.
import { type Box, cellsOf, type Edge, type Node, ownerOf, type Point } from './grid';

const COLUMN_GAP = 56;
const LABELED_GAP = 110;
const ROW_GAP = 76;
const MIN_ROW_HEIGHT = 80;
/** Boundary events are as far apart as their labels are wide. */
const BOUNDARY_STEP = 100;
/** How far edges run from the middle of a gap, which may be the border of a lane. */
const TRACKS = [-8, 8, 18, -16];

export interface Area {
  width: number;
  height: number;
  laneHeights: number[];
}

export const center = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });
const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);

export function move(things: Point[], by: Point) {
  for (const one of things) Object.assign(one, { x: one.x + by.x, y: one.y + by.y });
}

/** Sets the boxes of the nodes and the points of the edges, from 0, 0. Widens activities with several boundary events. */
export function arrange(nodes: Node[], edges: Edge[], lanes = 1): Area {
  if (lanes > 1) return arrangeInGrid(nodes, edges, lanes);
  // Unconnected parts, such as event sub-processes and the tasks of an ad-hoc sub-process, fill lines.
  const parts = partsOf(nodes, edges).map((part) => ({ ...part, ...arrangeInGrid(part.nodes, part.edges, 1) }));
  const square = Math.sqrt(sum(parts.map(({ width, height }) => width * height)));
  const room = Math.max(1.5 * square, ...parts.map(({ width }) => width));
  const at = { x: 0, y: 0 };
  let [width, height] = [0, 0];
  for (const part of parts) {
    if (at.x + part.width > room) Object.assign(at, { x: 0, y: height });
    move([...part.nodes.map(({ box }) => box), ...part.edges.flatMap(({ points }) => points)], at);
    at.x += part.width;
    [width, height] = [Math.max(width, at.x), Math.max(height, at.y + part.height)];
  }
  return { width, height, laneHeights: [height] };
}

/** Those with edges come first. */
function partsOf(nodes: Node[], edges: Edge[]) {
  const neighbors = new Map<Node, Node[]>(nodes.map((node) => [node, []]));
  for (const { source, target } of [...edges, ...nodes.map((node) => ({ source: node, target: ownerOf(node) }))]) {
    neighbors.get(source)!.push(target);
    neighbors.get(target)!.push(source);
  }
  const parts = new Map<Node, { nodes: Node[]; edges: Edge[] }>();
  for (const node of nodes) {
    if (!parts.has(node)) {
      const [part, reached] = [{ nodes: [], edges: [] }, new Set([node])];
      for (const one of reached) {
        parts.set(one, part);
        for (const other of neighbors.get(one)!) reached.add(other);
      }
    }
    parts.get(node)!.nodes.push(node);
  }
  for (const edge of edges) parts.get(edge.source)!.edges.push(edge);
  return [...new Set(parts.values())].sort((a, b) => Math.sign(b.edges.length) - Math.sign(a.edges.length));
}

function arrangeInGrid(all: Node[], edges: Edge[], lanes: number): Area {
  const nodes = all.filter(({ host }) => !host);
  const attached = new Map<Node, Node[]>(nodes.map((node) => [node, []]));
  for (const node of all) if (node.host) attached.get(node.host)!.push(node);
  for (const [{ box }, events] of attached) box.width = Math.max(box.width, BOUNDARY_STEP * events.length - 50);
  // The boundary event that is furthest right gets the nearest row, so that the flows do not cross.
  const rank = ({ source }: Edge) => (source.host ? attached.get(source.host)!.indexOf(source) : -1);
  const cells = cellsOf(
    nodes,
    [...edges].sort((a, b) => rank(a) - rank(b)),
  );

  const widths: number[] = [];
  const heights = Array.from({ length: lanes }, () => [MIN_ROW_HEIGHT]);
  for (const [{ box, lane }, { column, row }] of cells) {
    widths[column] = Math.max(widths[column] ?? 0, box.width);
    heights[lane]![row] = Math.max(heights[lane]![row] ?? MIN_ROW_HEIGHT, box.height);
  }
  const gaps = widths.map(() => COLUMN_GAP);
  for (const { source, hasLabel } of edges) if (hasLabel) gaps[cells.get(ownerOf(source))!.column] = LABELED_GAP;
  const lefts = [0];
  widths.forEach((width, at) => lefts.push(lefts[at]! + width + gaps[at]!));
  let height = 0;
  const tops = heights.map((rows) => rows.map((row) => (height += row + ROW_GAP) - row - ROW_GAP));

  /** Each cell with half of the gaps around it. No shape touches its border. */
  const frames = new Map<Node, Box>();
  for (const [node, { column, row }] of cells) {
    const frame = { x: lefts[column]!, y: tops[node.lane]![row]! };
    const size = { width: widths[column]! + COLUMN_GAP, height: heights[node.lane]![row]! + ROW_GAP };
    frames.set(node, { ...frame, ...size });
    const { box } = node;
    box.x = frame.x + (size.width - box.width) / 2;
    box.y = frame.y + (size.height - box.height) / 2;
    attached.get(node)!.forEach((event, at) => {
      event.box.x = box.x + box.width - 25 - at * BOUNDARY_STEP - event.box.width / 2;
      event.box.y = box.y + box.height - event.box.height / 2;
    });
  }
  route(all, edges, frames);
  const laneHeights = heights.map((rows) => sum(rows) + rows.length * ROW_GAP);
  return { width: lefts.at(-1)!, height, laneHeights };
}

/** Gives each edge the simplest route that hits no shape and, if possible, does not run along an unrelated edge. */
function route(nodes: Node[], edges: Edge[], frames: Map<Node, Box>) {
  const drawn: { edge: Edge; line: Box }[] = [];
  const length = ({ source, target }: Edge) => Math.abs(target.box.x - source.box.x);
  for (const edge of [...edges].sort((a, b) => length(a) - length(b))) {
    const routes = routesOf(edge, frames.get(ownerOf(edge.source))!, frames.get(ownerOf(edge.target))!);
    const isFree = (line: Box) => !nodes.some(({ box }) => overlap(line, box));
    const isAlone = (line: Box) =>
      !drawn.some(
        (one) => runAlong(line, one.line) && one.edge.source !== edge.source && one.edge.target !== edge.target,
      );
    edge.points =
      routes.find((points) => linesOf(points).every((line) => isFree(line) && isAlone(line))) ??
      routes.find((points) => linesOf(points).every(isFree)) ??
      routes.at(-1)!;
    drawn.push(...linesOf(edge.points).map((line) => ({ edge, line })));
  }
}

/** The best first. The last ones use only the gaps between the cells. */
function routesOf({ source, target }: Edge, from: Box, to: Box): Point[][] {
  const [s, t] = [sidesOf(source.box), sidesOf(target.box)];
  const [top, bottom] = [Math.min(from.y, to.y), Math.max(from.y + from.height, to.y + to.height)];
  // After the start, the numbers are alternately the next y and the next x, or the reverse.
  const path = (start: Point, axis: 'x' | 'y', ...stops: number[]) =>
    stops.reduce(
      (points, stop, at) => [...points, { ...points[at]!, [(at % 2 === 0) === (axis === 'x') ? 'x' : 'y']: stop }],
      [start],
    );
  const [right, down, up] = [
    { x: s.right, y: s.y },
    { x: s.x, y: s.bottom },
    { x: s.x, y: s.top },
  ];
  const routes: Point[][] = [];
  if (to.x > from.x) {
    if (t.y === s.y) routes.push(path(right, 'x', t.left));
    if (t.y > s.bottom) routes.push(path(down, 'y', t.y, t.left), path(right, 'x', t.x, t.top));
    if (t.y < s.top) routes.push(path(right, 'x', t.x, t.bottom), path(up, 'y', t.y, t.left));
  }
  if (to.x !== from.x)
    for (const track of TRACKS)
      routes.push(path(down, 'y', bottom + track, t.x, t.bottom), path(up, 'y', top - track, t.x, t.top));
  for (const track of TRACKS) {
    const around = [from.y + from.height + track, to.x + track, t.y, t.left];
    routes.push(source.host ? path(down, 'y', ...around) : path(right, 'x', from.x + from.width + track, ...around));
  }
  return routes.filter(([start]) => !source.host || start === down);
}

const sidesOf = (box: Box) => ({
  ...center(box),
  left: box.x,
  right: box.x + box.width,
  top: box.y,
  bottom: box.y + box.height,
});

export const linesOf = (points: Point[]): Box[] =>
  points.slice(1).map(({ x, y }, at) => {
    const from = points[at]!;
    return {
      x: Math.min(x, from.x),
      y: Math.min(y, from.y),
      width: Math.abs(x - from.x),
      height: Math.abs(y - from.y),
    };
  });

const overlapInX = (a: Box, b: Box) => a.x < b.x + b.width && b.x < a.x + a.width;
const overlapInY = (a: Box, b: Box) => a.y < b.y + b.height && b.y < a.y + a.height;
export const overlap = (a: Box, b: Box) => overlapInX(a, b) && overlapInY(a, b);
const runAlong = (a: Box, b: Box) =>
  a.width ? !b.height && a.y === b.y && overlapInX(a, b) : !b.width && a.x === b.x && overlapInY(a, b);
