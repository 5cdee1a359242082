import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isHiddenValue, isMasked } from '../../src/app/masks.ts';
import { Masking } from '../../src/form/masking.ts';
import { referencesTo, replaceUnknown, usesVariable } from '../../src/form/references.ts';
import { SEED } from '../support/seed.js';

const masks = (...variables) => ({ variables, mask: '[masked]' });

test('should match names as the server does', () => {
  const names = ['email', 'Email', 'payerIban', 'a.b', 'axb', 'n1', 'n12', 'x*', 'xy'];
  const masked = names.filter((name) => isMasked(masks('email', '*Iban', 'a.b', 'n?', 'x\\*'), name));
  assert.deepEqual(masked, ['email', 'payerIban', 'a.b', 'n1', 'x*']);
});

test('should take a variable with the mask as its value for a masked copy', () => {
  assert.ok(isHiddenValue(masks('iban'), 'account', '[masked]'));
  assert.ok(!isHiddenValue(masks('iban'), 'account', 'DE02'));
  assert.ok(!isHiddenValue(masks(), 'account', '[masked]'));
});

test('should tell a variable from members, texts and longer names', () => {
  const reads = (expression, lists = 0) => referencesTo('pay', expression, { lists }).some((one) => !one.isOfRow);
  for (const one of ['=pay', '=1+pay.net', '=this.pay', '=x in [1..pay]', '=sum(pay)']) assert.ok(reads(one), one);
  for (const one of ['=payment', '=a.pay', '="pay"', '={pay: 1}', '=répay']) assert.ok(!reads(one), one);
  assert.deepEqual(
    ['=pay', '=parent.pay', '=this.pay'].map((one) => reads(one, 1)),
    [true, true, false],
  );
});

test('should find a variable that is read by its name as a text', () => {
  const found = (expression) => referencesTo('pay', expression, { lists: 0 });
  assert.deepEqual(found('=get value(this, "pay").net'), [{ members: ['net'], isOfRow: false }]);
  assert.deepEqual(found('=get value(order, "pay")'), []);
});

test('should replace unknown values and blocks of any template, and nothing else', () => {
  let state = SEED;
  const draw = (bound) => (state = (state * 48271) % (2 ** 31 - 1)) % bound;
  /** A template, and what it has to become. */
  function drawn(depth) {
    const parts = Array.from({ length: draw(4) }, () => {
      const name = ['secret', 'open'][draw(2)];
      const block = ['if', 'loop', null, null][draw(depth ? 4 : 2) + (depth ? 0 : 2)];
      const inner = block ? drawn(depth - 1) : ['', ''];
      const [given, kept] = inner.map((text) => (block ? `{{#${block} ${name}}}${text}{{/${block}}}` : `{{${name}}}`));
      return [`a ${given}\n`, `a ${name === 'secret' ? '{{"?"}}' : kept}\n`];
    });
    return [0, 1].map((side) => parts.map((part) => part[side]).join(''));
  }
  for (let round = 0; round < 500; round++) {
    const [template, expected] = drawn(3);
    const result = replaceUnknown(template, '?', (expression) => expression.includes('secret'));
    assert.equal(result, expected, `Repeat with SEED=${SEED}`);
  }
});

test('should find the variables that a form uses', () => {
  const components = [
    { type: 'group', path: 'order', components: [{ key: 'note', label: 'For {{buyer}}' }] },
    { type: 'table', dataSource: '=rows', label: 'other' },
    { type: 'select', key: 'a.b', valuesKey: 'options', validate: { min: '=least' } },
  ];
  const names = ['order', 'note', 'buyer', 'rows', 'other', 'a', 'b', 'options', 'least'];
  assert.deepEqual(
    names.filter((name) => usesVariable({ components }, name)),
    ['order', 'buyer', 'rows', 'a', 'options', 'least'],
  );
});

test('should apply a draft safely after the permissions have changed', () => {
  const schema = { components: ['customer.name', 'customer.city'].map((key) => ({ id: key, key })) };
  const customer = { name: 'Ada', city: 'London' };
  const masked = new Masking(schema, { customer: '[masked]' }, masks('customer'));
  masked.data = () => ({ customer: { name: 'Bea', city: '' } });
  for (const { id } of schema.components) masked.setOpen(id, true);

  const revealed = new Masking(schema, { customer }, masks());

  assert.deepEqual(revealed.restore(masked.draftOf(masked.data()), { customer }), {
    customer: { name: 'Bea', city: 'London' },
  });
  assert.deepEqual(masked.restore({ customer: { name: '', city: '' }, note: 1 }, {}), { note: 1 });
});
