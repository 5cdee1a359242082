// Over a real broker that wants to know who somebody is.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { hasJar, HOME, startBroker } from '../support/broker.js';

test('should ask who somebody is, and remember it in this tab only', { skip: hasJar ? false : 'there is no bootstrap/target/skep.jar' }, async () => {
  // given
  const folder = mkdtempSync(join(tmpdir(), 'skep-users-'));
  const users = join(folder, 'users');
  const made = spawnSync(join(HOME, 'bin/skep'), ['user', 'ada', '--roles', 'operate'], { input: 'secret-1\nsecret-1\n', encoding: 'utf8' });
  assert.equal(made.status, 0, made.stderr);
  writeFileSync(users, made.stdout);
  const [broker, { browser, context, page, problems }] = await Promise.all([startBroker(`--skep.access.users=${users}`), openBrowser()]);
  const signIn = page.getByRole('button', { name: 'Sign in' });
  try {
    await page.goto(`${broker.url}#/instances`);

    // when
    await page.getByLabel('User').fill('ada');
    await page.getByLabel('Password or token').fill('wrong');
    await signIn.click();
    await page.getByText('does not know this user').waitFor();
    await page.getByLabel('Password or token').fill('secret-1');
    await signIn.click();

    // then
    await page.getByText('Nothing is deployed yet').waitFor();
    await page.reload();
    await page.getByText('Nothing is deployed yet').waitFor();
    const other = await context.newPage();
    await other.goto(`${broker.url}#/instances`);
    await other.getByRole('heading', { name: 'Sign in' }).waitFor();
    assert.deepEqual(problems, []);
  } finally {
    await browser.close();
    await broker.stop();
    rmSync(folder, { recursive: true });
  }
});
