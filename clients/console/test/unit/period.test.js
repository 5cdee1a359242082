import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PERIODS, periodOf } from '../../src/pages/analysis/period.ts';

process.env.TZ = 'Europe/Zurich';
const NOW = Date.parse('2026-03-10T09:20:30Z');
const read = (query, isUtc = false) => periodOf(new URLSearchParams(query), isUtc, NOW);

test('should cover each period up to now in whole buckets that fit a chart', () => {
  for (const [name, { ms }] of PERIODS) {
    const { from, to, bucketMs } = read({ period: name });
    const buckets = (Date.parse(to) - Date.parse(from)) / bucketMs;
    assert.ok(Date.parse(from) <= NOW - ms && Date.parse(to) > NOW, name);
    assert.ok(Number.isInteger(buckets) && buckets > 20 && buckets <= 101, `${name}: ${buckets}`);
  }
});

test('should begin days at the midnight of the chosen zone', () => {
  assert.equal(read('period=30d').from, '2026-02-07T23:00:00.000Z');
  assert.equal(read('period=30d', true).from, '2026-02-08T00:00:00.000Z');
});

test('should include the last day, also if the clocks change on it', () => {
  const { from, to } = read('from=2026-03-29&to=2026-03-29');
  assert.deepEqual([from, to], ['2026-03-28T23:00:00.000Z', '2026-03-29T22:00:00.000Z']);
});

test('should say what it does not understand', () => {
  for (const query of ['period=soon', 'from=2026-03-02&to=2026-03-01', 'from=monday&to=2026-03-01', 'to=2026-13-01'])
    assert.match(read(query), /^Expected /);
});
