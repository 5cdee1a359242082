import assert from 'node:assert/strict';
import { test } from 'node:test';
import { excerptsOf } from '../../src/pages/tasks/changes.ts';

test('should show short values whole', () => {
  assert.deepEqual(excerptsOf({ before: undefined, now: [250] }), { before: 'not set', now: '[250]' });
});

test('should show where long values differ', () => {
  const rows = (amount) => Array.from({ length: 200 }, (_, row) => ({ amount: row === 100 ? amount : 1 }));

  const { before, now } = excerptsOf({ before: rows(250), now: rows(25000) });

  assert.match(before, /^….*"amount":250}.*…$/);
  assert.match(now, /^….*"amount":25000}.*…$/);
  assert.ok(now.length < 310);
});
