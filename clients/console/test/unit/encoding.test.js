import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decode, encode } from '../../src/api/encoding.ts';

const xml = (encoding, name, end = '\n') =>
  `<?xml version="1.0" encoding="${encoding}"?>${end}<a name="${name}"/>${end}`;
const bytes = (text, encoding) => new Uint8Array(Buffer.from(text, encoding));
const bigEndian = (text) => new Uint8Array(Buffer.from(text, 'utf16le').swap16());

const FORMATS = {
  'UTF-8': (name) => bytes(xml('UTF-8', name)),
  'UTF-8 with a byte order mark and CRLF': (name) => bytes(`\uFEFF${xml('UTF-8', name, '\r\n')}`),
  'UTF-16LE': (name) => bytes(`\uFEFF${xml('UTF-16', name, '\r\n')}`, 'utf16le'),
  'UTF-16BE': (name) => bigEndian(`\uFEFF${xml('utf-16', name)}`),
  'UTF-16BE without a byte order mark': (name) => bigEndian(xml('UTF-16BE', name)),
  'ISO-8859-1': (name) => bytes(xml('ISO-8859-1', name.replace('€', '&#8364;')), 'latin1'),
  'ISO-8859-15': (name) => bytes(xml('ISO-8859-15', name.replace('€', '\xA4')), 'latin1'),
};

for (const [format, write] of Object.entries(FORMATS)) {
  test(`should show ${format} as UTF-8, and write it back in its own format`, () => {
    const opened = decode(write('Prüfen'));

    assert.equal(opened.text, xml('UTF-8', 'Prüfen'));
    assert.deepEqual(encode(xml('UTF-8', 'Größe €'), opened), write('Größe €'));
  });
}

test('should keep the bytes of an unchanged file, also with mixed line ends', () => {
  const original = bytes('<a>\r\n<b/>\n</a>\r\n');

  assert.equal(encode('<a>\n<b/>\n</a>\n', decode(original)), original);
});

test('should keep the ends of the unchanged lines in a file with mixed line ends', () => {
  const original = decode(bytes('<a>\r\n<b/>\n<b/>\r\n<c/>\r\n</a>'));

  assert.deepEqual(encode('<a>\n<b/>\n<b/>\n<d/>\n</a>', original), bytes('<a>\r\n<b/>\n<b/>\r\n<d/>\r\n</a>'));
});

test('should declare the encoding if the editor has dropped the declaration', () => {
  const written = encode('<a name="ü😀"/>\n', decode(bytes(xml('US-ASCII', 'a'))));

  assert.deepEqual(written, bytes(xml('US-ASCII', '&#252;&#128512;')));
});

test('should refuse bytes that are not valid in their encoding', () => {
  assert.throws(() => decode(bytes(xml('UTF-8', 'ü'), 'latin1')), /cannot be read as UTF-8/);
  assert.throws(() => decode(bytes(xml('klingon', 'a'))), /cannot be read as KLINGON/);
});
