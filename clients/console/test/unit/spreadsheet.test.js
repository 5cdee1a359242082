import assert from 'node:assert/strict';
import { test } from 'node:test';
import { feelOf, parseRows, rulesOf } from '../../src/editor/dmn/spreadsheet.ts';
import { idFor, variableFor } from '../../src/editor/links/names.ts';
import { Notation } from '../../src/i18n/notation.ts';
import { SEED } from '../support/seed.js';

const [ENGLISH, GERMAN] = [new Notation(['en-US']), new Notation(['de-DE'])];
const input = (type, name = 'In') => ({ role: 'input', name, type });
const output = (type, name = 'Out') => ({ role: 'output', name, type });

function forAll(property) {
  let state = SEED;
  const below = (limit) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * limit);
  const draw = (most, alphabet) => Array.from({ length: below(most) }, () => alphabet[below(alphabet.length)]).join('');
  for (let run = 0; run < 3000; run++) property({ below, draw });
}

test('should read the cells that a spreadsheet has written', () => {
  forAll(({ below, draw }) => {
    const width = 2 + below(3);
    const cell = () => draw(6, ['a', 'ü', '1', ',', ' ', '"', '\t', '\n', '\\']);
    const rows = Array.from({ length: 1 + below(4) }, () => Array.from({ length: width }, cell));
    const written = (one) => (/["\t\n]/.test(one) ? `"${one.replaceAll('"', '""')}"` : one);
    const end = ['\n', '\r\n', '\r'][below(3)];
    const text = rows.map((row) => row.map(written).join('\t')).join(end) + (below(2) ? end : '');
    assert.deepEqual(parseRows(text), rows, `SEED=${SEED}: ${JSON.stringify(text)}`);
  });
});

test('should lose no letter of any text', () => {
  forAll(({ draw }) => {
    const text = draw(20, ['a', 'b', '"', '"', '\t', '\n', '\r']);
    const letters = (of) => of.replace(/[^ab]/g, '');
    assert.equal(letters(parseRows(text).flat().join('')), letters(text), `SEED=${SEED}: ${JSON.stringify(text)}`);
  });
});

test('should turn text into a string literal with the same characters', () => {
  forAll(({ draw }) => {
    const text = `X${draw(10, ['a', ' ', '"', '\\', '\n', '\t', ',', '(', ')', '§', '<'])}x`;
    assert.equal(JSON.parse(feelOf(text, output('string'), ENGLISH)), text, `SEED=${SEED}`);
  });
});

test('should keep the quotes that belong to a cell', () => {
  assert.deepEqual(parseRows('"gold"\t"a","b"\t""\t5" disk\r\n'), [['"gold"', '"a","b"', '""', '5" disk']]);
});

test('should quote text, and keep FEEL', () => {
  const feel = ['"gold"', '"a", "b"', 'not("a")', 'null', '-', '', 'starts with(?, "a")', '"Dear " + name', '< "m"'];
  for (const cell of feel) assert.equal(feelOf(cell, input('string'), ENGLISH), cell);
  for (const cell of ['gold', 'Gold (EU)', 'item(s)', 'a, b', '12', 'if needed', 'He said "no"', '<none>', 'Why?'])
    assert.equal(feelOf(cell, input('string'), ENGLISH), JSON.stringify(cell));
  assert.equal(feelOf('=customer.name', output('string'), ENGLISH), 'customer.name');
});

test('should read numbers, truth values and days as the user writes them', () => {
  for (const [cell, column, notation, expected] of [
    ['0,15', output('number'), GERMAN, '0.15'],
    ['0,15', output('number'), ENGLISH, '0.15'],
    ['1,5', input('number'), GERMAN, '1.5'],
    ['1, 5', input('number'), GERMAN, '1, 5'],
    ['1.000', input('number'), GERMAN, '1000'],
    ['1.000', input('number'), ENGLISH, '1.000'],
    ['1,000', input('number'), ENGLISH, '1000'],
    ['0.5', output('number'), GERMAN, '0.5'],
    ['>= 1.234,5', input('double'), GERMAN, '>= 1234.5'],
    ['[0,5..1,5[', input('number'), GERMAN, '[0.5..1.5['],
    ['7,3 %', output('number'), GERMAN, '0.073'],
    ['amount * 0.1', output('number'), GERMAN, 'amount * 0.1'],
    ['TRUE', input('boolean'), ENGLISH, 'true'],
    ['4.3.2027', input('date'), GERMAN, 'date("2027-03-04")'],
    ['< 5', input(undefined), ENGLISH, '< 5'],
    ['gold', input('Any'), ENGLISH, '"gold"'],
  ])
    assert.equal(feelOf(cell, column, notation), expected, cell);
});

test('should skip headers and empty rows, and say what does not fit', () => {
  const columns = [input('number', 'Amount'), output('string', 'Tier')];
  const rules = (text) => rulesOf(parseRows(text), columns, ENGLISH);
  assert.deepEqual(rules('amount\tTier\t\n1\ta\t\n\t\t\n2\tb\t\n'), [
    ['1', '"a"'],
    ['2', '"b"'],
  ]);
  assert.throws(() => rules('1\ta\n2\tb\tc'), /Row 2 has 3 columns, but only 2 fit from here on: Amount, Tier\./);
  assert.throws(() => rules('1,5\ta'), /Row 1, column Amount: 1,5 can be a number or a list\. Write 1\.5 or 1, 5\./);
  assert.throws(() => rules('€5\ta'), /Remove the currency sign/);
  assert.throws(() => rules('1\ta\n'.repeat(1001)), /at most 1000 rows/);
});

test('should make IDs and variables from names', () => {
  assert.equal(idFor('Prüfe Größe!'), 'prufe-grosse');
  assert.deepEqual(['Shipping cost', 'shipping-cost', 'shippingCost', 'Return', '検査'].map(variableFor), [
    ...Array(3).fill('shippingCost'),
    'returnValue',
    '',
  ]);
});
