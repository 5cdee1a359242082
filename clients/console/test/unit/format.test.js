import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clockOffset, counted, lasted, pretty, span } from '../../src/ui/format.ts';

test('should say spans in two units', () => {
  assert.deepEqual([12, 1500, 59_900, 61_000, 7_500_000, 90_000_000].map(span), [
    '12 ms',
    '1.5 s',
    '59 s',
    '1 min 1 s',
    '2 h 5 min',
    '1 d 1 h',
  ]);
});

test('should count in words', () => {
  assert.deepEqual(
    [counted(1, 'instance'), counted(2000, 'instance'), counted(2, 'try', 'tries')],
    ['1 instance', '2,000 instances', '2 tries'],
  );
});

test('should lay out JSON and keep other text', () => {
  assert.equal(pretty('{"a":1}'), '{\n  "a": 1\n}');
  assert.equal(pretty('{"a":'), '{"a":');
});

test('should not count a moved clock as time that an instance has run', (context) => {
  context.after(() => clockOffset.set(0));
  const start = '2026-01-05T09:00:00Z';
  const unmoved = lasted(start, null, Date.parse(start) + 5000);

  clockOffset.set(86_400_000);

  assert.equal(lasted(start, null, Date.parse(start) + 86_405_000), unmoved);
});
