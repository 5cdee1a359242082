import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cell, csv } from '../../src/ui/csv.ts';

test('should keep text from being run as a formula', () => {
  for (const formula of [
    '=1+1',
    '+cmd',
    '-cmd',
    '@SUM(A1)',
    '\t=1',
    ' =HYPERLINK("http://a.example")',
    '＝1',
    '|calc',
    '%0A=1',
  ])
    assert.match(cell(formula), /^"?'/, formula);
});

test('should keep numbers as numbers', () => {
  assert.deepEqual([cell(-5), cell('-5.25'), cell(0), cell(null), cell(undefined)], ['-5', '-5.25', '0', '', '']);
});

test('should quote what would break a line', () => {
  assert.equal(
    csv(
      [
        ['Name', (one) => one.name],
        ['n', (one) => one.n],
      ],
      [{ name: 'a "b", c\nd', n: 1 }],
    ),
    'Name,n\r\n"a ""b"", c\nd",1\r\n',
  );
});

test('should give back any text that no spreadsheet would run', () => {
  for (let seed = 1; seed <= 500; seed++) {
    const text = `x${Array.from({ length: seed % 17 }, (_, at) => '",;\n\r\t\'aä= '[(seed * 7 + at * at * 13) % 11]).join('')}`;
    const written = cell(text);

    assert.equal(written.startsWith('"') ? written.slice(1, -1).replaceAll('""', '"') : written, text, `seed ${seed}`);
  }
});
