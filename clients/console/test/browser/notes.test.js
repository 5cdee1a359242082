// Notes on instances, incidents and tasks, and the reason for a cancellation.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { oneTask } from '../support/instance-models.js';
import { bpmn, part } from '../support/models.js';

const MARKUP = '<b>Call</b> the bank\nbefore noon';
const REVIEW = bpmn(
  'review',
  'Review',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    part('task', 'Check invoice', 'userTask', 200, 100, '', '<zeebe:userTask/>'),
  ],
  [{ from: 'start', to: 'task' }],
);

const skep = useConsole({
  users: { ada: 'work', lou: 'look' },
  prepare: (broker) =>
    deploy(broker, { 'pay.bpmn': oneTask('pay', 'Charge card'), 'ship.bpmn': oneTask('ship'), 'review.bpmn': REVIEW }),
});

const api = (...call) => skep.broker.api(...call);
const start = async (id) => (await api('POST', 'process-instances', { processDefinitionId: id })).processInstanceKey;
const press = (within, name) => within.getByRole('button', { name, exact: true }).click();
const texts = async (processInstanceKey) =>
  (await api('POST', 'notes/search', { filter: { processInstanceKey } })).items.map((note) => note.text);

test('should keep the notes of an instance and its incident, and show why it was canceled', async () => {
  const key = await start('pay');
  await work(skep.broker, 'pay-job', 1, (job) =>
    api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The bank is not responding' }),
  );
  const page = await skep.open(`#/instance/${key}`, { user: 'admin' });
  const card = page.getByRole('region', { name: /^Notes/ });
  const dialog = page.getByRole('dialog').last();

  await press(page, 'Notes');
  await press(dialog, 'Add note');
  await press(dialog, 'Save note');
  await dialog.getByText('Enter a text for the note.').waitFor();
  await dialog.getByLabel('New note').fill(MARKUP);
  await page.keyboard.press('Control+Enter');
  await dialog.getByRole('listitem').getByText('<b>Call</b> the bank').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'notes-incident');
  await press(dialog, 'Close');
  await page.getByRole('button', { name: 'Notes (1)' }).waitFor();
  await card.getByText('Incident at “Charge card”').waitFor();

  await press(card, 'Add note');
  await card.getByLabel('New note').fill('Not worth saving');
  await press(card, 'Discard note');
  await press(dialog, 'Discard');
  await press(card, 'Add note');
  await card.getByLabel('New note').fill('Wrong instance');
  await press(card, 'Save note');
  const mistake = card.getByRole('listitem').filter({ hasText: 'Wrong instance' });
  await mistake.waitFor();
  await expectAccessible(page);
  await screenshots(page, 'notes-instance');
  await press(mistake, 'Delete note');
  await press(dialog, 'Delete note');
  await mistake.waitFor({ state: 'detached' });

  await press(page, 'Cancel instance');
  await dialog.getByLabel('Reason (optional)').fill('The customer ordered twice');
  await press(dialog, 'Cancel instance');
  await page.locator('.facts').getByText('The customer ordered twice').waitFor();
  await press(card, 'Add note');
  await card.getByLabel('New note').fill('Refunded');
  await press(card, 'Save note');
  await card.getByRole('listitem').getByText('Refunded').waitFor();
  assert.equal(await card.getByRole('listitem').count(), 2);
  assert.deepEqual(await texts(key), [MARKUP, 'The customer ordered twice', 'Refunded']);
  await expectAccessible(page);
  await screenshots(page, 'notes-canceled');
});

test('should show a clerk the notes of the task as they arrive, in German', async () => {
  const key = await start('review');
  const { userTaskKey } = (await api('POST', 'tasks/search', { filter: { processInstanceKey: key } })).items[0];
  await api('POST', `process-instances/${key}/notes`, { text: 'For operators' });
  const page = await skep.open(`#/tasks?who=all&task=${userTaskKey}`, { user: 'ada', locale: 'de-DE' });
  const section = page.locator('.notes-of-task');

  await section.getByText('Notizen', { exact: true }).click();
  await press(section, 'Notiz hinzufügen');
  await section.getByLabel('Neue Notiz').fill('Lieferant angerufen');
  await press(section, 'Notiz speichern');
  await section.getByText('Notizen (1)').waitFor();
  await api('POST', `tasks/${userTaskKey}/notes`, { text: 'Bitte heute erledigen' });

  await section.getByText('Bitte heute erledigen').waitFor();
  assert.equal(await section.getByRole('listitem').count(), 2);
  assert.equal(await section.getByRole('button', { name: 'Notiz löschen' }).count(), 1);
  await expectAccessible(page);
  await screenshots(page, 'notes-task');

  const reader = await skep.open(`#/instance/${key}`, { user: 'lou' });
  await reader.getByText('Lieferant angerufen').waitFor();
  assert.equal(await reader.getByRole('button', { name: 'Add note' }).getAttribute('aria-disabled'), 'true');
  assert.equal(await reader.getByRole('button', { name: 'Delete note' }).count(), 0);
});

test('should give the reason of a batch operation to each instance', async () => {
  const keys = [await start('ship'), await start('ship')];
  const page = await skep.open('#/instances?process=ship', { user: 'admin' });
  const dialog = page.getByRole('dialog');
  await until(async () => (await page.locator('tbody').getByRole('checkbox').count()) === 2);

  await page.locator('thead').getByRole('checkbox').check();
  await press(page, 'Cancel');
  await dialog.getByLabel('Reason (optional)').fill('Test data');
  await screenshots(page, 'notes-batch');
  await press(dialog, 'Cancel 2 instances');

  for (const key of keys) await until(async () => String(await texts(key)) === 'Test data');
});
