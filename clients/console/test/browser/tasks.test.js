// The inbox: without accounts, and with them.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe, test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole } from '../support/console.js';
import { form as formOf, withEmbeddedStartForm, withStartForm } from '../support/forms.js';
import { bpmn, part } from '../support/models.js';

const NOTE = 'Amounts < 100 need no receipt.\nAsk <boss@example.com> about the rest.';

const FORM = JSON.stringify({
  type: 'default',
  id: 'assess',
  components: [
    { type: 'text', text: '## Claim of {{customer}}' },
    { type: 'number', key: 'damage', label: 'Damage in EUR', validate: { required: true } },
    { type: 'textfield', key: 'remark', label: 'Remark' },
    { type: 'filepicker', key: 'receipt', label: 'Receipt' },
  ],
});

const EMBEDDED = '{"type":"default","id":"ok","components":[{"type":"checkbox","key":"approved","label":"Approved"}]}';

const model = (id, name, extensions, inside = '') => `<?xml version="1.0" encoding="UTF-8"?>
  <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="d" targetNamespace="test"><process id="${id}" name="${id[0].toUpperCase()}${id.slice(1)}" isExecutable="true">
  <extensionElements><zeebe:userTaskForm id="ok">${EMBEDDED}</zeebe:userTaskForm></extensionElements>
  <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
  <userTask id="task" name="${name}"><documentation>${NOTE.replaceAll('<', '&lt;')}</documentation>
  <extensionElements>${extensions}</extensionElements>${inside}</userTask></process></definitions>`;

const FILES = {
  'assess.form': FORM,
  'claims.bpmn': model(
    'claims',
    'Assess the claim',
    '<zeebe:userTask/><zeebe:formDefinition formId="assess"/><zeebe:assignmentDefinition candidateGroups="assessors"/>',
  ),
  'notes.bpmn': model('notes', 'Take notes', '<zeebe:userTask/>'),
  'orders.bpmn': model(
    'orders',
    'Approve the order',
    `<zeebe:formDefinition formKey="camunda-forms:bpmn:ok"/><zeebe:taskSchedule dueDate="2020-02-03T10:00:00Z"/>
     <zeebe:assignmentDefinition assignee="ada" candidateGroups="buyers"/>`,
  ),
  'items.bpmn': model(
    'items',
    'Check an item',
    '<zeebe:userTask/>',
    `<multiInstanceLoopCharacteristics><extensionElements>
     <zeebe:loopCharacteristics inputCollection="=for i in 1..53 return i" inputElement="item"/>
     </extensionElements></multiInstanceLoopCharacteristics>`,
  ),
};

const GUIDE = [
  'Follow the **travel policy** in the [handbook](https://example.com/handbook).',
  '[Run](javascript:alert(1)) [sign out](/logout) ![Chart](https://example.com/chart.png) &lt;img src="https://example.com/a.png">',
].join('\n\n');

const TRIP = bpmn(
  'trip',
  'Business trip',
  [
    part('start', '', 'startEvent', 100, 100, '', '<zeebe:formDefinition formId="trip"/>'),
    part(
      'plan',
      'Plan the trip',
      'userTask',
      240,
      100,
      '',
      '<zeebe:userTask/><zeebe:assignmentDefinition candidateUsers="clara"/>',
    ),
  ],
  [{ from: 'start', to: 'plan' }],
).replace(/<(\w+:)?userTask id="plan"[^>]*>/, `$&<$1documentation>${GUIDE}</$1documentation>`);

const TRIP_FORM = formOf('trip', [{ type: 'textfield', key: 'city', label: 'City', validate: { required: true } }]);

/** Starts an instance, and gives the key of its first task. */
async function start({ api }, processDefinitionId, variables = {}, businessId = undefined) {
  const { processInstanceKey } = await api('POST', 'process-instances', {
    processDefinitionId,
    variables,
    businessId,
    tenantId: '<default>',
  });
  const { items } = await api('POST', 'tasks/search', { filter: { processInstanceKey } });
  return items[0].userTaskKey;
}

const button = (page, name) => page.getByRole('button', { name, exact: true });
const confirm = (page, name) => button(page.getByRole('dialog'), name).click();
const fact = (page, name, value) =>
  page.locator('.task-view > .facts > div', { hasText: new RegExp(`^${name}\\s*${value}`) }).waitFor();
const drafts = (page) => page.evaluate(() => Object.keys(localStorage).filter((one) => one.startsWith('skep-draft')));

async function expectColumn(page, heading, expected) {
  const column = (table, name) => {
    const at = [...table.rows[0].cells].findIndex((cell) => cell.textContent === name);
    return [...table.tBodies[0].rows].map((row) => row.cells[at]?.textContent);
  };
  await until(async () => (assert.deepEqual(await page.locator('table').evaluate(column, heading), expected), true));
}

async function find(page, text) {
  await page.getByRole('searchbox').fill(text);
  await button(page, 'Find').click();
}

async function giveName(page, name) {
  await page.getByLabel('Your name').fill(name);
  await confirm(page, 'Continue');
}

describe('without accounts', () => {
  const skep = useConsole({ prepare: (broker) => deploy(broker, FILES) });
  const task = (key) => skep.broker.api('GET', `tasks/${key}`);

  test('should filter, sort and save tasks of both kinds, with variables as columns', async () => {
    const { broker } = skep;
    const change = (key, changeset) => broker.api('PATCH', `user-tasks/${key}`, { changeset });
    await change(await start(broker, 'claims', { customer: 'Ada', amount: 80 }, 'C-1'), { priority: 90 });
    const second = await start(broker, 'claims', { customer: 'Grace', amount: 1200 }, 'C-2');
    await change(second, { dueDate: '2031-05-06T10:00:00Z' });
    await start(broker, 'orders', { customer: '<b>Linus</b>', amount: 5000 }, 'C-3');
    const page = await skep.open('#/tasks', { timezoneId: 'Europe/Berlin' });
    const expectIds = (...ids) => expectColumn(page, 'Business ID', ids);

    await find(page, 'C-*');
    await expectIds('C-2', 'C-1');
    await page.getByRole('link', { name: 'All open' }).click();
    await button(page, 'Filters and columns').click();
    await page.getByLabel('Variables as columns').fill('customer, amount');
    await expectAccessible(page);
    await screenshots(page, 'tasks-filters');
    await button(page, 'Apply').click();
    await button(page, 'Filters and columns').click();
    await expectColumn(page, 'customer', ['<b>Linus</b>', 'Grace', 'Ada']);
    await page.getByLabel('Order', { exact: true }).selectOption('-priority');
    await expectIds('C-1', 'C-2', 'C-3');
    await page.getByLabel('Order', { exact: true }).selectOption('dueDate');
    await expectIds('C-3', 'C-2', 'C-1');
    await expectAccessible(page);
    await screenshots(page, 'tasks-list');

    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as CSV').click()]);
    const lines = (await readFile(await file.path(), 'utf8')).trim().split('\r\n');
    assert.match(
      lines[0],
      /^Key,Task,Process,Instance,State,Assignee,Groups,Created,Due,Completed,Priority,.*,amount$/,
    );
    assert.match(lines[2], new RegExp(`^${second},Assess the claim,claims,.*,50,C-2,,,Grace,1200$`));
    assert.equal(lines.length, 4);

    await find(page, 'amount=>5');
    await page.getByRole('alert').getByText("Cannot read 'amount=>5'").waitFor();
    await find(page, 'amount>1000');
    await expectIds('C-3', 'C-2');
    await page.getByLabel('Group').selectOption('buyers');
    await expectIds('C-3');
    await page.getByLabel('Group').selectOption('');
    await page.getByRole('link', { name: 'Remove amount>1000' }).click();
    await page.getByLabel('Process').selectOption('claims');
    await expectIds('C-2', 'C-1');
    await page.getByLabel('Period').selectOption('Custom range');
    await page.getByLabel('From').fill('2031-05-06');
    await page.getByLabel('Until').fill('2031-05-06');
    await page.keyboard.press('Enter');
    await expectIds('C-2');
  });

  test('should page through tasks with and without a due date, and find one by its own variable', async () => {
    const key = await start(skep.broker, 'items', { item: 'outer' });
    await skep.broker.api('PATCH', `user-tasks/${key}`, { changeset: { dueDate: '2031-05-06T10:00:00Z' } });
    const page = await skep.open('#/tasks?process=items&sort=dueDate&columns=item');

    await button(page, 'Next').click();
    await expectColumn(page, 'item', ['51', '52', '53']);
    await find(page, 'item=7');
    await expectColumn(page, 'item', ['7']);
    await find(page, key);
    await page.getByRole('heading', { name: 'Check an item' }).waitFor();
  });

  test('should keep a draft, and after completion what was entered and by whom', async () => {
    const key = await start(skep.broker, 'claims', { customer: 'Ada' }, 'D-1');
    await start(skep.broker, 'claims', { customer: 'Grace' }, 'D-2');
    const first = await skep.open(`#/tasks?business=D-*&task=${key}`);
    const expectDraft = (page) => until(async () => (await page.getByLabel('Remark').inputValue()) === 'Looks right');
    await first.getByText('need no receipt').waitFor();
    assert.equal((await first.locator('.task-documentation').innerText()).trim(), NOTE.replace(/<(boss.*)>/, '$1'));

    await first.getByLabel('Remark').fill('Looks right');
    await button(first, 'Discard draft').waitFor();
    await first.getByRole('link', { name: 'D-2' }).click();
    await first.getByText('Claim of Grace').waitFor();
    assert.equal(await first.getByLabel('Remark').inputValue(), '');
    await first.getByRole('link', { name: /Draft.*D-1/ }).click();
    await first.getByText('Claim of Ada').waitFor();
    await expectDraft(first);
    // Another browser with what this one has on its disk.
    const storageState = await first.context().storageState();
    const page = await skep.open(`#/tasks?business=D-*&task=${key}`, { storageState });
    await expectDraft(page);
    await expectAccessible(page);
    await screenshots(page, 'tasks-form');

    await button(page, 'Complete task').click();
    await giveName(page, 'grace');
    await page.locator('input[aria-invalid="true"]:focus').waitFor();
    assert.equal((await task(key)).assignee, null);
    await page.getByLabel('Damage in EUR').fill('120.5');
    const receipt = { name: 'taxi.txt', mimeType: 'text/plain', buffer: Buffer.from('Taxi to the airport') };
    await page.locator('input[type=file]').setInputFiles(receipt);
    await button(page, 'Complete task').click();

    await fact(page, 'Completed by', 'grace');
    await page.getByText('Entered (3)').waitFor();
    await page.getByText('Taxi to the airport').waitFor();
    await expectDraft(page);
    assert.equal(await page.getByLabel('Remark').isEditable(), false);
    const { assignee, completionVariables: entered } = await task(key);
    assert.deepEqual([assignee, entered.damage, entered.receipt[0].metadata.fileName], ['grace', 120.5, 'taxi.txt']);
    assert.deepEqual(await drafts(page), []);
    await expectAccessible(page);
    await screenshots(page, 'tasks-completed');
    await page.getByRole('link', { name: 'Next task' }).click();
    await page.getByText('Claim of Grace').waitFor();
  });

  test('should let nobody complete the task of somebody else before they claim it', async () => {
    const key = await start(skep.broker, 'notes', { count: 1 });
    const page = await skep.open(`#/tasks?who=all&task=${key}`);
    await button(page, 'Enter your name').click();
    await giveName(page, 'grace');

    await button(page, 'Claim').click();
    await fact(page, 'Assignee', 'grace');
    await button(page, 'Unassign').click();
    await fact(page, 'Assignee', 'Unassigned');
    await button(page, 'Assign').click();
    await page.getByLabel('User', { exact: true }).fill('bob');
    await confirm(page, 'Assign');
    await page.getByText('This task is assigned to bob. Claim it first.').waitFor();
    assert.equal(await button(page, 'Complete task').isDisabled(), true);
    await assert.rejects(
      skep.broker.api('POST', `tasks/${key}/completion`, { completedBy: 'grace' }),
      /409.*it is assigned to 'bob'/,
    );

    await button(page, 'Claim').click();
    await confirm(page, 'Assign to me');
    await page.getByLabel('count').fill('7');
    await button(page, 'Discard draft').click();
    await confirm(page, 'Discard');
    await until(async () => (await page.getByLabel('count').inputValue()) === '1');
    await page.getByLabel('count').fill('12345678901234567890');
    for (let rows = 0; rows < 2; rows++) await button(page, 'Add a variable').click();
    await page.getByRole('group', { name: 'New variable 2' }).getByRole('button', { name: 'Remove' }).click();
    await page.getByLabel('Name', { exact: true }).fill('note');
    await page.getByLabel('Value', { exact: true }).fill('Fine');
    await page.reload();
    await until(async () => (await page.getByLabel('count').inputValue()) === '12345678901234567890');
    await expectAccessible(page);
    await screenshots(page, 'tasks-editor');
    await button(page, 'Complete task').click();

    await fact(page, 'Completed by', 'grace');
    await page.locator('details', { hasText: 'Entered (2)' }).getByText('12345678901234567890').waitFor();
    await assert.rejects(skep.broker.api('POST', `tasks/${key}/completion`), /409.*completed by 'grace'/);
  });

  test('should change dates and priority, on a phone', async () => {
    const key = await start(skep.broker, 'notes', {}, 'P-1');
    await skep.broker.api('PATCH', `user-tasks/${key}`, { changeset: { followUpDate: '2031-01-01T10:00:00Z' } });
    const page = await skep.open('#/tasks?business=P-1', { width: 390, timezoneId: 'Europe/Berlin' });
    const expectToFit = async () => assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
    await page.getByRole('link', { name: /Take notes/ }).waitFor();
    await expectToFit();

    await page.getByRole('link', { name: /Take notes/ }).click();
    await button(page, 'Dates and priority').click();
    assert.equal(await page.getByLabel('Follow-up', { exact: true }).inputValue(), '2031-01-01T11:00');
    await page.getByLabel('Follow-up', { exact: true }).fill('');
    await page.getByLabel('Due', { exact: true }).fill('2031-07-01T12:30');
    await page.getByLabel('Priority', { exact: true }).fill('80');
    await confirm(page, 'Save');

    await fact(page, 'Priority', '80');
    const { dueDate, followUpDate } = await task(key);
    assert.deepEqual([dueDate, followUpDate], ['2031-07-01T10:30:00.000Z', null]);
    await expectToFit();
    await page.getByRole('link', { name: 'Back to the list' }).click();
    await page.getByRole('link', { name: /Priority 80/ }).waitFor();
  });

  test('should claim a task with a job and complete it by its embedded form', async () => {
    const key = await start(skep.broker, 'orders');
    const page = await skep.open(`tasklist/${key}`);

    await button(page, 'Claim').waitFor();
    await screenshots(page, 'tasks-job');
    assert.equal(await button(page, 'Dates and priority').count(), 0);
    await button(page, 'Claim').click();
    await giveName(page, 'grace');
    await confirm(page, 'Assign to me');
    await page.locator('.fjs-form-field:not(.fjs-readonly)').getByLabel('Approved').check();
    await button(page, 'Complete task').click();

    await fact(page, 'Completed by', 'grace');
    assert.deepEqual((await task(key)).completionVariables, { approved: true });
    const { items } = await skep.broker.api('POST', 'user-tasks/search', { filter: { processDefinitionId: 'orders' } });
    assert.deepEqual(items, []);
  });

  test('should keep a form for a task with a job when its embedded form is renamed by a migration', async () => {
    const { api } = skep.broker;
    const first = model('renamed', 'Approve', '<zeebe:formDefinition formKey="camunda-forms:bpmn:ok"/>');
    await deploy(skep.broker, { 'renamed.bpmn': first });
    const key = await start(skep.broker, 'renamed');
    const second = first.replace('Form id="ok"', 'Form id="fine"').replace('bpmn:ok', 'bpmn:fine');
    const { deployments } = await deploy(skep.broker, { 'renamed.bpmn': second.replace('Approved', 'Agreed') });

    await api('POST', `process-instances/${(await task(key)).processInstanceKey}/migration`, {
      targetProcessDefinitionKey: deployments[0].processDefinition.processDefinitionKey,
      mappingInstructions: [{ sourceElementId: 'task', targetElementId: 'task' }],
    });

    const form = await api('GET', `tasks/${key}/form`);
    assert.equal(form?.formId, 'fine');
    assert.match(form.schema, /Agreed/);
  });

  test('should claim, assign and unassign many tasks, and report those that fail', async () => {
    const keys = [];
    for (const id of ['M-1', 'M-2', 'M-3', 'M-4']) keys.push(await start(skep.broker, 'notes', {}, id));
    const [, taken, suspended] = keys;
    await skep.broker.api('POST', `user-tasks/${taken}/assignment`, { assignee: 'bob' });
    const instance = `process-instances/${(await task(suspended)).processInstanceKey}`;
    await skep.broker.api('POST', `${instance}/suspension`);
    const page = await skep.open('#/tasks?who=all&business=M-*');
    const assignees = async () => (await Promise.all(keys.map(task))).map((one) => one.assignee);
    const row = (within, id) => within.getByRole('row', { name: id });
    await row(page, 'M-3').getByText('Suspended').waitFor();

    await row(page, 'M-1').getByRole('checkbox').check();
    await button(page, 'Select all 4').click();
    await page.getByText('4 tasks selected').waitFor();
    await button(page, 'Claim').click();
    await giveName(page, 'grace');

    const report = page.getByRole('dialog', { name: '2 of 4 tasks failed' });
    await row(report, 'M-2').getByText('This task is assigned to bob.').waitFor();
    await row(report, 'M-3').getByText('The process instance is suspended.').waitFor();
    assert.deepEqual(await assignees(), ['grace', 'bob', null, 'grace']);
    await screenshots(page, 'tasks-failures');
    await confirm(page, 'Close');
    await page.getByText('2 tasks selected').waitFor();
    await expectAccessible(page);
    await screenshots(page, 'tasks-selected');
    await button(page, 'Clear selection').click();

    await row(page, 'M-3').getByRole('link').click();
    await page.locator('.task-view').getByText('Suspended', { exact: true }).waitFor();
    await page.locator('.task-locked').getByText('The process instance is suspended.').waitFor();
    assert.equal(await button(page, 'Complete task').isDisabled(), true);
    assert.equal(await button(page, 'Add a variable').count(), 0);
    await skep.broker.api('POST', `${instance}/resumption`);
    await page.getByRole('link', { name: 'Back to the list' }).click();

    await page.getByLabel('Select this page').check();
    await button(page, 'Assign').click();
    await page.getByLabel('User', { exact: true }).fill('eve');
    await confirm(page, 'Assign');
    await expectColumn(page, 'Assignee or candidates', ['eve', 'eve', 'eve', 'eve']);
    await page.getByLabel('Selection').waitFor({ state: 'detached' });
    await page.getByLabel('Select this page').check();
    await button(page, 'Unassign').click();
    await confirm(page, 'Unassign');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.deepEqual(await assignees(), [null, null, null, null]);
  });

  test('should not ask for a worker for a task with a job', async () => {
    await start(skep.broker, 'orders');
    const page = await skep.open('#/workers');

    await page.getByRole('row', { name: 'io.camunda.zeebe:userTask' }).getByText('User tasks').waitFor();

    assert.equal(await page.getByText('No worker').count(), 0);
  });

  test('should show the documentation of the version to which an open task is migrated', async () => {
    const { api } = skep.broker;
    const first = model('moved', 'Move', '<zeebe:userTask/>');
    await deploy(skep.broker, { 'moved.bpmn': first });
    const key = await start(skep.broker, 'moved');
    const page = await skep.open(`#/tasks?task=${key}`);
    await page.getByText('need no receipt').waitFor();

    const { deployments } = await deploy(skep.broker, { 'moved.bpmn': first.replace('no receipt', 'a receipt') });
    await api('POST', `process-instances/${(await task(key)).processInstanceKey}/migration`, {
      targetProcessDefinitionKey: deployments[0].processDefinition.processDefinitionKey,
      mappingInstructions: [{ sourceElementId: 'task', targetElementId: 'task' }],
    });

    await page.getByText('need a receipt').waitFor();
  });
});

describe('with accounts', () => {
  const skep = useConsole({
    users: { ada: 'work', eve: 'look', clara: '', lou: 'look' },
    settings: ['--zeebe.gateway.multiTenancy.enabled=true'],
    async prepare(broker) {
      await deploy(broker, {
        ...FILES,
        'trip.bpmn': TRIP,
        'trip.form': TRIP_FORM,
        'signaled.bpmn': `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
          <signal id="go" name="go"/>
          <process id="signaled" isExecutable="true">
            <startEvent id="s"><signalEventDefinition signalRef="go"/></startEvent>
            <sequenceFlow id="f" sourceRef="s" targetRef="e"/><endEvent id="e"/>
          </process>
        </definitions>`,
        'leave.bpmn': withEmbeddedStartForm('leave', EMBEDDED),
      });
      const grant = (ownerId, resourceId, ...permissionTypes) =>
        broker.api('POST', 'authorizations', {
          ownerType: 'USER',
          ownerId,
          resourceType: 'PROCESS_DEFINITION',
          resourceId,
          permissionTypes,
        });
      await broker.api('PUT', 'roles/task-worker/users/clara');
      await grant('clara', 'trip', 'CREATE_PROCESS_INSTANCE', 'READ_PROCESS_DEFINITION');
      await grant('clara', 'signaled', 'CREATE_PROCESS_INSTANCE', 'READ_PROCESS_DEFINITION');
      await grant('clara', 'notes', 'READ_PROCESS_DEFINITION');
      await grant('clara', 'claims', 'CREATE_PROCESS_INSTANCE');
      await grant('lou', 'trip', 'CREATE_PROCESS_INSTANCE');
    },
  });
  const as = (user, path) =>
    fetch(`${skep.broker.url}v2/${path}`, { headers: { authorization: `Basic ${btoa(`${user}:${PASSWORD}`)}` } });

  test('should list only the processes that a user may both read and start', async () => {
    const ids = async (user) =>
      (await (await as(user, 'startable-processes')).json()).items.map((one) => one.processDefinitionId);
    const { items } = await skep.broker.api('POST', 'process-definitions/search', {
      filter: { processDefinitionId: { $in: ['notes', 'claims'] }, tenantId: '<default>' },
    });

    assert.deepEqual([await ids('clara'), await ids('lou')], [['trip'], ['trip']]);
    assert.equal((await as('eve', 'startable-processes')).status, 403);
    assert.equal(items.length, 2);
    for (const { processDefinitionKey } of items)
      assert.equal((await as('clara', `startable-processes/${processDefinitionKey}/form`)).status, 403);
  });

  test('should let a clerk sign in, start a process and do its task, in German', async () => {
    const page = await skep.open('#/', { locale: 'de-DE', timezoneId: 'Europe/Berlin' });
    const lang = () => page.locator('html').getAttribute('lang');
    await page.getByLabel('Benutzername').fill('clara');
    await page.getByLabel('Passwort').fill(PASSWORD);
    await button(page, 'Anmelden').click();

    await button(page, 'Prozess starten').click();
    await button(page, 'Business trip starten').click();
    await page.getByLabel('City').waitFor();
    await confirm(page, 'Starten');
    await page.getByText('Dieses Feld ist erforderlich.').waitFor();
    await page.getByLabel('City').fill('Bern');
    await screenshots(page, 'tasks-start-form');
    await confirm(page, 'Starten');

    await page.getByRole('heading', { name: 'Plan the trip' }).waitFor();
    const key = new URLSearchParams(page.url().split('?')[1]).get('task');
    await skep.broker.api('PATCH', `user-tasks/${key}`, { changeset: { dueDate: '2031-05-06T10:00:00Z' } });
    const documentation = page.locator('.task-documentation');
    await documentation.locator('strong', { hasText: 'travel policy' }).waitFor();
    assert.deepEqual(await documentation.locator('a').evaluateAll((links) => links.map((one) => one.href)), [
      'https://example.com/handbook',
      'https://example.com/chart.png',
    ]);
    assert.equal(await documentation.locator('img').count(), 0);
    await page.getByText('Diagramm', { exact: true }).click();
    await page.locator('[data-element-id="plan"].is-selected').waitFor({ state: 'attached' });
    await button(page, 'Übernehmen').click();
    await fact(page, 'Bearbeiter', 'clara');
    await fact(page, 'Fällig', '6. Mai 2031, 12:00');
    assert.equal(await lang(), 'de');
    await expectAccessible(page);
    await screenshots(page, 'tasks-german');

    await button(page, 'Einstellungen').click();
    await page.getByLabel('Sprache').selectOption('en');
    await confirm(page, 'Close');
    await button(page, 'Complete task').click();
    await fact(page, 'Completed by', 'clara');
    assert.equal(await lang(), 'en');
    assert.deepEqual((await (await as('clara', 'task-processes')).json()).items, [
      { processDefinitionId: 'trip', name: 'Business trip' },
    ]);
  });

  test('should let the role work start by an embedded form, filter by any process and save the filter', async () => {
    await start(skep.broker, 'claims', {}, 'S-1');
    const page = await skep.open('#/tasks?business=none', { user: 'ada' });

    await page.getByLabel('Process', { exact: true }).selectOption({ label: 'Claims' });
    await page.getByRole('link', { name: 'Remove Business ID none' }).click();
    await button(page, 'Save view').click();
    await page.getByLabel('Name', { exact: true }).fill('Open claims');
    await confirm(page, 'Save');
    await page.getByRole('link', { name: 'Completed', exact: true }).click();
    await page.reload();
    await page.getByLabel('Saved views').selectOption({ label: 'Open claims' });
    await page.getByRole('cell', { name: 'S-1' }).waitFor();
    await button(page, 'Edit view').click();
    await button(page, 'Delete…').click();
    await confirm(page, 'Delete');
    await page.getByLabel('Saved views').waitFor({ state: 'detached' });

    await button(page, 'Start a process').click();
    await button(page, 'Start Notes').waitFor();
    await screenshots(page, 'tasks-start');
    await confirm(page, 'Close');
    await button(page, 'Start a process').click();
    await page.getByLabel('Find a process').fill('LEA');
    await button(page, 'Start leave').click();
    await page.getByLabel('Approved').check();
    await confirm(page, 'Start');
    await page.getByRole('heading', { name: 'Fill in' }).waitFor();
    await until(async () => (await page.getByLabel('approved', { exact: true }).inputValue()) === 'true');
  });

  test('should let the role work alone do tasks, and drop drafts at sign-out', async () => {
    await start(skep.broker, 'orders', { customer: 'Linus' });
    const other = await start(skep.broker, 'claims');
    const page = await skep.open('#/tasks?who=mine&columns=customer', { user: 'ada' });

    await expectColumn(page, 'customer', ['Linus']);
    await page.getByRole('link', { name: 'Approve the order' }).click();
    await page.getByLabel('Approved').check();
    await button(page, 'Complete task').click();
    await fact(page, 'Completed by', 'ada');

    await page.goto(`${skep.broker.url}#/tasks?task=${other}`);
    await page.getByLabel('Remark').fill('Secret');
    await until(async () => (await drafts(page)).length === 1);
    assert.equal(await page.getByRole('alert').count(), 0);
    await button(page, 'Sign out').click();
    await confirm(page, 'Delete and sign out');
    await page.getByLabel('Password').waitFor();
    assert.deepEqual(await drafts(page), []);
  });

  test('should let nobody complete in another name, and the role look only look', async () => {
    const key = await start(skep.broker, 'notes', { count: 1 });
    const headers = { authorization: `Basic ${btoa(`ada:${PASSWORD}`)}`, 'content-type': 'application/json' };
    const status = async (path, body) =>
      (await fetch(`${skep.broker.url}v2/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).status;
    assert.equal(await status(`tasks/${key}/completion`, { completedBy: 'bob' }), 403);
    assert.equal(await status('variables/search', {}), 403);

    const page = await skep.open(`#/tasks?task=${key}`, { user: 'eve' });

    await page.getByText('Variables (1)').waitFor();
    for (const name of ['Claim', 'Assign', 'Complete task']) assert.equal(await button(page, name).isDisabled(), true);
  });

  test('should name the tenant in lists of tasks and of instances', async () => {
    await deploy(skep.broker, { 'notes.bpmn': FILES['notes.bpmn'] }, 'blue');
    await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'notes', tenantId: 'blue' });
    const page = await skep.open('#/tasks', { user: 'eve' });

    await page.getByRole('cell', { name: 'Notes (blue)' }).waitFor();
    await page.getByRole('link', { name: 'Instances', exact: true }).click();
    await page.getByRole('cell', { name: 'Notes v1 (blue)' }).getByRole('link').click();
    assert.match(
      await page.locator('.crumbs').getByRole('link', { name: 'Notes' }).getAttribute('href'),
      /tenant=blue/,
    );
  });

  test('should give the file of a start form to the tenant of its process only', async () => {
    const fields = [{ type: 'filepicker', key: 'passport', label: 'Passport' }];
    await deploy(skep.broker, { 'visa.form': formOf('visa', fields), 'visa.bpmn': withStartForm('visa') }, 'green');
    const page = await skep.open('#/processes', { user: 'admin' });
    await page.getByRole('row', { name: 'visa' }).getByRole('button', { name: 'Start' }).click();

    await page
      .getByRole('dialog')
      .locator('input[type=file]')
      .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('1') });
    await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click();

    const filter = { name: 'passport' };
    const { value } = await until(async () => (await skep.broker.api('POST', 'variables/search', { filter })).items[0]);
    const read = (tenant) => skep.broker.api('GET', `documents/${JSON.parse(value)[0].documentId}?tenantId=${tenant}`);
    assert.equal(await read('green'), 1);
    await assert.rejects(read('blue'), /: 404 /);
  });
});
