// The audit log: its page, and the entries of an instance and of a task.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole } from '../support/console.js';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
  <process id="order" isExecutable="true">
    <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="approve"/>
    <userTask id="approve" name="Approve"><extensionElements><zeebe:userTask/></extensionElements></userTask>
  </process>
</definitions>`;
const MARKUP = '<b>note</b>';

let instance;
const skep = useConsole({
  users: { lou: 'look' },
  async prepare(broker) {
    await deploy(broker, { 'order.bpmn': MODEL });
    instance = (await broker.api('POST', 'process-instances', { processDefinitionId: 'order' })).processInstanceKey;
    const task = (await broker.api('POST', 'user-tasks/search', {})).items[0].userTaskKey;
    await broker.api('PUT', `element-instances/${instance}/variables`, { variables: { [MARKUP]: 's3cret' } });
    await broker.api('POST', `user-tasks/${task}/assignment`, { assignee: 'lou' });
    await broker.api('POST', 'groups', { groupId: 'sales', name: 'Sales' });
    await broker.api('PUT', 'groups/sales/users/lou');
    const refused = await fetch(`${broker.url}v2/process-instances/${instance}/cancellation`, {
      method: 'POST',
      headers: { authorization: `Basic ${btoa(`lou:${PASSWORD}`)}` },
    });
    assert.equal(refused.status, 403);
    await until(
      async () => (await broker.api('POST', 'audit-logs/search', { filter: { result: 'FAIL' } })).items.length,
    );
  },
});

const shows = (page, actions) =>
  until(async () => String(await page.locator('tbody td:nth-child(3)').allTextContents()) === String(actions));

test('should list who did what, newest first, and filter and save it', async () => {
  const page = await skep.open('#/', { user: 'admin' });
  await page.getByRole('link', { name: 'Audit', exact: true }).click();
  await shows(page, [
    'Sign in',
    'Cancel instance',
    'Add to group',
    'Create group',
    'Assign task',
    'Create variable',
    'Start instance',
    'Deploy file',
  ]);
  await page.getByRole('cell', { name: MARKUP }).waitFor();
  assert.doesNotMatch(await page.locator('main').innerText(), /s3cret/);
  await expectAccessible(page);
  await screenshots(page, 'audit');

  await page.getByRole('link', { name: 'Failed' }).click();
  await shows(page, ['Cancel instance']);
  assert.match(await page.locator('tbody tr').innerText(), /lou[^]*Permission denied/);

  await page.getByRole('link', { name: 'All', exact: true }).click();
  await page.getByLabel('Actor', { exact: true }).fill('adm*');
  await page.getByLabel('Instance key').fill(instance);
  await page.getByRole('button', { name: 'Find' }).click();
  await page.getByLabel('Period').selectOption('Custom range');
  await page.getByLabel('From').fill('2020-01-01');
  await page.keyboard.press('Enter');
  await shows(page, ['Assign task', 'Create variable', 'Start instance']);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as CSV' }).click();
  const rows = (await readFile(await (await download).path(), 'utf8')).trim().split('\n');
  assert.equal(rows.length, 4);
  assert.match(rows[1], /admin,USER,ASSIGN,USER_TASK/);

  await page.getByLabel('Until').fill('2020-01-02');
  await page.keyboard.press('Enter');
  await page.getByText('No matching entries').waitFor();
  await page.getByLabel('Instance key').fill('x');
  await page.getByRole('button', { name: 'Find' }).click();
  await page.getByRole('alert').getByText('only digits').waitFor();
});

test('should show who only looks the entries of an instance and a task, and none of the directory', async () => {
  const page = await skep.open('#/audit', { user: 'lou' });
  await shows(page, ['Cancel instance', 'Assign task', 'Create variable', 'Start instance', 'Deploy file']);
  const entries = page.getByRole('list', { name: 'Audit log entries' }).locator('strong');

  await page.getByRole('link', { name: instance }).first().click();
  await page.getByRole('region', { name: 'Steps' }).getByRole('link', { name: 'Audit log' }).click();
  await entries.first().waitFor();
  assert.deepEqual(await entries.allTextContents(), [
    'Cancel instance',
    'Assign task',
    'Create variable',
    'Start instance',
  ]);
  await expectAccessible(page);
  await screenshots(page, 'audit-instance');

  await page.getByRole('link', { name: 'Open task' }).click();
  await page.locator('summary', { hasText: 'Audit log' }).click();
  await entries.first().waitFor();
  assert.deepEqual(await entries.allTextContents(), ['Assign task']);
  await screenshots(page, 'audit-task');
});
