// What the console offers while nothing is deployed. The tests run in order: the third deploys the example.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expectAccessible, screenshots, useConsole } from '../support/console.js';

const skep = useConsole({ users: { ada: 'operate', lou: 'look' } });
const example = (page) => page.getByRole('button', { name: 'Deploy and start the example' });

test('should explain to a user who may only look why the example is unavailable', async () => {
  const page = await skep.open('#/', { user: 'lou' });

  assert.equal(await example(page).getAttribute('aria-disabled'), 'true');
  assert.match(await example(page).getAttribute('title'), /operate/);
  assert.equal(await page.getByRole('link', { name: 'Deploy your files' }).count(), 0);
});

test('should open the editor with a new process', async () => {
  const page = await skep.open('#/', { user: 'ada' });
  await example(page).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'first-steps');

  await page.getByRole('link', { name: 'Draw a process' }).click();

  await page.getByRole('dialog').getByLabel('Name').fill('Order');
  await page.getByRole('dialog').getByRole('button', { name: 'Create' }).click();
  await page.locator('.djs-palette').waitFor();
});

test('should deploy the example with its form, start it and show the instance', async () => {
  const page = await skep.open('#/', { user: 'ada' });

  await example(page).click();

  await page.waitForURL(/#\/instance\/\d+/);
  const [task] = (await skep.broker.api('POST', 'user-tasks/search', {})).items;
  assert.ok(page.url().endsWith(task.processInstanceKey));
  await page.goto(`${skep.broker.url}#/tasks?who=all&task=${task.userTaskKey}`);
  await page.getByText('Ada asks for 250 EUR.').waitFor();
});

test('should not offer the example once a process is deployed', async () => {
  const page = await skep.open('#/', { user: 'ada' });

  await page.getByRole('region', { name: 'Processes' }).getByRole('link', { name: 'Expense' }).waitFor();

  assert.equal(await example(page).count(), 0);
});
