import assert from 'node:assert/strict';
import { test } from 'node:test';
import { periodOf } from '../../src/pages/analysis/period.ts';
import { rangeOf, typedBounds } from '../../src/search/period.ts';
import { parseDuration } from '../../src/ui/duration.ts';

process.env.TZ = 'Europe/Zurich';
const NOW = Date.parse('2026-03-10T09:20:30Z');
const read = (query, isUtc = false) => periodOf(new URLSearchParams(query), isUtc, NOW);

test('should cover each period up to now in whole buckets that fit a chart', () => {
  for (const name of ['1h', '90m', '24h', '7d', '30d', '90d', '365d']) {
    const ms = parseDuration('', name);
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

test('should read calendar months and quarters in the chosen zone', () => {
  const bounds = (period, isUtc) => [read({ period }, isUtc).from, read({ period }, isUtc).to];
  assert.deepEqual(bounds('last quarter'), ['2025-09-30T22:00:00.000Z', '2025-12-31T23:00:00.000Z']);
  assert.deepEqual(bounds('last month', true), ['2026-02-01T00:00:00.000Z', '2026-03-01T00:00:00.000Z']);
  assert.deepEqual(bounds('this month'), ['2026-02-28T23:00:00.000Z', '2026-03-31T22:00:00.000Z']);
  assert.deepEqual(bounds('this quarter', true), ['2026-01-01T00:00:00.000Z', '2026-04-01T00:00:00.000Z']);
});

test('should include the last day, also if the clocks change on it', () => {
  const { from, to } = read('from=2026-03-29&to=2026-03-29');
  assert.deepEqual([from, to], ['2026-03-28T23:00:00.000Z', '2026-03-29T22:00:00.000Z']);
});

test('should say what it does not understand', () => {
  for (const query of ['period=soon', 'from=2026-03-02&to=2026-03-01', 'from=monday&to=2026-03-01', 'to=2026-13-01'])
    assert.match(read(query), /is not a (period|time)|is after/);
  assert.match(read('period=overdue'), /^Enter a start/);
});

function range(text, { isUtc = false, isAhead = false, nowMs = NOW } = {}) {
  const bounds = typedBounds(new URLSearchParams(text), isAhead);
  return Object.entries(rangeOf(bounds, { nowMs, isUtc }))
    .map(([operator, time]) => `${operator} ${time.slice(5, 16)}`)
    .join(' ');
}

test('should resolve relative periods at the time and in the zone of each read', () => {
  assert.equal(range('period=1h'), '$gte 03-10T08:20');
  assert.equal(range('period=1h', { nowMs: NOW + 60_000 }), '$gte 03-10T08:21');
  assert.equal(range('period=1h', { isAhead: true }), '$gte 03-10T08:20 $lte 03-10T09:20');
  assert.equal(range('period=overdue'), '$lte 03-10T09:20');
  assert.equal(range('period=next+7d'), '$gte 03-10T09:20 $lte 03-17T09:20');
  assert.equal(range('period=today'), '$gte 03-09T23:00 $lt 03-10T23:00');
  assert.equal(range('period=today', { isUtc: true }), '$gte 03-10T00:00 $lt 03-11T00:00');
  assert.equal(range('period=today', { nowMs: Date.parse('2026-03-10T23:30Z') }), '$gte 03-10T23:00 $lt 03-11T23:00');
  assert.equal(
    range('period=tomorrow', { nowMs: Date.parse('2026-03-28T12:00Z') }),
    '$gte 03-28T23:00 $lt 03-29T22:00',
  );
  assert.equal(range('from=yesterday&to=in+90m'), '$gte 03-08T23:00 $lte 03-10T10:50');
  assert.equal(range('to=7d'), '$lte 03-03T09:20');
});

test('should read absolute days and times as release 0.4 wrote them', () => {
  assert.equal(range('from=2026-03-01&to=2026-03-01', { isUtc: true }), '$gte 03-01T00:00 $lt 03-02T00:00');
  for (const isUtc of [false, true]) assert.equal(range('from=2026-03-01T12:00', { isUtc }), '$gte 03-01T11:00');
  assert.equal(range('from=2026-03-01T12:00:00.500Z&to=2026-03-01T12:00:00.500Z'), '$gte 03-01T12:00 $lte 03-01T12:00');
  assert.equal(range('to=2026-03-01+12:00%2B05:30'), '$lte 03-01T06:30');
});

test('should refuse a period that it would have to guess', () => {
  for (const text of [
    '2026-02-30',
    '2026-02-30T10:00',
    '2026-03-01T25:00',
    '1.3.2026',
    '5',
    '0h',
    '1w',
    '999999999d',
    '0027-01-01',
  ])
    assert.throws(() => range({ from: text }), /is not a time/, text);
  assert.throws(() => range('period=1h&from=today'), /both/);
  assert.throws(() => range('from=today&to=yesterday'), /is after/);
  assert.throws(() => range('period=1h&period=2h'), /several/);
});
