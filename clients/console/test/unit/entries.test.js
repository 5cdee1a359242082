import assert from 'node:assert/strict';
import { test } from 'node:test';
import { entriesOf } from '../../src/search/entries.ts';
import { around, contains, excerpt } from '../../src/search/text.ts';

const STORED = new Set(['A', 'B', '7', 'Doe, Jane', 'order 1']);
const KEY = '2251799813685249';
const split = (text) => entriesOf(text, (one) => STORED.has(one));

test('should split a list at line breaks, tabs, commas or spaces', () => {
  for (const separator of ['\r\n', '\t', ',', ', ', ';', ' ', ',\n'])
    assert.deepEqual(split(['A', 'missing', 'B', 'A'].join(separator)), ['A', 'missing', 'B'], separator);
  assert.deepEqual(split(`A, B\n7 ${KEY}`), ['A', 'B', '7', KEY]);
  assert.deepEqual(split(`${KEY} 1${KEY}`), [KEY, `1${KEY}`]);
});

test('should keep a business ID that contains a separator', () => {
  assert.deepEqual(split('Doe, Jane'), ['Doe, Jane']);
  assert.deepEqual(split('Doe, Jane\norder 1'), ['Doe, Jane', 'order 1']);
  assert.deepEqual(split('order 1, A'), ['order 1', 'A']);
  assert.deepEqual(split('Ada Lovelace'), ['Ada Lovelace']);
  assert.deepEqual(split(','), [',']);
});

test('should not take a part of a missing entry for another business ID', () => {
  assert.deepEqual(split('order 1\norder 7'), ['order 1', 'order 7']);
  assert.deepEqual(split('order 1, order 7'), ['order 1', 'order 7']);
});

test('should ignore case as the server does', () => {
  assert.deepEqual(around('Frau MÜLLER, İZMIR', 'izmir'), ['Frau MÜLLER, ', 'İZMIR', '']);
  assert.ok(contains('ΟΔΥΣΣΕΥΣ', 'οδυσσευς'));
  assert.ok(!contains('STRASSE', 'straße'));
});

test('should shorten a text around its match', () => {
  assert.match(excerpt(`${'a'.repeat(500)}Ada${'b'.repeat(500)}`, 'ADA'), /^…a{24}Adab{200}…$/);
});
