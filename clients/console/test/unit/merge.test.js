import assert from 'node:assert/strict';
import { test } from 'node:test';
import { merge } from '../../src/variables/merge.ts';

test('should combine changes, additions and removals of different properties', () => {
  const base = { a: 1, b: { c: 1, d: 1 }, e: 1, f: 1 };
  const mine = { a: 2, b: { c: 2, d: 1 }, f: 1, g: null };
  const theirs = { a: 1, b: { c: 1, d: 3 }, e: 1, h: 3 };
  assert.deepEqual(merge(base, mine, theirs), { value: { a: 2, b: { c: 2, d: 3 }, g: null, h: 3 } });
});

test('should not choose between two changes of one property or list', () => {
  assert.equal(merge({ a: 1 }, { a: 2 }, { a: 3 }), null);
  assert.equal(merge({ a: 1 }, {}, { a: 3 }), null);
  assert.equal(merge([1], [1, 2], [0, 1]), null);
});
