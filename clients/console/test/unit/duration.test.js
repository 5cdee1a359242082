import assert from 'node:assert/strict';
import { test } from 'node:test';
import { durationText, isoDuration, parseDuration } from '../../src/ui/duration.ts';

test('should read the durations that the command line reads', () => {
  for (const [text, ms, iso] of [
    ['250ms', 250, 'PT0.25S'],
    ['10s', 10_000, 'PT10S'],
    ['90m', 5_400_000, 'PT90M'],
    ['12h', 43_200_000, 'PT12H'],
    ['7d', 604_800_000, 'PT168H'],
  ]) {
    assert.equal(parseDuration('Backoff', text), ms);
    assert.equal(durationText(ms), text);
    assert.equal(isoDuration('Backoff', text), iso);
  }
  assert.equal(isoDuration('Backoff', ' P1D'), 'P1D');
});

test('should name the field of a text that is not a duration', () => {
  for (const text of ['', '10', '0s', '-1s', '1.5h', '10 s', '10S', '1h30m', '1000000000s'])
    assert.throws(() => parseDuration('Period', text), /“Period” cannot be “.*”. Enter a duration such as 30s/);
});
