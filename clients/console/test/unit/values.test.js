import assert from 'node:assert/strict';
import { test } from 'node:test';
import { jsonFault } from '../../src/variables/json-fault.ts';
import { BrokenJson, draftOf, judge, parseValue, parseVariables } from '../../src/variables/values.ts';
import { SEED } from '../support/seed.js';

/** Numbers from 0 to below `bound`, the same for a seed. */
function seeded(seed) {
  let state = Math.imul(seed, 2654435761) || 1;
  return (bound) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % bound;
  };
}

const SIGNS = [...'{}[]",:\\ \n\t-+.eE019untrfalsx/\u0001é😀'];

function drawn(next, depth = 0) {
  const text = () => Array.from({ length: next(5) }, () => SIGNS[next(SIGNS.length)]).join('');
  const some = (make) => Array.from({ length: next(4) }, make);
  const kinds = [
    () => some(() => drawn(next, depth + 1)),
    () => Object.fromEntries(some(() => [text(), drawn(next, depth + 1)])),
    () => [null, true, false][next(3)],
    () => (next(2001) - 1000) * 10 ** (next(50) - 25),
    text,
  ];
  return kinds[depth > 3 ? 2 + next(3) : next(depth ? 5 : 3)]();
}

function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

test('should take as JSON exactly what JSON.parse takes, and never make text of what looks like it', () => {
  let broken = 0;
  for (let seed = SEED; seed < SEED + 5000; seed++) {
    const next = seeded(seed);
    const whole = JSON.stringify(drawn(next), null, next(3));
    const at = next(whole.length + 1);
    const text = whole.slice(0, at) + (next(3) ? SIGNS[next(SIGNS.length)] : '') + whole.slice(at + next(2));
    const told = `seed ${seed}: ${text}`;

    assert.equal(JSON.stringify(parseValue(whole)), JSON.stringify(JSON.parse(whole)), told);
    const fault = jsonFault(text);
    assert.equal(fault === null, isJson(text), told);
    if (!fault) continue;
    broken++;
    // All before the change is JSON so far; a fault may be put at the start of the word or escape that it is in.
    assert.ok(fault.offset >= at - 'false'.length && fault.offset <= text.length, told);
    if (/^\s*[[{"]/.test(text)) assert.throws(() => parseValue(text), BrokenJson, told);
    else assert.equal(parseValue(text), text, told);
  }
  assert.ok(broken > 1000);
});

test('should say where JSON is broken', () => {
  const faults = {
    '{"a": 1, "b": 2,}': 'a name in double quotes in line 1, column 17, where there is “}”',
    '[\n  1\n  2\n]': 'a comma or ] in line 3, column 3, where there is “2”',
    '{"a" 1}': 'a colon in line 1, column 6',
    ' {"a": ': 'a value in line 1, column 8, where the text ends',
    '"C:\\data"': 'an escape such as \\n or \\\\ in line 1, column 4',
    '"two\nlines"': 'the closing " in line 1, column 5, where the line ends',
    '{} {}': 'the end in line 1, column 4',
  };
  for (const [text, fault] of Object.entries(faults))
    assert.throws(
      () => parseValue(text),
      ({ message }) => message.startsWith(`The JSON needs ${fault}`),
      text,
    );
  assert.equal(jsonFault('['.repeat(100_000)).offset, 100_000);
});

test('should read plain text as text', () => {
  assert.deepEqual(['Bern', '0815', '', '20', 'true'].map(parseValue), ['Bern', '0815', '', 20, true]);
});

test('should take only an object for variables', () => {
  assert.deepEqual([' ', '{"a": 1}'].map(parseVariables), [{}, { a: 1 }]);
  for (const text of ['[]', '20', 'a=1', '{"a":}']) assert.throws(() => parseVariables(text), BrokenJson, text);
});

test('should ask about a change of type', () => {
  const typo = { ...draftOf(20), text: '2o' };

  assert.match(judge(typo).fault, /^The value was a number, and is now a string/);
  assert.deepEqual(judge({ ...typo, agreed: 'a string' }), { value: '2o', becomes: 'a string' });
  assert.ok(judge({ ...typo, text: '[]', agreed: 'a string' }).fault);
  assert.deepEqual(judge({ ...draftOf(null), text: '1' }), { value: 1 });
  assert.equal(judge({ ...typo, text: '12345678901234567890' }).fault, undefined);
});
