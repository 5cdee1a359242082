// Assigns a column and a row to each node of a graph: flows lead to the right, and branches lie below their source.

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Point {
  x: number;
  y: number;
}

export interface Node {
  box: Box;
  /** From 0. */
  lane: number;
  /** The activity of a boundary event. */
  host?: Node;
}

export interface Edge {
  source: Node;
  target: Node;
  hasLabel: boolean;
  points: Point[];
}

export interface Cell {
  column: number;
  /** Within the node's lane. */
  row: number;
}

/** A boundary event has no cell of its own. */
export const ownerOf = (node: Node) => node.host ?? node;

/** @param nodes without boundary events */
export function cellsOf(nodes: Node[], edges: Edge[]): Map<Node, Cell> {
  const leaving = new Map<Node, Edge[]>(nodes.map((node) => [node, []]));
  for (const edge of edges) leaving.get(ownerOf(edge.source))!.push(edge);
  const entered = new Set(edges.map(({ target }) => ownerOf(target)));
  const starts = [...nodes.filter((node) => !entered.has(node)), ...nodes];
  const order = lastFirst(starts, leaving);
  // Without the edges that close a loop, the graph has no cycle.
  const forward = (node: Node) =>
    leaving.get(node)!.filter((one) => order.get(ownerOf(one.target))! < order.get(node)!);
  const next = (node: Node) => forward(node).map(({ target }) => ownerOf(target));

  const columns = new Map(nodes.map((node) => [node, 0]));
  const column = (node: Node) => columns.get(node)!;
  for (const node of [...order.keys()].reverse())
    for (const target of next(node)) columns.set(target, Math.max(column(target), column(node) + 1));
  const remaining = new Map<Node, number>();
  for (const node of order.keys())
    remaining.set(node, 1 + Math.max(0, ...next(node).map((one) => remaining.get(one)!)));

  const cells = new Map<Node, Cell>();
  /** The longest path continues in the same row. */
  const follower = (node: Node) =>
    forward(node)
      .filter(({ source, target }) => !source.host && !target.host && target.lane === node.lane && !cells.has(target))
      .map(({ target }) => target)
      .sort((a, b) => remaining.get(b)! - remaining.get(a)!)[0];
  /** The first free row, by lane and column. */
  const free: number[][] = [];
  const pending = starts.reverse().map((first) => ({ first, from: column(first) }));
  while (pending.length) {
    const { first, from } = pending.pop()!;
    if (cells.has(first)) continue;
    const path = [first];
    for (let node = follower(first); node; node = follower(node)) path.push(node);
    // The row also has room for the flows that enter and leave the path.
    const joins = next(path.at(-1)!).filter((one) => cells.has(one));
    const end = Math.max(column(path.at(-1)!), ...joins.map(column)) + 1;
    const rows = (free[first.lane] ??= Array<number>(nodes.length).fill(0));
    const row = Math.max(...rows.slice(from, end));
    rows.fill(row + 1, from, end);
    for (const node of path) {
      cells.set(node, { column: column(node), row });
      // Later branches are placed first, so that earlier ones pass below them.
      for (const branch of next(node).reverse()) pending.push({ first: branch, from: column(node) });
    }
  }
  return cells;
}

/** Numbers the nodes in the order in which a depth-first search leaves them. */
function lastFirst(starts: Node[], leaving: Map<Node, Edge[]>) {
  const order = new Map<Node, number>();
  const seen = new Set<Node>();
  const stack = starts.map((node) => ({ node, isDone: false })).reverse();
  while (stack.length) {
    const { node, isDone } = stack.pop()!;
    if (isDone) order.set(node, order.size);
    if (seen.has(node)) continue;
    seen.add(node);
    stack.push({ node, isDone: true });
    for (const { target } of [...leaving.get(node)!].reverse()) stack.push({ node: ownerOf(target), isDone: false });
  }
  return order;
}
