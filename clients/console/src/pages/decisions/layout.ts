// Places for a requirements graph whose file has none: each node in a row above all that it requires.

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

const [WIDTH, HEIGHT, GAP, ROW_GAP] = [180, 60, 30, 80];

export function layOut<T>(nodes: T[], required: (node: T) => T[]): Map<T, Box> {
  const users = new Map<T, T[]>(nodes.map((node) => [node, []]));
  for (const node of nodes) for (const other of required(node)) users.get(other)?.push(node);
  const depths = new Map<T, number>();
  function depthOf(node: T): number {
    if (!depths.has(node)) {
      // Sources of knowledge may name each other in a circle.
      depths.set(node, 0);
      depths.set(node, Math.max(-1, ...users.get(node)!.map(depthOf)) + 1);
    }
    return depths.get(node)!;
  }
  const rows: T[][] = [];
  for (const node of nodes) (rows[depthOf(node)] ??= []).push(node);

  const boxes = new Map<T, Box>();
  /** Below the middle of those that require it, so that few arrows cross. */
  function wish(node: T) {
    const above = users.get(node)!.flatMap((user) => boxes.get(user)?.x ?? []);
    return above.reduce((sum, x) => sum + x, 0) / (above.length || 1);
  }
  let y = 0;
  rows.forEach((row) => {
    row.sort((a, b) => wish(a) - wish(b));
    // Decisions that stand alone fill several lines.
    const isAlone = rows.length === 1;
    const across = isAlone ? Math.ceil(Math.sqrt(row.length)) : row.length;
    row.forEach((node, at) => {
      const x = ((at % across) - across / 2) * (WIDTH + GAP);
      boxes.set(node, { x, y: y + Math.floor(at / across) * (HEIGHT + GAP), width: WIDTH, height: HEIGHT });
    });
    y += HEIGHT + ROW_GAP;
  });
  return boxes;
}
