import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cell, csv, valueCell } from '../../src/ui/csv.ts';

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

test('should keep a spreadsheet that expects the other separator from finding a formula', () => {
  assert.equal(cell('a;=SUM(1)'), `"a;'=SUM(1)"`);
  assert.equal(cell('a,=SUM(1)', { isUtc: true }), `"a,'=SUM(1)"`);
  assert.equal(cell('a;-1'), '"a;-1"');
});

test('should keep numbers as numbers', () => {
  assert.deepEqual([cell(-5), cell('-5.25'), cell(0), cell(null), cell(undefined)], ['-5', '-5.25', '0', '', '']);
});

test('should write numbers and times for a German spreadsheet', () => {
  process.env.TZ = 'Europe/Berlin';
  const values = [-5, 1297.5, true, '2026-03-31T22:30:00.000Z', 'a.b', 'a;b'];
  const columns = values.map((value, at) => [`c${at}`, () => value]);

  assert.equal(csv(columns, [{}], { isUtc: false }).split('\r\n')[1], '-5;1297,5;WAHR;01.04.2026 00:30:00;a.b;"a;b"');
  assert.equal(cell(values[3], { isUtc: true }), '31.03.2026 22:30:00');
});

test('should keep a German spreadsheet from running or converting a text', () => {
  for (const text of ['=1+1', '-5', '01067', '1.5', '1E5', '2251799813685249', '2026-03-01', 'wahr'])
    assert.equal(cell(text, { isUtc: true }), `"'${text}"`);
  assert.equal(cell(valueCell('2026-03-31T22:30:00.000Z'), { isUtc: true }), '2026-03-31T22:30:00.000Z');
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
