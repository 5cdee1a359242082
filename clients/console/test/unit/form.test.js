import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blockedText, isAllowed } from '../../src/form/hosts.ts';
import { readSchema } from '../../src/form/schema.ts';
import { valueAt, Values } from '../../src/form/values.ts';
import { SEED } from '../support/seed.js';

const LINES = { type: 'dynamiclist', path: 'lines', isRepeating: true, components: [] };
const SCHEMA = { components: [{ type: 'group', path: 'order', components: [LINES] }] };

/** Seeded, for whole numbers below a bound. */
const randomOf = (seed) => (bound) => (seed = (seed * 48271) % 2147483647) % bound;

test('should send rows with what they had, however rows are removed, added and changed', () => {
  const random = randomOf(SEED);
  for (let round = 0; round < 300; round++) {
    const lines = Array.from({ length: random(5) }, (_, sku) => ({ sku, count: 1 }));
    const values = new Values(SCHEMA, { order: { id: 7, lines }, other: true });
    const data = JSON.parse(JSON.stringify(values.data));
    const expected = structuredClone(lines);
    for (let step = random(6); step > 0; step--) {
      const [kind, at, count] = [random(3), random(expected.length + 1), random(100)];
      for (const rows of [data.order.lines, expected]) {
        if (kind === 0 || at === rows.length) rows.push({ count });
        else if (kind === 1) rows.splice(at, 1);
        else rows[at].count = count;
      }
    }
    const fields = expected.map((_, at) => {
      const path = ['order', 'lines', at, 'count'];
      return { path, field: { type: 'number' }, value: valueAt(data, path) };
    });

    assert.deepEqual(values.toSend(data, fields, [['order', 'lines']]), { order: { id: 7, lines: expected } });
  }
});

test('should not send the marks of rows that an expression has copied', () => {
  const values = new Values(SCHEMA, { order: { lines: [{ sku: 1 }] } });
  const copy = { path: ['copy'], field: { type: 'expression' }, value: values.data.order.lines };

  assert.deepEqual(values.toSend(values.data, [copy], []), { copy: [{ sku: 1 }] });
});

test('should send what is computed for a key that a read-only field shows', () => {
  const shown = { path: ['total'], field: { type: 'number', readonly: true }, value: 20 };
  const computed = { ...shown, field: { type: 'expression' } };
  const sent = (...fields) => new Values({}, { total: 1 }).toSend({}, fields, []).total;

  assert.deepEqual([sent(shown), sent(shown, computed), sent(computed, shown)], [1, 20, 20]);
});

test('should treat names such as __proto__ as names', () => {
  const field = { path: ['__proto__', 'polluted'], field: { type: 'number' }, value: 1 };

  assert.equal(JSON.stringify(new Values({}, {}).toSend({}, [field], [])), '{"__proto__":{"polluted":1}}');
  assert.equal({}.polluted, undefined);
  assert.equal(valueAt({}, ['constructor']), undefined);
});

test('should show a day that has passed in a form that is only looked at', () => {
  const text = JSON.stringify({ components: [{ components: [{ type: 'datetime', disallowPassedDates: true }] }] });
  const refuses = (readOnly) => readSchema(text, readOnly).components[0].components[0].disallowPassedDates;

  assert.deepEqual([refuses(false), refuses(true)], [true, false]);
});

test('should allow the hosts that the security policy allows', () => {
  const origins = ['https://*.example.com', 'http://intranet:8000', 'http://old.test'];
  const allowed = [
    'https://a.b.example.com/x',
    'HTTPS://A.example.com:443',
    'http://intranet:8000/',
    'https://old.test',
  ];
  const refused = [
    'https://example.com',
    'https://badexample.com',
    'http://a.example.com',
    'https://a.example.com:8443',
    'https://a.example.com@other.test',
    'http://intranet',
    '//a.example.com',
    'logo.png',
  ];

  assert.deepEqual(
    [...allowed, ...refused].filter((one) => isAllowed(one, origins)),
    allowed,
  );
  assert.deepEqual([isAllowed('https://any.test', ['https://*']), isAllowed('https://any.test', [])], [true, false]);
  assert.match(
    blockedText('frame', '', 'http://old.test'),
    /^A frame is not shown. Replace “http:..old.test” with .* https: to show it/,
  );
});
