import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, until, useConsole } from '../support/console.js';
import { withoutForm } from '../support/forms.js';

const skep = useConsole({
  users: { ada: 'operate' },
  async prepare(broker) {
    await deploy(broker, { 'check.bpmn': withoutForm('check') });
    await broker.api('POST', 'users', { username: 'kim', name: 'Kim Lee', password: PASSWORD });
  },
});

async function start(businessId) {
  const { api } = skep.broker;
  await api('POST', 'process-instances', { processDefinitionId: 'check', businessId });
  const { userTaskKey } = await until(
    async () => (await api('POST', 'tasks/search', { filter: { businessId } })).items[0],
  );
  return { userTaskKey, assignee: async () => (await api('GET', `tasks/${userTaskKey}`)).assignee };
}

const press = (within, name) => within.getByRole('button', { name, exact: true }).click();

test('should offer users by their names, and warn before assigning selected tasks to an unknown one', async () => {
  const { assignee } = await start('A-1');
  const page = await skep.open('#/tasks?who=all&business=A-1', { user: 'admin' });
  const dialog = page.getByRole('dialog');
  await page.getByLabel('Select this page').check();
  await press(page, 'Assign');
  await dialog.getByRole('radio', { name: 'Kim Lee (kim)' }).waitFor();

  await dialog.getByLabel('User', { exact: true }).fill('Kim');
  await press(dialog, 'Assign');
  await dialog.getByText(/There is no user “Kim”.* Did you mean “kim”\?/).waitFor();
  await expectAccessible(page);
  assert.equal(await assignee(), null);
  await dialog.getByLabel('User', { exact: true }).fill('kim');
  await press(dialog, 'Assign');

  await until(async () => (await assignee()) === 'kim');
});

test('should warn a user who may not list users, and mark the task in the list and the overview', async () => {
  const { userTaskKey, assignee } = await start('B-1');
  const page = await skep.open(`#/tasks?who=all&task=${userTaskKey}`, { user: 'ada' });
  const dialog = page.getByRole('dialog');
  await press(page, 'Assign');

  await dialog.getByLabel('User', { exact: true }).fill('K&m+');
  await press(dialog, 'Assign');
  await dialog.getByText('There is no user “K&m+”').waitFor();
  assert.equal(await assignee(), null);
  await press(dialog, 'Assign anyway');

  await page.getByText('The assignee is not a known user').waitFor();
  await page.getByRole('link', { name: 'Overview' }).click();
  await page
    .getByRole('row', { name: /Unknown assignee.*1 open task/ })
    .getByRole('link', { name: 'K&m+' })
    .click();
  await page.getByRole('row', { name: /B-1/ }).getByText('Unknown assignee').waitFor();
});
