import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FormView } from '../../src/main/resources/console/js/form/form.js';
import { isHidden, options, plain, problemOf, read, write } from '../../src/main/resources/console/js/form/schema.js';
import { instructions } from '../../src/main/resources/console/js/parts/modify.js';
import { readTable } from '../../src/main/resources/console/js/diagram/decision-table.js';
import { DOMParser } from '@xmldom/xmldom';

/** @param {object[]} components */
const schema = (...components) => JSON.stringify({ components });

test('should give back what the form shows, with defaults, and leave alone what it cannot change', () => {
  const form = new FormView(schema({ type: 'textfield', key: 'customer.name' }, { type: 'number', key: 'amount', defaultValue: 5 }, { type: 'textfield', key: 'id', disabled: true }), { customer: { name: 'Ada', since: 1843 }, id: 7, other: true });

  assert.deepEqual(form.values(), { customer: { name: 'Ada', since: 1843 }, amount: 5 });
});

test('should refuse what the form does not allow, and say where', () => {
  const form = new FormView(schema({ type: 'textfield', key: 'name', label: 'Name', validate: { required: true } }), {});
  form.onchange = () => {};

  assert.throws(() => form.values(), /Name: This is needed/);
  assert.equal(problemOf({ type: 'number', validate: { min: 1, max: 9 } }, 10), 'Expected 9 or less.');
  assert.equal(problemOf({ type: 'textfield', validate: { pattern: '^[A-Z]+$' } }, 'ab'), 'Expected text of the form ^[A-Z]+$');
  assert.equal(problemOf({ type: 'textfield' }, ''), '');
});

test('should hide fields by simple conditions, and leave hidden ones out', () => {
  const hidden = { type: 'textfield', key: 'reason', conditional: { hide: '=approved = true' }, validate: { required: true } };

  assert.equal(isHidden(hidden, { approved: true }), true);
  assert.equal(isHidden(hidden, {}), false);
  assert.deepEqual(new FormView(schema(hidden), { approved: true }).values(), {});
});

test('should take options from variables, of any form', () => {
  assert.deepEqual(options({ type: 'select', valuesKey: 'cities' }, { cities: ['Bern', { label: 'Basel', value: 4 }] }), [{ label: 'Bern', value: 'Bern' }, { label: 'Basel', value: 4 }]);
  assert.deepEqual(options({ type: 'select', valuesKey: 'cities' }, { cities: 'Bern' }), []);
});

test('should treat names such as __proto__ as names', () => {
  const data = {};
  write(data, '__proto__.polluted', 1);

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
