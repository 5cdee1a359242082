import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrange } from '../../src/diagram/layout/arrange.ts';
import { SEED } from '../support/seed.js';

/** Seeded, for whole numbers below a bound. */
const randomOf = (seed) => (bound) => (seed = (seed * 48271) % 2147483647) % bound;
const SIZES = [
  [36, 36],
  [50, 50],
  [100, 80],
  [420, 260],
];
const node = ([width, height], more) => ({ box: { x: 0, y: 0, width, height }, lane: 0, ...more });
const edge = (source, target, hasLabel = false) => ({ source, target, hasLabel, points: [] });
const cuts = (box, a, b) =>
  Math.max(a.x, b.x) > box.x &&
  Math.min(a.x, b.x) < box.x + box.width &&
  Math.max(a.y, b.y) > box.y &&
  Math.min(a.y, b.y) < box.y + box.height;
const touches = (box, { x, y }) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

/** With loops, unconnected parts and boundary events. */
function graphOf(random, size, lanes) {
  const nodes = Array.from({ length: size }, () => node(SIZES[random(4)], { lane: random(lanes) }));
  const hosts = nodes.filter(({ box }) => box.width >= 100);
  const events = hosts.flatMap((host) =>
    Array.from({ length: Math.max(0, random(7) - 3) }, () => node(SIZES[0], { host })),
  );
  const edges = [
    ...nodes.flatMap((one, at) =>
      at && random(8) ? edge(nodes[Math.max(0, at - 1 - random(3))], one, !random(4)) : [],
    ),
    ...nodes.flatMap((one) => (random(4) ? [] : edge(one, nodes[random(size)]))),
    ...events.map((one) => edge(one, nodes[random(size)])),
  ];
  return { nodes: [...nodes, ...events], edges };
}

test('should place every shape apart from the others, and lead every flow around them', () => {
  const random = randomOf(SEED);
  for (let round = 0; round < 200; round++) {
    const lanes = random(3) ? 1 : 3;
    const { nodes, edges } = graphOf(random, 1 + random(25), lanes);

    const { width, height, laneHeights } = arrange(nodes, edges, lanes);

    for (const one of nodes) {
      const { box, host, lane } = one;
      const corner = { x: box.x + box.width, y: box.y + box.height };
      assert.ok(box.x > 0 && box.y > 0 && corner.x < width && corner.y < height, `round ${round}`);
      const covered = nodes.filter((other) => other !== one && other.host !== one && cuts(other.box, box, corner));
      assert.deepEqual(covered, host ? [host] : [], `round ${round}`);
      const top = laneHeights.slice(0, lane).reduce((a, b) => a + b, 0);
      assert.ok(host || (box.y > top && corner.y < top + laneHeights[lane]), `round ${round}`);
    }
    for (const { source, target, points } of edges) {
      assert.ok(touches(source.box, points[0]) && touches(target.box, points.at(-1)), `round ${round}`);
      points.slice(1).forEach((to, at) => {
        assert.ok(to.x === points[at].x || to.y === points[at].y, `round ${round}`);
        assert.ok(!nodes.some(({ box }) => cuts(box, points[at], to)), `round ${round}`);
      });
    }
  }
});

test('should keep the longest path in one row, also with a loop and a shortcut', () => {
  const path = Array.from({ length: 2000 }, () => node(SIZES[2]));
  const end = node(SIZES[0]);
  const edges = [edge(path[1], end), edge(path[4], path[2]), ...path.slice(1).map((one, at) => edge(path[at], one))];

  arrange([end, ...path], edges);

  assert.ok(path.every(({ box }, at) => !at || (box.y === path[0].box.y && box.x > path[at - 1].box.x)));
  assert.ok(end.box.y > path[0].box.y + path[0].box.height);
});
