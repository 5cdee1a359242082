import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole } from '../support/console.js';
import { form } from '../support/forms.js';

const DAY_MS = 86_400_000;

const process = (id, summary) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="${id}-file" targetNamespace="test">
  <process id="${id}" name="Invoice" isExecutable="true">
    <startEvent id="start"/>
    <sequenceFlow id="flow" sourceRef="start" targetRef="check"/>
    <userTask id="check" name="Check invoice"><extensionElements>
      <zeebe:userTask/>
      <zeebe:assignmentDefinition candidateGroups="accounting" assignee="=clerk"/>
      <zeebe:properties><zeebe:property name="skep.summary" value='${summary}'/></zeebe:properties>
    </extensionElements></userTask>
  </process>
</definitions>`;

const APPROVAL = `<sequenceFlow id="checked" sourceRef="check" targetRef="approve"/>
  <userTask id="approve" name="Approve invoice"><extensionElements>
    <zeebe:userTask/><zeebe:assignmentDefinition assignee="jw"/>
  </extensionElements></userTask>`;

const PAYMENT = form('payment', [
  { type: 'text', text: 'An {{supplier}}: {{amount}} EUR' },
  { type: 'number', key: 'amount', label: 'Betrag für {{supplier}} (100 %)' },
  { type: 'select', key: 'account', label: 'Konto', values: [{ label: 'Reisen', value: 'travel' }] },
  { type: 'select', key: 'center', label: 'Kostenstelle', searchable: true, values: [{ label: 'IT', value: 'it' }] },
  { type: 'filepicker', key: 'receipt', label: 'Beleg' },
]);

const skep = useConsole({
  users: {},
  settings: ['--skep.personalData.variables=iban', '--zeebe.clock.controlled=true'],
  async prepare(broker) {
    const invoice = '=supplier + ", " + string(amount) + " EUR"';
    await deploy(broker, {
      'invoice.bpmn': process('invoice', invoice),
      'later.bpmn': process('later', invoice),
      'refund.bpmn': process('refund', '=iban'),
      'payment.form': PAYMENT,
      'payment.bpmn': process('payment', invoice).replace(
        '<zeebe:userTask/>',
        '$&<zeebe:formDefinition formId="payment"/>',
      ),
      'twice.bpmn': process('twice', invoice).replace('</process>', `${APPROVAL}</process>`),
    });
    await broker.api('POST', 'groups', { groupId: 'accounting', name: 'Accounting' });
    for (const [username, name] of [
      ['kim', 'Kim Lee'],
      ['jw', 'Jördis Weiß'],
    ]) {
      await broker.api('POST', 'users', { username, name, password: PASSWORD });
      await broker.api('PUT', `roles/task-worker/users/${username}`);
      await broker.api('PUT', `groups/accounting/users/${username}`);
    }
    const component = { resourceType: 'COMPONENT', resourceId: 'tasklist', permissionTypes: ['ACCESS'] };
    await broker.api('POST', 'authorizations', { ownerType: 'GROUP', ownerId: 'accounting', ...component });
  },
});

async function start(processDefinitionId, variables) {
  const { api } = skep.broker;
  const { processInstanceKey } = await api('POST', 'process-instances', { processDefinitionId, variables });
  return (await api('POST', 'tasks/search', { filter: { processInstanceKey } })).items[0].userTaskKey;
}

const press = (within, name) => within.getByRole('button', { name, exact: true }).click();
const row = (page, name) => page.getByRole('row', { name });

async function find(page, text) {
  await page.getByRole('searchbox', { name: 'Text, key or variable' }).fill(text);
  await press(page, 'Find');
}

test('should show a clerk what tasks are about and who has them, and find them by their summaries', async () => {
  await start('invoice', { supplier: 'Acme', amount: 1250 });
  await start('invoice', { supplier: 'Globex', amount: 90, clerk: 'jw' });
  await start('invoice', { supplier: 'Initech '.repeat(40), amount: 7 });
  const failed = await start('invoice', { amount: 5 });
  await start('refund', { iban: 'DE02-ACME' });
  const page = await skep.open('#/tasks?who=all', { user: 'kim' });

  await row(page, /Globex, 90 EUR.*Jördis Weiß/).waitFor();
  await row(page, /Summary is masked/).waitFor();
  await row(page, /Summary is not available/).waitFor();
  await page.getByRole('banner').getByText('Kim Lee').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'inbox-list');

  await find(page, 'acme');
  await until(async () => (await row(page, /Check invoice/).count()) === 1);
  await row(page, /Acme, 1250 EUR/).waitFor();
  await find(page, 'umbrella');
  await page.getByText('No task matches').waitFor();

  await page.evaluate((key) => (location.hash = `#/tasks?task=${key}`), failed);
  await page.getByText(/The expression gave null: .*supplier/).waitFor();
});

test('should let an operator choose and filter users by name', async () => {
  const key = await start('invoice', { supplier: 'Hooli', amount: 3 });
  const page = await skep.open(`#/tasks?who=all&task=${key}`, { user: 'admin' });
  const dialog = page.getByRole('dialog');
  await press(page, 'Assign');
  await dialog.getByRole('radio', { name: 'Kim Lee (kim)' }).waitFor();
  await screenshots(page, 'inbox-assign');

  await dialog.getByLabel('User', { exact: true }).fill('JÖR');
  await dialog.getByRole('radio', { name: 'Jördis Weiß (jw)' }).check();
  assert.equal(await dialog.getByRole('radio').count(), 1);
  await expectAccessible(page);
  await press(dialog, 'Assign');

  await page.getByRole('button', { name: 'Unassign Jördis Weiß' }).waitFor();
  assert.equal((await skep.broker.api('GET', `tasks/${key}`)).assignee, 'jw');

  await press(page, 'Filters and columns');
  await page.getByLabel('Assignee', { exact: true }).fill('Jördis Weiß');
  await press(page, 'Apply');
  await page.getByRole('link', { name: 'Remove Assignee Jördis Weiß' }).waitFor();
  assert.match(page.url(), /assignee=jw/);
});

test('should hide a task only from the clerk who postpones it, until they take that back or its date comes', async () => {
  const key = await start('later', { supplier: 'Stark', amount: 800 });
  const page = await skep.open(`#/tasks?process=later&task=${key}`, { user: 'kim' });
  const dialog = page.getByRole('dialog');
  const item = page.locator('.task-list').getByText('Stark, 800 EUR');
  const view = (name) => page.getByRole('link', { name, exact: true });
  async function postpone() {
    await press(page, 'Postpone');
    await press(dialog, 'Postpone');
    await item.waitFor({ state: 'detached' });
    await view('Postponed (1)').waitFor();
  }

  await press(page, 'Postpone');
  await dialog.getByLabel('Until').fill('2020-01-01T08:00');
  await press(dialog, 'Postpone');
  await dialog.getByText('Choose a time in the future.').waitFor();
  await screenshots(page, 'inbox-postpone');
  await press(dialog, 'Cancel');

  await postpone();
  assert.equal((await skep.broker.api('GET', `tasks/${key}`)).assignee, null);
  const colleague = await skep.open('#/tasks?process=later', { user: 'jw' });
  await row(colleague, /Stark/).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'inbox-postponed-task');
  await press(page, 'End postponement');
  await item.waitFor();

  await postpone();
  await view('Postponed (1)').click();
  await row(page, /Postponed until.*Stark/).waitFor();
  await screenshots(page, 'inbox-postponed');
  await view('For me').click();
  await row(page, /Stark/).waitFor({ state: 'detached' });
  await find(page, 'stark');
  await row(page, /Postponed until.*Stark/).waitFor();
  await page.getByRole('link', { name: 'Remove Text stark' }).click();
  await row(page, /Stark/).waitFor({ state: 'detached' });

  await skep.broker.api('POST', 'clock/advance', { duration: 2 * DAY_MS });
  await row(page, /Stark/).waitFor();
  await view('Postponed').waitFor();
});

async function writeNote(page, text) {
  await page.locator('.notes-of-task summary').click();
  await press(page, 'Add note');
  await page.getByLabel('New note').fill(text);
}

test('should keep an unsaved note, and offer to save it before the task is completed', async () => {
  const key = await start('invoice', { supplier: 'Wayne', amount: 12 });
  const page = await skep.open(`#/tasks?task=${key}`, { user: 'kim' });
  const dialog = page.getByRole('dialog');
  await writeNote(page, 'Do not pay');

  await page.reload();
  await press(page, 'Discard note');
  await press(dialog, 'Keep');
  await press(page, 'Complete task');
  await dialog.getByText('Do not pay').waitFor();
  await screenshots(page, 'inbox-unsaved-note');
  await press(dialog, 'Save note and complete');

  await until(async () => (await skep.broker.api('GET', `tasks/${key}`)).state === 'COMPLETED');
  const { items } = await skep.broker.api('POST', `tasks/${key}/notes/search`, {});
  assert.deepEqual(
    items.map((note) => note.text),
    ['Do not pay'],
  );
});

test('should still show the input in a task that a colleague has completed', async () => {
  const key = await start('invoice', { supplier: 'Oscorp', amount: 12 });
  const page = await skep.open(`#/tasks?task=${key}`, { user: 'kim' });
  const kept = page.locator('.task-unsubmitted');
  await page.getByLabel('amount').fill('4711');
  await writeNote(page, 'Call them first');

  await skep.broker.api('POST', `tasks/${key}/completion`, {});

  await kept.getByText('Call them first').waitFor();
  await page.reload();
  await kept.getByText('4711').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'inbox-unsubmitted');
  await press(kept, 'Discard draft');
  await press(page.getByRole('dialog'), 'Discard');
  await kept.waitFor({ state: 'detached' });
});

test('should ask before it closes a start dialog with input', async () => {
  const page = await skep.open('#/tasks', { user: 'admin' });
  const question = page.getByRole('dialog', { name: 'Discard your input?' });
  await press(page, 'Start a process');
  await page.getByRole('button', { name: 'Start Invoice' }).first().click();
  await page.getByRole('dialog').getByLabel('Business ID').fill('R-17');

  await page.keyboard.press('Escape');
  await press(question, 'Keep');
  assert.equal(await page.getByRole('dialog').getByLabel('Business ID').inputValue(), 'R-17');
  await press(page, 'Cancel');
  await press(question, 'Discard');

  await until(async () => !(await page.getByRole('dialog').count()));
});

test('should show an approver the notes of the earlier task above the form, but not those of operators', async () => {
  const { api } = skep.broker;
  const key = await start('twice', { supplier: 'Tyrell', amount: 9000 });
  const { processInstanceKey } = await api('GET', `tasks/${key}`);
  await api('POST', `process-instances/${processInstanceKey}/notes`, { text: 'For operators' });
  await api('POST', `tasks/${key}/notes`, { text: 'Do not pay' });
  await api('POST', `tasks/${key}/completion`, {});
  const page = await skep.open('#/tasks?process=twice', { user: 'jw' });

  await page.getByRole('link', { name: 'Approve invoice' }).click();

  const note = page.locator('.notes li');
  await note.getByText('From another task').waitFor();
  assert.deepEqual(await note.locator('p').allTextContents(), ['Do not pay']);
  const complete = await page.getByRole('button', { name: 'Complete task' }).boundingBox();
  assert.ok((await note.boundingBox()).y < complete.y);
  await screenshots(page, 'inbox-earlier-note');
});

test('should let a clerk change their own password, and stay signed in', async () => {
  await skep.broker.api('POST', 'users', { username: 'pat', password: PASSWORD });
  await skep.broker.api('PUT', 'roles/task-worker/users/pat');
  const page = await skep.open('#/tasks', { user: 'pat' });
  const dialog = page.getByRole('dialog');
  async function change(current, repeated) {
    await dialog.getByLabel('Current password').fill(current);
    await dialog.getByLabel('New password', { exact: true }).fill('a new one');
    await dialog.getByLabel('Repeat the new password').fill(repeated);
    await press(dialog, 'Change password');
  }
  await page.getByText('Nothing to do').waitFor();
  await press(page, 'Settings');
  await press(dialog, 'Change password');

  await change(PASSWORD, 'a new on');
  await dialog.getByText('The two new passwords differ.').waitFor();
  await change('a guess', 'a new one');
  await dialog.getByText('The current password is incorrect.').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'inbox-password');
  await change(PASSWORD, 'a new one');

  await page.getByText('Password changed').waitFor();
  await page.reload();
  await page.getByText('Nothing to do').waitFor();
  const headers = { authorization: `Basic ${btoa('pat:a new one')}` };
  assert.equal((await fetch(`${skep.broker.url}v2/authentication/me`, { headers })).status, 200);
});

test('should count new tasks in the title and announce them, until the clerk looks at the inbox', async () => {
  const page = await skep.open(null, { user: 'kim' });
  // A headless browser always has the focus, and shows no notifications.
  await page.addInitScript(() => {
    Object.assign(window, { alerts: [], isAway: false });
    document.hasFocus = () => !window.isAway;
    window.Notification = class {
      static permission = 'granted';
      static requestPermission = async () => 'granted';
      constructor(title, { body }) {
        window.alerts.push(Object.assign(this, { text: `${title}: ${body}`, close() {} }));
      }
    };
  });
  await page.goto(`${skep.broker.url}#/tasks`);
  await page.getByRole('link', { name: 'For me' }).waitFor();
  await press(page, 'Settings');
  await page.getByLabel('Notify me of new tasks').check();
  await screenshots(page, 'inbox-settings');
  await press(page, 'Close');
  await page.evaluate(() => {
    window.isAway = true;
    Object.defineProperty(document, 'hidden', { value: true, configurable: true });
  });

  await start('invoice', { supplier: 'Cyberdyne', amount: 2, clerk: 'jw' });
  const key = await start('invoice', { supplier: 'Soylent', amount: 1 });
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

  await until(async () => (await page.title()) === '(1) Tasks · Skep');
  assert.deepEqual(await page.evaluate(() => window.alerts.map((one) => one.text)), [
    'New task: Check invoice: Soylent, 1 EUR',
  ]);
  await page.evaluate(() => {
    window.isAway = false;
    window.alerts[0].onclick();
  });
  await until(async () => (await page.title()) === 'Tasks · Skep');
  assert.match(page.url(), new RegExp(`task=${key}`));
});

test('should not let a name reverse the amount after it', async () => {
  const key = await start('payment', { supplier: 'Acme\u202e', amount: 1297.5 });
  const page = await skep.open(`#/tasks?who=all&columns=supplier&task=${key}`, { user: 'kim' });

  await page.locator('.form-prose').getByText('An Acme').waitFor();

  const text = await page.locator('main').textContent();
  assert.match(text, /Acme, 1297.5 EUR.*An Acme: 1297.5 EUR.*Betrag für Acme \(100/s);
  assert.doesNotMatch(text, /\u202e/);
});

test('should explain a lost race and a wrong filter in German, and translate all of a form', async () => {
  const key = await start('payment', { supplier: 'Müller', amount: 1290.5 });
  const page = await skep.open(`#/tasks?task=${key}`, { user: 'kim', locale: 'de-DE' });
  await page.getByRole('button', { name: 'Durchsuchen' }).or(page.getByText('Durchsuchen')).first().waitFor();
  await page.getByText('Auswählen', { exact: true }).waitFor();
  await page.locator('.form-view').getByPlaceholder('Suchen').waitFor();

  await page.route('**/assignment', async (route) => {
    await skep.broker.api('POST', `user-tasks/${key}/assignment`, { assignee: 'jw' });
    await route.fallback();
  });
  await press(page, 'Übernehmen');
  await page.getByText('Die Aufgabe wurde inzwischen Jördis Weiß zugewiesen.').waitFor();

  await page.getByRole('searchbox').fill('total>1290,5');
  await press(page, 'Suchen');
  await page.getByText(/„total>1290,5“ ist nicht verständlich.*Punkt statt Komma/).waitFor();
});

test('should show a German clerk on a phone the first task and its form without scrolling', async () => {
  await start('payment', { supplier: 'Bäckerei Krüger', amount: 84.2 });
  const page = await skep.open('#/tasks', { user: 'kim', locale: 'de-DE', width: 390, height: 750, hasTouch: true });
  const first = page.getByRole('link', { name: /Bäckerei Krüger/ });
  const top = async (locator) => (await locator.boundingBox()).y;
  assert.ok((await top(first)) < 300, `The first task is at ${await top(first)}`);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await expectAccessible(page);
  await press(page, 'Filter');
  await page.getByLabel('Sortierung').selectOption('Höchste Priorität zuerst');
  await press(page, 'Filter');
  await page.getByLabel('Gruppe', { exact: true }).waitFor({ state: 'hidden' });
  assert.ok(await page.getByLabel('Sortierung').isVisible());

  await first.click();

  const amount = page.getByLabel('Betrag für');
  assert.equal(await amount.getAttribute('inputmode'), 'decimal');
  assert.ok((await top(amount)) < 750);
  const actions = await page.locator('.task-view > .card-head').getByRole('button').allTextContents();
  assert.deepEqual(actions, ['Übernehmen', 'Zurückstellen']);
});
