import assert from 'node:assert/strict';
import { test } from 'node:test';
import { capped, matchIn, matching, MOST } from '../../src/app/search/results.ts';

const named = (title, kind = 'Process') => ({ kind, title, href: '#/' });
const titles = (results) => results.map(({ title }) => title);

test('should rank equal names before prefixes, and those before other matches', () => {
  const all = ['Reorder stock', 'Order intake', 'Payment', 'order'].map((title) => named(title));

  assert.deepEqual(titles(matching(all, 'ORDER')), ['order', 'Order intake', 'Reorder stock']);
  assert.deepEqual(titles(matching(all, 'stock  reo')), ['Reorder stock']);
});

test('should show where a variable contains the text', () => {
  const match = (value, text) => matchIn({ name: 'order', value }, text);

  assert.equal(match('{"id":7,"to":[{"name":"Bob"},{"name":"Ada King"}]}', 'ada'), 'order.to[2].name: Ada King');
  assert.equal(match('"say \\"hi\\""', '"HI"'), 'order: say "hi"');
  assert.equal(match('{"ada":true}', 'ada'), 'order: {"ada":true}');
  assert.equal(match('{"name":"Ada Ki', 'ada'), 'order: {"name":"Ada Ki');
});

test('should leave room for other kinds of results', () => {
  const all = [...Array.from({ length: 50 }, () => named('a')), named('b', 'Job type')];

  assert.deepEqual(titles(capped(all)), [...Array(MOST).fill('a'), 'b']);
});

test('should match words in any order and without accents', () => {
  assert.equal(matching([{ kind: 'Process', title: 'Bestellung prüfen', href: '' }], 'prufen bestell').length, 1);
  const variable = { name: 'customer', value: '{"city":"Bern","name":"Ada Müller"}' };
  assert.equal(matchIn(variable, 'muller ada'), 'customer.name: Ada Müller');
});
