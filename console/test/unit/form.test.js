import assert from 'node:assert/strict';
import { test } from 'node:test';
import { localTime, zonedTime } from '../../src/main/resources/console/js/form/controls.js';
import { FormView } from '../../src/main/resources/console/js/form/form.js';
import { options, plain, problemOf, read, written } from '../../src/main/resources/console/js/form/schema.js';
import { instructions } from '../../src/main/resources/console/js/parts/modify.js';
import { readTable } from '../../src/main/resources/console/js/diagram/decision-table.js';
import { DOMParser } from '@xmldom/xmldom';

/** @param {object[]} components */
const schema = (...components) => JSON.stringify({ components });

test('should give back what the form shows, with defaults, and leave alone what it cannot change', async () => {
  const form = new FormView(schema({ type: 'textfield', key: 'customer.name' }, { type: 'number', key: 'amount', defaultValue: 5 }, { type: 'textfield', key: 'id', disabled: true }), { customer: { name: 'Ada', since: 1843 }, id: 7, other: true });

  assert.deepEqual(await form.values(), { customer: { name: 'Ada', since: 1843 }, amount: 5 });
});

test('should refuse what the form does not allow, and say where', async () => {
  const form = new FormView(schema({ type: 'textfield', key: 'name', label: 'Name', validate: { required: true } }), {});
  form.onchange = () => {};

  await assert.rejects(form.values(), /Name: This is needed/);
  assert.equal(problemOf({ type: 'number', validate: { min: 1, max: 9 } }, 10), 'Expected 9 or less.');
  assert.equal(problemOf({ type: 'textfield', validate: { pattern: '^[A-Z]+$' } }, 'ab'), 'Expected text of the form ^[A-Z]+$');
  assert.equal(problemOf({ type: 'textfield', validate: { validationType: 'email' } }, 'ada'), 'Expected an e-mail address.');
  assert.equal(problemOf({ type: 'textfield' }, ''), '');
});

test('should give the empty value of fields that nobody has touched', async () => {
  const form = new FormView(schema(...['checkbox', 'textfield', 'number', 'checklist', 'select'].map((type) => ({ type, key: type }))), {});

  assert.deepEqual(await form.values(), { checkbox: false, textfield: '', number: null, checklist: [], select: null });
});

test('should put values below the paths of their groups and lists', async () => {
  const lines = { type: 'dynamiclist', path: 'lines', defaultRepetitions: 2, components: [{ type: 'number', key: 'count', defaultValue: 1 }] };
  const order = schema({ type: 'group', path: 'order', components: [{ type: 'group', components: [{ type: 'checkbox', key: 'paid' }] }, lines] });

  assert.deepEqual(await new FormView(order, {}).values(), { order: { paid: false, lines: [{ count: 1 }, { count: 1 }] } });
  assert.deepEqual(await new FormView(order, { order: { id: 7, lines: [{ sku: 'a' }] } }).values(), { order: { id: 7, paid: false, lines: [{ sku: 'a', count: 1 }] } });
});

test('should leave hidden fields out, also those in hidden groups within groups', async () => {
  const reason = { type: 'textfield', key: 'reason', validate: { required: true } };
  const conditional = { hide: '=approved = true' };
  const form = schema({ ...reason, conditional }, { type: 'group', components: [{ type: 'group', conditional, components: [reason] }] });

  assert.deepEqual(await new FormView(form, { approved: true }).values(), {});
  await assert.rejects(new FormView(form, {}).values(), /This is needed/);
});

test('should take options of any form, and give no choice that is not offered', async () => {
  const city = schema({ type: 'select', key: 'city', valuesKey: 'cities' });

  assert.deepEqual(options(['Bern', { label: 'Basel', value: 4 }]), [{ label: 'Bern', value: 'Bern' }, { label: 'Basel', value: 4 }]);
  assert.deepEqual(options('Bern'), []);
  assert.deepEqual(await new FormView(city, { cities: ['Bern'], city: 'Bern' }).values(), { city: 'Bern' });
  assert.deepEqual(await new FormView(city, { cities: ['Bern'], city: 'Rome' }).values(), { city: null });
});

test('should give times in the zone that the form asks for', () => {
  process.env.TZ = 'Asia/Kolkata';
  const field = (/** @type {string} */ timeSerializingFormat) => ({ type: 'datetime', subtype: 'datetime', timeSerializingFormat });

  assert.deepEqual(['utc_offset', 'utc_normalized', 'no_timezone'].map((format) => zonedTime(field(format), '2026-03-01T12:00')), ['2026-03-01T12:00+05:30', '2026-03-01T06:30Z', '2026-03-01T12:00']);
  assert.equal(localTime(field('utc_offset'), '2026-03-01T06:30Z'), '2026-03-01T12:00');
});

test('should treat names such as __proto__ as names', () => {
  const data = written({}, '__proto__.polluted', 1);

  assert.equal(/** @type {any} */ ({}).polluted, undefined);
  assert.equal(read(data, '__proto__.polluted'), 1);
  assert.equal(read({}, 'constructor'), undefined);
});

test('should show markup as text', () => {
  assert.equal(plain('## Hello\n**you**<br><a href="x">there</a>'), 'Hello\nyou\nthere');
});

test('should move as many tokens as there are', () => {
  const active = /** @type {any[]} */ ([{ elementId: 'a', elementInstanceKey: '1', type: 'SERVICE_TASK' }, { elementId: 'a', elementInstanceKey: '2', type: 'SERVICE_TASK' }, { elementId: 'b', elementInstanceKey: '3', type: 'USER_TASK' }]);

  assert.deepEqual(instructions([{ from: 'a', to: 'c' }, { from: 'b', to: null }, { from: null, to: 'd' }], active), {
    activateInstructions: [{ elementId: 'c' }, { elementId: 'c' }, { elementId: 'd' }], terminateInstructions: [{ elementInstanceKey: '1' }, { elementInstanceKey: '2' }, { elementInstanceKey: '3' }],
  });
});

test('should move a multi-instance element as one token', () => {
  const active = /** @type {any[]} */ ([{ elementId: 'a', elementInstanceKey: '1', type: 'MULTI_INSTANCE_BODY' }, { elementId: 'a', elementInstanceKey: '2', type: 'SERVICE_TASK' }, { elementId: 'a', elementInstanceKey: '3', type: 'SERVICE_TASK' }]);
  const moved = { activateInstructions: [{ elementId: 'c' }], terminateInstructions: [{ elementInstanceKey: '1' }] };

  assert.deepEqual(instructions([{ from: 'a', to: 'c' }], active), moved);
  assert.deepEqual(instructions([{ from: 'a', to: 'c' }], active.slice(0, 1)), moved);
});

test('should read a decision table', () => {
  const xml = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/"><decision id="d" name="Discount"><decisionTable hitPolicy="FIRST"><input id="i" label="Amount"><inputExpression><text>amount</text></inputExpression></input>
    <output id="o" name="discount"/><rule id="r"><description>large</description><inputEntry><text>&gt; 100</text></inputEntry><outputEntry><text>10</text></outputEntry></rule></decisionTable></decision></definitions>`;

  assert.deepEqual(readTable(xml, 'd', DOMParser), { hitPolicy: 'FIRST', expression: '', inputs: [{ id: 'i', label: 'Amount' }], outputs: [{ id: 'o', label: 'discount' }], rules: [{ id: 'r', inputs: ['> 100'], outputs: ['10'], note: 'large' }] });
  assert.equal(readTable(xml, 'other', DOMParser), null);
});
