// The editor on a cluster with tenants, permissions and masks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, until } from '../support/console.js';
import { pricing } from '../support/decisions.js';
import { property, shape } from '../support/drawing.js';
import { barButton, draftText, hasStatus, openFile, showPanel, useEditor } from '../support/editor.js';
import { form } from '../support/forms.js';
import { bpmn, part } from '../support/models.js';

const script = (id, expression) =>
  bpmn(
    id,
    id,
    [
      part('start', '', 'startEvent', 100, 100),
      part('sum', 'Sum', 'scriptTask', 240, 100, '', `<zeebe:script expression="=${expression}" resultVariable="r"/>`),
    ],
    [{ from: 'start', to: 'sum' }],
  );

const TENANT = 'blue';
const NOTE = form('note', [{ type: 'textfield', key: 'note', label: 'Note' }]);
let processKey;

const skep = useEditor({
  users: { ada: 'operate', paul: '', dora: '' },
  settings: [
    '--zeebe.broker.cluster.partitionsCount=1',
    '--zeebe.gateway.multiTenancy.enabled=true',
    '--camunda.security.authorizations.enabled=true',
    '--skep.personalData.variables=customer',
  ],
  async prepare(broker) {
    const { deployments } = await deploy(broker, { 'order.bpmn': script('order', '1 + 1') }, TENANT);
    processKey = deployments[0].processDefinition.processDefinitionKey;
    const variables = { customer: { town: 'Bern' } };
    await broker.api('POST', 'process-instances', { processDefinitionId: 'order', tenantId: TENANT, variables });
    for (const [resourceType, resourceId, permission] of [
      ['COMPONENT', 'operate', 'ACCESS'],
      ['PROCESS_DEFINITION', 'order', 'READ_PROCESS_DEFINITION'],
    ])
      await broker.api('POST', 'authorizations', {
        ownerType: 'USER',
        ownerId: 'paul',
        resourceType,
        resourceId,
        permissionTypes: [permission],
      });
  },
});

const button = (within, name) => within.getByRole('button', { name, exact: true });
const versionsOf = async (entity, filter) => (await skep.broker.api('POST', `${entity}/search`, { filter })).items;

test('should ask before signing out deletes drafts, also in a tab without an editor', async () => {
  const page = await skep.edit('note.form', NOTE, { user: 'ada' });
  await hasStatus(page, 'Draft');
  const other = await page.context().newPage();
  await other.goto(`${skep.broker.url}#/tasks`);

  await button(other, 'Sign out').click();

  const dialog = other.getByRole('dialog');
  await dialog.getByText('note.form').waitFor();
  await expectAccessible(other);
  await button(dialog, 'Cancel').click();
  await page.reload();
  await hasStatus(page, 'Draft');
  assert.equal(await draftText(page), NOTE);
  await button(other, 'Sign out').click();
  await button(dialog, 'Delete and sign out').click();
  await other.getByLabel('Username').fill('ada');
  await other.getByLabel('Password').fill(PASSWORD);
  await button(other, 'Sign in').click();
  await page.getByText('Draft not found').waitFor();
});

test('should sign out at once without drafts, and leave no database behind', async () => {
  const page = await skep.open('#/tasks', { user: 'ada' });

  await button(page, 'Sign out').click();

  await page.getByLabel('Username').waitFor();
  await until(async () => !(await page.evaluate(() => indexedDB.databases())).length);
});

test('should warn if another file has the latest version of a decision', async () => {
  const { deployments } = await deploy(skep.broker, { 'pricing.dmn': pricing() }, TENANT);
  const { decisionRequirementsKey: key } = deployments.find((one) => one.decisionRequirements).decisionRequirements;
  const page = await skep.open(`#/editor?decision=${key}`, { user: 'ada' });
  await barButton(page, 'Deploy').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('The default version of pricing is 1.').waitFor();
  await deploy(skep.broker, { 'theirs.dmn': pricing('0.5').replace('id="pricing"', 'id="theirs"') }, TENANT);
  const filter = { decisionDefinitionId: 'discount', tenantId: TENANT };
  await until(async () => (await versionsOf('decision-definitions', filter)).length === 2);

  await button(dialog, 'Deploy').click();

  await dialog.getByText(/discount is 2 in theirs.dmn, deployed by admin .* may undo its changes/).waitFor();
  await dialog.getByRole('row', { name: /amount \* 0.5\s+amount \* 0.1/ }).waitFor();
  await button(dialog, 'Deploy anyway').waitFor();
});

test('should open a form and deploy it to its tenant when the server is back', async () => {
  const { deployments } = await deploy(skep.broker, { 'note.form': NOTE }, TENANT);
  const page = await skep.open('#/editor', { user: 'ada' });
  await page.getByText('No drafts').waitFor();
  async function whileAway(within, action) {
    await page.route('**/v2/deployed-files/**', (route) => route.abort());
    await action();
    await within.getByText('The server is not responding').waitFor();
    await page.unrouteAll();
  }

  await whileAway(page.locator('.empty'), () =>
    page.goto(`${skep.broker.url}#/editor?form=${deployments[0].form.formKey}`),
  );
  await page.locator('.fjs-element[data-field-type=textfield]').click();
  await page.locator('[data-entry-id=key] input').fill('remark');
  await hasStatus(page, 'Draft based on version 1');
  await whileAway(page.getByRole('dialog'), () => barButton(page, 'Deploy').click());
  await page.getByText('The default version of note is 1.').waitFor();
  await button(page.getByRole('dialog'), 'Deploy').click();

  await hasStatus(page, 'Version 2');
  assert.equal((await versionsOf('forms', { formId: 'note', tenantId: TENANT })).length, 2);
});

test('should read the variables of an instance only when a FEEL field is used', async () => {
  const page = await skep.open(null, { user: 'admin' });
  const reads = [];
  page.on('request', (request) => request.url().includes('/variables') && reads.push(request.url()));
  const listed = page.waitForResponse('**/process-instances/search');
  await page.goto(`${skep.broker.url}#/editor?process=${processKey}`);
  await listed;
  await page.getByRole('tab', { name: 'Problems 0' }).waitFor();
  await shape(page, 'sum').click();
  const field = property(page, 'scriptExpression').locator('.cm-content');
  await field.waitFor();
  assert.deepEqual(reads, []);

  const read = page.waitForResponse('**/variables/search');
  await field.click();
  await read;

  await hasStatus(page, 'Version 1');
  await until(async () => {
    await page.keyboard.press('Control+a');
    await page.keyboard.press('Backspace');
    await page.keyboard.type('cust');
    await page.getByRole('option', { name: 'customer' }).waitFor({ timeout: 3000 });
    return true;
  });
});

test('should compare a process for a user who may not read its file', async () => {
  const page = await skep.open(`#/editor?process=${processKey}`, { user: 'paul' });

  await (await showPanel(page, 'Changes')).getByText('Version 1 and the draft. The files are identical.').waitFor();
});

test('should say which permission a run needs', async () => {
  for (const [name, content, label] of [
    ['sum.bpmn', script('summing', '1'), 'Start'],
    ['pricing.dmn', pricing(), 'Evaluate'],
  ]) {
    const page = await skep.edit(name, content, { user: 'paul' });

    const control = button(await showPanel(page, 'Run'), label);

    assert.equal(await control.isDisabled(), true);
    assert.match(await control.getAttribute('title'), /EVALUATE on EXPRESSION/);
  }
});

test('should not count the errors of other drafts', async () => {
  const page = await skep.edit('broken.bpmn', script('broken', '1 +'), { user: 'ada' });
  await page.getByRole('tab', { name: 'Problems 1' }).waitFor();
  await page.getByRole('link', { name: 'All files' }).click();

  await openFile(page, 'sound.bpmn', script('sound', '1'));

  await (await showPanel(page, 'Problems')).getByText('No problems found.').waitFor();
});

test('should warn before a deployment changes the rules of an edited file', async () => {
  const half = script('half', 'duration(&quot;P1D&quot;) * 0.5');
  const body = new FormData();
  body.append('resources', new Blob([half]), 'half.bpmn');
  body.append('tenantId', TENANT);
  body.append('rules', '0.5');
  const { deployments } = await skep.broker.api('POST', 'deployments', body);
  const page = await skep.open(`#/editor?process=${deployments[0].processDefinition.processDefinitionKey}`, {
    user: 'admin',
  });
  await shape(page, 'sum').click();
  await page.keyboard.press('ArrowDown');
  await hasStatus(page, 'Draft based on version 1');

  await (await showPanel(page, 'Problems')).getByText('PT12H').waitFor();
  await barButton(page, 'Deploy').click();

  assert.match(await page.getByRole('dialog').getByText('The default version').textContent(), /rules of 0\.5/);
});

test('should warn a user who may not read all files of a staged version', async () => {
  for (const [resourceType, resourceId, permission] of [
    ['COMPONENT', 'operate', 'ACCESS'],
    ['PROCESS_DEFINITION', '*', 'READ_PROCESS_DEFINITION'],
    ['RESOURCE', '*', 'CREATE'],
  ]) {
    const grant = { ownerType: 'USER', ownerId: 'dora', resourceType, resourceId, permissionTypes: [permission] };
    await skep.broker.api('POST', 'authorizations', grant);
  }
  const files = { 'hidden.bpmn': script('hidden', '1'), 'secret.form': form('secret', []) };
  const { deployments } = await deploy(skep.broker, files, TENANT, { path: 'releases' });
  await until(async () => (await versionsOf('process-definitions', { processDefinitionId: 'hidden' })).length);
  const { processDefinitionKey: key } = deployments.find((one) => one.processDefinition).processDefinition;
  const page = await skep.open(`#/editor?process=${key}`, { user: 'dora' });

  await barButton(page, 'Deploy').click();

  await page.getByRole('dialog').getByText('so their changes are left out: secret').waitFor();
  await button(page.getByRole('dialog'), 'Stage anyway').waitFor();
});
