// The pages of users, groups and permissions, and the whole console for people who have only some permissions.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { bpmn, part } from '../support/models.js';

const withTask = (id, name, group) =>
  bpmn(
    id,
    name,
    [
      part('start', '', 'startEvent', 100, 100),
      part(
        'task',
        `Approve ${id}`,
        'userTask',
        240,
        100,
        '',
        `<zeebe:userTask/><zeebe:assignmentDefinition candidateGroups="${group}"/>`,
      ),
    ],
    [{ from: 'start', to: 'task' }],
  );

const grant = (broker, ownerId, resourceType, resourceId, ...permissionTypes) =>
  broker.api('POST', 'authorizations', { ownerType: 'USER', ownerId, resourceType, resourceId, permissionTypes });

const instances = {};

const skep = useConsole({
  users: { rita: '', olga: '', tom: '', nils: '' },
  settings: ['--camunda.security.authorizations.enabled=true'],
  async prepare(broker) {
    await deploy(broker, {
      'order.bpmn': withTask('order', 'Order', 'sales'),
      'salary.bpmn': withTask('salary', 'Salary', 'staff'),
    });
    for (const processDefinitionId of ['order', 'salary'])
      instances[processDefinitionId] = (
        await broker.api('POST', 'process-instances', { processDefinitionId })
      ).processInstanceKey;
    await broker.api('POST', 'groups', { groupId: 'sales', name: 'Sales' });
    for (const path of ['groups/sales/users/tom', 'roles/task-worker/groups/sales', 'roles/readonly-admin/users/rita'])
      await broker.api('PUT', path);
    await grant(broker, 'olga', 'COMPONENT', 'operate', 'ACCESS');
    await grant(broker, 'olga', 'PROCESS_DEFINITION', 'order', 'READ_PROCESS_INSTANCE', 'SUSPEND_PROCESS_INSTANCE');
  },
});

const button = (within, name) => within.getByRole('button', { name, exact: true });
const link = (within, name) => within.getByRole('link', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, level: 1 });
const row = (page, text) => page.getByRole('row').filter({ hasText: text });
const places = (page) => page.getByLabel('Main navigation').getByRole('link').allInnerTexts();
const visit = (page, address) => page.evaluate((hash) => (location.hash = hash), address);
const reasonOf = (page, name) => button(page, name).first().getAttribute('title');
const isChosen = (control) => control.evaluate((element) => element instanceof HTMLSelectElement);

async function fill(within, values) {
  for (const [label, value] of Object.entries(values)) {
    const control = within.getByLabel(label, { exact: true });
    if (typeof value === 'boolean') await control.setChecked(value);
    else if (await isChosen(control)) await control.selectOption(value);
    else await control.fill(value);
  }
}

/** Fills in the dialogue that is open, confirms it, and waits until it is gone. */
async function answer(page, values, confirm) {
  const dialog = page.getByRole('dialog');
  await fill(dialog, values);
  await button(dialog, confirm).click();
  await dialog.waitFor({ state: 'detached' });
}

describe('an administrator', () => {
  test('should make, find, change and delete a user', async () => {
    const page = await skep.open('#/access', { user: 'admin' });
    await button(page, 'New user').click();
    await answer(page, { Username: 'ada@example.com', Name: '<b>Ada</b>', Password: ' long secret ' }, 'Create');
    await heading(page, 'ada@example.com').waitFor();
    await button(page, 'Edit').click();
    await answer(page, { Email: 'ada@example.org' }, 'Save');
    await page.getByText('ada@example.org').waitFor();

    const headers = { authorization: `Basic ${btoa('ada@example.com: long secret ')}` };
    const me = await (await fetch(`${skep.broker.url}v2/authentication/me`, { headers })).json();
    assert.equal(me.displayName, '<b>Ada</b>');

    await link(page, 'Users').click();
    await row(page, 'olga').getByText('users file').waitFor();
    await expectAccessible(page);
    await screenshots(page, 'access-users');
    await fill(page, { Username: 'example' });
    await button(page, 'Find').click();
    await row(page, 'olga').waitFor({ state: 'detached' });
    await row(page, '<b>Ada</b>').getByRole('link').click();
    await button(page, 'Delete').click();
    await answer(page, {}, 'Delete user');
    await row(page, 'olga').waitFor();
    assert.equal(await row(page, 'ada@example.com').count(), 0);
  });

  test('should make the other kinds, assign members, and tell why something is refused', async () => {
    const page = await skep.open('#/access/groups', { user: 'admin' });
    await button(page, 'New group').click();
    await fill(page.getByRole('dialog'), { 'Group ID': 'sales', Name: 'Again' });
    await button(page, 'Create').click();
    await page.getByRole('dialog').getByRole('alert').filter({ hasText: 'sales' }).waitFor();
    await answer(page, { 'Group ID': 'north/east 100%' }, 'Create');
    await heading(page, 'north/east 100%').waitFor();
    const made = [
      ['mapping-rules', 'mapping rule', { 'Rule ID': 'eu', Name: 'Europe', Claim: 'region', Value: 'eu' }],
      ['roles', 'role', { 'Role ID': 'clerk', Name: 'Clerk' }],
      ['tenants', 'tenant', { 'Tenant ID': 'blue', Name: 'Blue' }],
    ];
    for (const [path, one, values] of made) {
      await visit(page, `#/access/${path}`);
      await button(page, `New ${one}`).click();
      await answer(page, values, 'Create');
      await heading(page, Object.values(values)[0]).waitFor();
    }

    await link(page, 'Groups 0').click();
    await button(page, 'Assign group').click();
    await page.locator('datalist option[value="north/east 100%"]').waitFor({ state: 'attached' });
    await fill(page, { 'Group ID': '..' });
    await button(page, 'Assign').click();
    await page.getByText('“..” is not a valid ID.').waitFor();
    await answer(page, { 'Group ID': 'north/east 100%' }, 'Assign');
    await link(page, 'Groups 1').waitFor();
    await expectAccessible(page);
    await button(page, 'Unassign north/east 100%').click();
    await answer(page, {}, 'Unassign');
    await page.getByText('No groups are assigned').waitFor();

    await visit(page, '#/access/roles/task-worker?members=groups');
    await row(page, 'Tasks assigned to the user').getByText('Predefined').waitFor();
    assert.match(await reasonOf(page, 'Delete'), /predefined/);
    await screenshots(page, 'access-role');
  });

  test('should be warned before they unassign themselves', async () => {
    await skep.broker.api('PUT', 'groups/sales/users/admin');
    const page = await skep.open('#/access/groups/sales', { user: 'admin' });

    await button(page, 'Unassign admin').click();

    await page.getByRole('dialog').getByText('That includes you').waitFor();
    await answer(page, {}, 'Unassign');
    await button(page, 'Unassign tom').click();
    assert.doesNotMatch(await page.getByRole('dialog').innerText(), /includes you/);
  });

  test('should grant, explain, change and revoke permissions', async () => {
    const page = await skep.open('#/access/groups/sales', { user: 'admin' });
    await button(page, 'Grant permissions').click();
    await page.locator('datalist option[value="salary"]').waitFor({ state: 'attached' });
    await fill(page, { 'Process ID': 'order' });
    await button(page, 'Grant').click();
    await page.getByText('At least one permission is required.').waitFor();
    await expectAccessible(page);
    await screenshots(page, 'access-grant');
    await answer(page, { 'Cancel process instance': true }, 'Grant');
    await row(page, 'Cancel process instance').getByText('Granted directly').waitFor();

    await link(page, 'tom').click();
    await row(page, 'Cancel process instance').getByText('Group sales').waitFor();
    await row(page, 'Tasks assigned to the user').getByText('Group sales → Role task-worker').waitFor();
    await screenshots(page, 'access-user');
    await link(page, 'Check a permission').click();
    await fill(page, { Permission: 'CANCEL_PROCESS_INSTANCE', 'Process ID': 'order' });
    await button(page, 'Check').click();
    await page.getByText('Yes: the user tom has “Cancel process instance” on order').waitFor();
    await fill(page, { 'Process ID': 'salary' });
    await button(page, 'Check').click();
    await page.getByText('No: the user tom does not have').waitFor();
    await row(page, 'order').getByText('Group sales').waitFor();
    await expectAccessible(page);
    await screenshots(page, 'access-why');
    await button(page, 'Grant permissions').click();
    await answer(page, {}, 'Grant');
    await page.getByText('Yes: the user tom has “Cancel process instance” on salary').waitFor();

    await link(page, 'Authorizations').click();
    await row(page, 'User olga').first().waitFor();
    await screenshots(page, 'access-authorizations');
    await expectAccessible(page);
    await fill(page, { 'Owner type': 'USER', 'Owner ID': 'tom' });
    await button(page, 'Find').click();
    await until(async () => (await page.getByRole('row').count()) === 2);
    await button(page, 'Edit').click();
    await answer(page, { 'Resource type': 'USER_TASK', Tasks: 'candidateUsers', Update: true }, 'Save');
    await row(page, 'Tasks with the user as a candidate').getByText('Update').waitFor();
    await button(page, 'Revoke').click();
    await answer(page, {}, 'Revoke');
    await page.getByText('No authorization matches').waitFor();
  });

  test('should reach a user whom only a provider has, and ask with the claims of their token', async () => {
    const page = await skep.open(null, { user: 'admin' });
    await page.route('**/v2/users/**', (route) => route.fulfill({ status: 501, json: { title: 'Not implemented' } }));
    await page.goto(`${skep.broker.url}#/access/users`);
    await page.getByText('Users are managed by the identity provider').waitFor();
    await fill(page, { Username: 'eve' });
    await button(page, 'Find').click();
    await link(page, 'Memberships and permissions of eve').click();
    await link(page, 'Check a permission').click();

    await page.getByText('With a token').click();
    await fill(page, { 'Token claims': 'team' });
    await button(page, 'Check').click();
    await page.getByText('Enter a JSON object').waitFor();
    await fill(page, { 'Token claims': '{"team": ["it"]}' });
    const [asked] = await Promise.all([page.waitForRequest('**/explanation'), button(page, 'Check').click()]);

    assert.deepEqual(asked.postDataJSON().claims, { team: ['it'] });
    await page.getByText('No: the user eve').waitFor();
  });
});

describe('somebody with some permissions', () => {
  /** Opens each page of the navigation, and gives what the server has refused on the way. */
  async function refusedOnTour(page) {
    const refused = [];
    page.on('response', (response) => response.status() >= 400 && refused.push(response.url()));
    for (const name of (await places(page)).reverse()) {
      await link(page.getByLabel('Main navigation'), name).click();
      await heading(page, name).waitFor();
      await page.getByText('Loading…').first().waitFor({ state: 'detached' });
      assert.deepEqual(await page.getByRole('alert').allInnerTexts(), [], name);
    }
    return refused;
  }

  test('should see every page as readonly-admin, and be offered no change', async () => {
    const page = await skep.open(`#/instance/${instances.salary}`, { user: 'rita' });
    assert.match(await reasonOf(page, 'Cancel instance'), /CANCEL_PROCESS_INSTANCE on PROCESS_DEFINITION “salary”/);
    await link(page, 'Open task').click();
    assert.equal(await reasonOf(page, 'Claim'), 'You do not have permission to claim this task.');
    await visit(page, '#/access/groups/sales');
    for (const name of ['Edit', 'Delete', 'Assign user', 'Unassign tom', 'Grant permissions'])
      assert.match(await reasonOf(page, name), /This requires the permission/);

    assert.deepEqual((await places(page)).filter((one) => ['Workers', 'Cluster', 'Access'].includes(one)).length, 3);
    assert.deepEqual(await refusedOnTour(page), []);
  });

  test('should have one process, and get more of it without signing in again', async () => {
    const page = await skep.open('#/instances', { user: 'olga' });
    await row(page, 'Order').waitFor();
    assert.equal(await row(page, 'Salary').count(), 0);
    assert.deepEqual(await places(page), [
      'Overview',
      'Incidents',
      'Instances',
      'Messages',
      'Timers',
      'Analysis',
      'Dashboard',
      'Audit',
    ]);
    assert.deepEqual(await refusedOnTour(page), []);
    await visit(page, '#/access');
    await page
      .getByText('This page requires the permission READ on USER and access to the component “admin”')
      .waitFor();
    await visit(page, `#/instance/${instances.salary}`);
    await page.getByText('You do not have permission to view this instance').waitFor();

    await visit(page, `#/instance/${instances.order}`);
    await page.getByText('You do not have permission to view the model').waitFor();
    await page.getByText('Waiting for a user task that you do not have permission to view').waitFor();
    assert.match(await reasonOf(page, 'Cancel instance'), /CANCEL_PROCESS_INSTANCE/);
    assert.equal(await page.getByRole('alert').count(), 0);
    await screenshots(page, 'access-one-process');
    await button(page, 'Suspend').click();
    await button(page, 'Resume').waitFor();
    await grant(
      skep.broker,
      'olga',
      'PROCESS_DEFINITION',
      'order',
      'READ_PROCESS_DEFINITION',
      'CREATE_PROCESS_INSTANCE',
    );
    await button(page, 'Resume').click();

    await link(page, 'Processes').click();
    assert.match(await reasonOf(page, 'Delete'), /DELETE_PROCESS on RESOURCE “order”/);
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
    assert.equal(file.suggestedFilename(), 'order.bpmn');
    await button(page, 'Start').click();
    await answer(page, {}, 'Start');
    await page.waitForURL(/#\/instance\//);
    await skep.broker.api('POST', `process-instances/${page.url().split('/').at(-1)}/cancellation`);
  });

  test('should land in the inbox as a task-worker, and claim and complete a task of their group', async () => {
    const page = await skep.open('#/', { user: 'tom' });
    await link(page.getByRole('table'), 'Approve order').click();
    assert.deepEqual(await places(page), ['Tasks']);
    assert.equal(await page.getByText('Approve salary').count(), 0);
    assert.equal(await link(page, 'For me').getAttribute('aria-current'), 'true');

    await button(page, 'Claim').click();
    assert.match(await reasonOf(page, 'Unassign'), /You do not have permission to/);
    await screenshots(page, 'access-inbox');
    await link(page, 'Unassigned').click();
    await page.getByText('No unassigned tasks').waitFor();
    await link(page, 'For me').click();
    await link(page.getByRole('table'), 'Approve order').click();
    await button(page, 'Complete task').click();

    await page.getByText('Nothing to do').waitFor();
    await page.getByText('Completed by').waitFor();
    assert.equal(await page.getByRole('alert').count(), 0);
  });

  test('should read and upload the files of a task without a permission on documents', async () => {
    const components = [
      { type: 'documentPreview', id: 'shown', label: 'Invoice', dataSource: '=invoice' },
      { type: 'filepicker', id: 'picked', label: 'Receipt', key: 'receipt' },
    ];
    await deploy(skep.broker, {
      'refund.form': JSON.stringify({ type: 'default', id: 'refund', components }),
      'refund.bpmn': withTask('refund', 'Refund', 'sales').replace(
        '<zeebe:userTask/>',
        '$&<zeebe:formDefinition formId="refund"/>',
      ),
    });
    const body = new FormData();
    body.append('file', new Blob(['Twelve euros'], { type: 'text/plain' }), 'invoice.txt');
    const variables = { invoice: [await skep.broker.api('POST', 'documents', body)] };
    await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'refund', variables });

    const page = await skep.open('#/', { user: 'tom' });
    await link(page.getByRole('table'), 'Approve refund').click();
    await page.getByText('Twelve euros').waitFor();
    await page
      .getByLabel('Receipt')
      .setInputFiles({ name: 'receipt.txt', mimeType: 'text/plain', buffer: Buffer.from('Paid in cash') });
    await button(page, 'Complete task').click();

    await page.getByText('Completed by').waitFor();
    await page.getByText('Paid in cash').waitFor();
  });

  test('should be told that no page is open without any permission', async () => {
    const page = await skep.open('#/', { user: 'nils' });

    await page.getByText('You do not have access to any page').waitFor();

    assert.deepEqual(await places(page), []);
    await expectAccessible(page);
    await screenshots(page, 'access-nothing');
  });
});
