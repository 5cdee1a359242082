import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const SOURCES = new URL('../../src/', import.meta.url);
/** The generated API types, and the messages that must equal those of the command line. */
const EXEMPT = ['api/types.d.ts', 'search/grammar.ts'];

test('should word its own messages as advice, and not as "Expected X, but Y"', () => {
  const files = readdirSync(SOURCES, { recursive: true }).filter((name) => /\.tsx?$/.test(name));

  const found = files
    .filter((name) => !EXEMPT.includes(name))
    .flatMap((name) => readFileSync(new URL(name, SOURCES), 'utf8').match(/(['"`>]|\. |^ +)Expected [^=:].*/gm) ?? []);

  assert.ok(files.length > 100);
  assert.deepEqual(found, []);
});
