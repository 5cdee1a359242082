import assert from 'node:assert/strict';
import { test } from 'node:test';
import { capped, matching, MOST } from '../../src/app/search/results.ts';

const named = (title, kind = 'Process') => ({ kind, title, href: '#/' });
const titles = (results) => results.map(({ title }) => title);

test('should rank equal names before prefixes, and those before other matches', () => {
  const all = ['Reorder stock', 'Order intake', 'Payment', 'order'].map((title) => named(title));

  assert.deepEqual(titles(matching(all, 'ORDER')), ['order', 'Order intake', 'Reorder stock']);
  assert.deepEqual(titles(matching(all, 'stock  reo')), ['Reorder stock']);
});

test('should leave room for other kinds of results', () => {
  const all = [...Array.from({ length: 50 }, () => named('a')), named('b', 'Job type')];

  assert.deepEqual(titles(capped(all)), [...Array(MOST).fill('a'), 'b']);
});
