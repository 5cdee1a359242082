import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as needs from '../../src/app/needs.ts';
import { RESOURCES } from '../../src/pages/access/resources.ts';

const SOURCE = new URL('../../../../domain/src/main/java/io/skep/domain/access/ResourceType.java', import.meta.url);

test('should offer the resource types and permissions that the server has', () => {
  const constants = [...readFileSync(SOURCE, 'utf8').matchAll(/^ {2}([A-Z_]+)\(\s*\d+,([^)]*)\)/gm)];

  assert.deepEqual(
    Object.entries(RESOURCES).map(([type, { permissions }]) => [type, permissions]),
    constants.map(([, type, permissions]) => [type, permissions.match(/\w+/g)]),
  );
});

test('should require only permissions that can be granted', () => {
  const all = Object.values(needs)
    .flat()
    .filter((one) => typeof one === 'object');

  assert.ok(all.length > 0);
  for (const { type, permissions } of all)
    for (const one of permissions) assert.ok(RESOURCES[type].permissions.includes(one), `${one} on ${type}`);
});
