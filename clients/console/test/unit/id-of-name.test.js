import assert from 'node:assert/strict';
import { test } from 'node:test';
import { idOfName } from '../../src/editor/bpmn/id-of-name.ts';

test('should make an ID of the Latin words of a name', () => {
  for (const [name, id] of [
    [' Log\norder ', 'log-order'],
    ['Größe prüfen?', 'grosse-prufen'],
    ['Łódź’s ＶＩＰ', 'lodzs-vip'],
    ['2nd review', '_2nd-review'],
    ['检查 VIP', 'vip'],
    ['Send the confirmation to the customer and the shop', 'send-the-confirmation-to-the-customer'],
    ['a'.repeat(99), 'a'.repeat(40)],
    ['Проверить 2', null],
    ['> 100', null],
    ['', null],
  ])
    assert.equal(
      idOfName(name, () => false),
      id,
    );
});

test('should give any text a valid and free ID, or none', () => {
  let seed = 1;
  const random = (below) => (seed = (seed * 48271) % 2147483647) % below;
  const taken = new Set();
  for (let i = 0; i < 5000; i++) {
    const codes = Array.from({ length: random(60) }, () => random([0x80, 0x250, 0x20000][random(3)]));
    const id = idOfName(String.fromCodePoint(...codes), (one) => taken.has(one));
    if (id === null) continue;
    assert.match(id, /^[a-z_][a-z0-9-]{0,45}$/);
    assert.ok(!taken.has(id), id);
    taken.add(id);
  }
  assert.ok(taken.size > 4000);
});
