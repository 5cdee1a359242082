import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layOut } from '../../src/pages/decisions/layout.ts';
import { SEED } from '../support/seed.js';

/** Seeded, for whole numbers below a bound. */
const randomOf = (seed) => (bound) => (seed = (seed * 48271) % 2147483647) % bound;

test('should arrange each decision above those that it requires, and none over another', () => {
  const random = randomOf(SEED);
  for (let round = 0; round < 200; round++) {
    const nodes = Array.from({ length: 1 + random(12) }, (_, at) => at);
    const required = nodes.map((at) => nodes.filter((other) => other < at && random(4) === 0));

    const boxes = layOut(nodes, (node) => required[node]);

    for (const [node, box] of boxes) {
      for (const other of required[node]) assert.ok(box.y + box.height < boxes.get(other).y);
      const covered = [...boxes.values()].filter(
        ({ x, y }) => Math.abs(x - box.x) < box.width && Math.abs(y - box.y) < box.height,
      );
      assert.equal(covered.length, 1);
    }
    assert.equal(boxes.size, nodes.length);
  }
  assert.equal(layOut([0, 1], (node) => [1 - node]).size, 2);
});
