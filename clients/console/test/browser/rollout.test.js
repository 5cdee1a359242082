// Staging a version, rolling it out, and deciding about it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, picture, screenshots, until } from '../support/console.js';
import { property, shape } from '../support/drawing.js';
import { barButton, showPanel, useEditor } from '../support/editor.js';
import { bpmn, part, service } from '../support/models.js';

const DEFAULT = '<default>';
const BLUE = 'blue';
const STAGE = 'Stage for a gradual rollout';

/** Completes at once, unless the price is high. */
const ORDER = bpmn(
  'order',
  'Order',
  [
    part('start', 'Ordered', 'startEvent', 100, 100),
    part('price', 'Price', 'scriptTask', 230, 100, '', '<zeebe:script expression="=amount" resultVariable="price"/>'),
    part('large', 'Large?', 'exclusiveGateway', 360, 100),
    service('review', 'Review', 500, 220),
    part('end', 'Done', 'endEvent', 640, 100),
  ],
  [
    { from: 'start', to: 'price' },
    { from: 'price', to: 'large' },
    { from: 'large', to: 'end', condition: '=price <= 1000' },
    { from: 'large', to: 'review', condition: '=price > 1000' },
    { from: 'review', to: 'end' },
  ],
);

/** Waits in a task, whose job type is the process ID. */
const waiting = (id, taskName, inside = '') =>
  bpmn(
    id,
    id,
    [
      part('start', 'Start', 'startEvent', 100, 100, inside),
      part('work', taskName, 'serviceTask', 240, 100, '', `<zeebe:taskDefinition type="${id}"/>`),
      part('end', 'Done', 'endEvent', 380, 100),
    ],
    [
      { from: 'start', to: 'work' },
      { from: 'work', to: 'end' },
    ],
  );

const skep = useEditor({
  users: { ada: `operate:${DEFAULT},${BLUE}`, lou: 'look', dora: '' },
  settings: ['--zeebe.gateway.multiTenancy.enabled=true', '--camunda.security.authorizations.enabled=true'],
});

const api = (...call) => skep.broker.api(...call);
const open = (address, user = 'ada') => skep.open(address, { user });
const button = (within, name) => within.getByRole('button', { name, exact: true });
const region = (page, name) => page.getByRole('region', { name, exact: true });
const rowOf = (page, section, name) => region(page, section).getByRole('row', { name });
const fileOf = (name, content) => ({ name, mimeType: 'text/xml', buffer: Buffer.from(content) });
const pathOf = (id, tenantId, part = '') => `rollouts/${id}${part}?tenantId=${encodeURIComponent(tenantId)}`;
const statusOf = (id, tenantId = DEFAULT) => api('GET', pathOf(id, tenantId));
const stage = (files, tenantId) => deploy(skep.broker, files, tenantId, { staged: true });
const isScrolling = (page, table) =>
  page.getByRole('group', { name: table }).evaluate((box) => box.scrollWidth > box.clientWidth);
const total = async (filter) => (await api('POST', 'process-instances/search', { filter })).page.totalItems;

async function start(processDefinitionId, count, more = {}) {
  for (let at = 0; at < count; at++)
    await api('POST', 'process-instances', { processDefinitionId, tenantId: DEFAULT, ...more });
}

/** Accepts the dry run of the open migration dialog, and waits until the instances are migrated. */
async function migrate(page, count, target) {
  const dialog = page.getByRole('dialog');
  const instances = `${count} instance${count > 1 ? 's' : ''}`;
  await button(dialog, 'Dry run').waitFor();
  assert.match(await dialog.getByLabel('Target version').locator(':checked').innerText(), target);
  assert.equal(await button(dialog, 'Continue').getAttribute('title'), 'Start the dry run first.');
  await button(dialog, 'Dry run').click();
  await dialog.getByText(`the operation would succeed for ${count} of ${instances}`).waitFor();
  await button(dialog, 'Continue').click();
  await button(dialog, `Migrate ${instances}`).click();
  await page.getByText(`${count} of ${count} done`).waitFor();
}

test('should edit, check, replay, stage, roll out to 5 %, compare and promote', async () => {
  const { deployments } = await deploy(skep.broker, { 'order.bpmn': ORDER });
  await start('order', 3, { variables: { amount: 10 } });
  await start('order', 1, { variables: { amount: 5000 } });
  const page = await open(`#/editor?process=${deployments[0].processDefinition.processDefinitionKey}`);
  const dialog = page.getByRole('dialog');

  // Edit and check.
  await page.getByRole('tab', { name: 'Problems 0' }).waitFor();
  await shape(page, 'price').click();
  await property(page, 'scriptExpression').locator('.cm-content').click();
  await page.keyboard.press('End');
  await page.keyboard.type(' +');
  await page.getByRole('tab', { name: 'Problems 1' }).waitFor();
  await page.keyboard.type(' 5');
  await page.getByRole('tab', { name: 'Problems 0' }).waitFor();

  // Replay.
  await button(await showPanel(page, 'Changes'), 'Replay recent instances').click();
  await dialog.getByText('3 instances of order.').waitFor();
  await button(dialog, 'Close').click();

  // Stage.
  await barButton(page, 'Deploy').click();
  await dialog.getByText('The default version of order is 1.').waitFor();
  await dialog.getByLabel(STAGE).check();
  await screenshots(page, 'rollout-stage');
  await button(dialog, 'Stage').click();
  await page.getByRole('heading', { name: /^Release \d+ Staged$/ }).waitFor();
  await rowOf(page, 'Members', 'order Process 2 Differs from version 1').waitFor();
  await rowOf(page, 'Changes in order.bpmn', /=amount =amount \+ 5/).waitFor();

  // Roll out.
  await button(page, 'Roll out').click();
  await dialog.getByLabel('Share in %').fill('5');
  await button(dialog, 'Start').click();
  await page.getByText('This release gets 5 % of the new instances.').waitFor();
  await start('order', 100, { variables: { amount: 10 } });
  const candidates = await total({ processDefinitionId: 'order', processDefinitionVersion: 2 });
  // Each of the three partitions gives its own share.
  assert.ok(candidates >= 1 && candidates <= 9, String(candidates));

  // Compare.
  await rowOf(page, 'Comparison', `Instances ${100 - candidates} ${candidates}`).waitFor();
  await rowOf(page, 'Comparison', /Instances with incidents 0 0 Too few instances to tell/).waitFor();
  await region(page, 'Changes in order.bpmn').locator('.is-changed[data-element-id="price"]').first().waitFor();
  await rowOf(page, 'Comparison', `Reached end event “Done” ${100 - candidates}`).waitFor();
  await rowOf(page, 'Members', `Differs from version 1 ${candidates} 0`).waitFor();
  await expectAccessible(page);
  await picture(page, 'rollout', 1340);
  await screenshots(page, 'rollout');
  await region(page, 'Comparison').getByRole('link', { name: 'Instances' }).last().click();
  await page.getByRole('heading', { name: new RegExp(`^Instances ?${candidates}$`) }).waitFor();
  await until(async () => {
    const options = await page.getByLabel('Version', { exact: true }).locator('option').allInnerTexts();
    return options.join('; ') === 'All versions; Version 2, rolling out; Version 1, default';
  });
  await region(page, 'Diagram').getByRole('link', { name: 'Rollout' }).click();

  await page.getByText(new RegExp(`^${candidates} instances?, of which 0 had an incident`)).waitFor();
  assert.equal(await button(page, 'Promote').count(), 0);
  await page.getByRole('link', { name: 'Open the release of version 2' }).click();

  // Promote.
  await button(page, 'Promote').click();
  await dialog.getByText('Process order: version 2 instead of version 1').waitFor();
  await screenshots(page, 'rollout-promote');
  await button(dialog, 'Promote release').click();
  await dialog.getByText('1 instance still runs in version 1.').waitFor();
  await button(dialog, 'Migrate instances').click();
  await migrate(page, 1, /version 2$/);

  await rowOf(page, 'Members', 'order Process 2 Default').waitFor();
  await start('order', 5, { variables: { amount: 10 } });
  assert.equal(await total({ processDefinitionId: 'order', processDefinitionVersion: 2 }), candidates + 1 + 5);
  assert.equal((await statusOf('order')).rollout, null);
});

test('should show the stop of a guard until it is confirmed, and migrate the instances back', async () => {
  await deploy(skep.broker, { 'claim.bpmn': waiting('claim', 'Pay') }, BLUE);
  await deploy(skep.broker, { 'claim.bpmn': waiting('claim', 'Pay') });
  await stage({ 'claim.bpmn': waiting('claim', 'Pay twice') }, BLUE);
  const page = await open('#/rollout/claim?tenant=blue');
  const dialog = page.getByRole('dialog');

  await button(page, 'Start rollout').click();
  await dialog.getByLabel('Share in %').fill('100');
  await dialog.getByLabel('Condition').fill('isPilot =');
  await dialog.getByLabel('Guard').check();
  await dialog.getByLabel('Incident limit in %').fill('');
  await dialog.getByLabel('Minimum number of instances').fill('3');
  await button(dialog, 'Start').click();
  await dialog.getByText('Enter a number for “Incident limit in %”.').waitFor();
  await dialog.getByLabel('Incident limit in %').fill('62.5');
  await button(dialog, 'Start').click();
  await dialog.getByText('The condition is not a valid FEEL expression').waitFor();
  await dialog.getByLabel('Condition').fill('isPilot');
  await expectAccessible(page);
  await screenshots(page, 'rollout-start');
  await button(dialog, 'Start').click();
  await page.getByText('Version 2 gets 100 % of the new instances that meet the condition =isPilot.').waitFor();
  await page.getByText('rolls back if 62.5 % more instances fail or stall than in the default version').waitFor();
  const overview = await open('#/');
  await overview.getByRole('row', { name: /Rolling out claim \(blue\) Version 2 gets 100 %/ }).waitFor();

  await start('claim', 3, { tenantId: BLUE, variables: { isPilot: true } });
  await until(async () => {
    const activation = { type: 'claim', tenantIds: [BLUE], timeout: 60_000, maxJobsToActivate: 3, requestTimeout: -1 };
    for (const { jobKey } of (await api('POST', 'jobs/activation', activation)).jobs)
      await api('POST', `jobs/${jobKey}/failure`, { retries: 0, errorMessage: 'Paid twice' });
    return (await total({ processDefinitionId: 'claim', hasIncident: true })) === 3;
  });
  const { message } = await until(async () => (await statusOf('claim', BLUE)).rollout.guardStop);

  assert.match(message, /[23] of 3 instances/);
  await overview.reload();
  await overview.getByRole('alert').getByText(message).waitFor();
  await expectAccessible(overview);
  await screenshots(overview, 'rollout-overview');
  await overview.getByRole('link', { name: 'Review and confirm' }).click();
  await overview.waitForURL(/#\/rollout\/claim\?tenant=blue$/);
  await page.getByRole('alert').getByText(message).waitFor();
  await rowOf(page, 'Comparison', /Job failed, no retries left 0 3/).waitFor();
  assert.equal(await button(page, 'Promote').getAttribute('title'), 'Confirm the rollback first.');
  await expectAccessible(page);
  await screenshots(page, 'rollout-stopped');
  await region(overview, 'Comparison').getByRole('link', { name: 'Open incidents' }).last().click();
  await overview.getByRole('heading', { name: /^Instances ?3$/ }).waitFor();

  const looking = await skep.open('#/rollout/claim?tenant=blue', { user: 'lou', width: 390 });
  for (const name of ['Confirm rollback', 'Roll back', 'Start rollout', 'Promote', 'Migrate to version 1'])
    assert.match(await button(looking, name).getAttribute('title'), /role “operate”/, name);
  for (const table of ['Versions and their running instances', 'Figures of both versions'])
    assert.equal(await isScrolling(looking, table), false, table);
  await expectAccessible(looking);

  await button(page, 'Confirm rollback').click();
  await dialog.getByText('3 instances still run in version 2.').waitFor();
  await screenshots(page, 'rollout-offer');
  await button(dialog, 'Not now').click();
  await page.getByRole('alert').waitFor({ state: 'detached' });
  await button(page, 'Migrate to version 1').click();
  await migrate(page, 3, /version 1, default$/);

  assert.equal(await total({ processDefinitionId: 'claim', tenantId: BLUE, processDefinitionVersion: 1 }), 3);
  assert.equal((await statusOf('claim', BLUE)).rollout, null);
  assert.deepEqual((await statusOf('claim')).withheldVersions, []);
});

test('should offer to recreate jobs whose type has no worker when it migrates back', async () => {
  await deploy(skep.broker, { 'refund.bpmn': waiting('refund', 'Refund') });
  await deploy(skep.broker, { 'refund.bpmn': waiting('refund', 'Refund').replace('type="refund"', 'type="refnud"') });
  await start('refund', 2);
  const page = await open('#/rollout/refund');
  const dialog = page.getByRole('dialog');
  await button(page, 'Roll back').click();
  await button(dialog, 'Roll back to version 1').click();
  await button(dialog, 'Migrate instances').click();

  await button(dialog, 'Dry run').click();
  await dialog.getByText('2 jobs would keep the type “refnud”, which has no worker.').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'rollout-stuck-jobs');
  await button(dialog, 'Recreate jobs without a worker').click();
  await button(dialog, 'Keep the jobs').click();
  await button(dialog, 'Recreate jobs without a worker').click();
  await dialog.getByText('Job created: 2').waitFor();
  await button(dialog, 'Continue').click();
  await button(dialog, 'Migrate 2 instances').click();

  const filter = { processDefinitionId: 'refund', type: 'refund', state: 'CREATED' };
  await until(async () => (await api('POST', 'jobs/search', { filter })).page.totalItems === 2);
});

test('should roll back to any earlier version, unless the default has changed meanwhile', async () => {
  const add = async (name) => {
    await deploy(skep.broker, { 'parcel.bpmn': waiting('parcel', name) });
    await start('parcel', 1);
  };
  await add('Pack');
  await add('Wrap');
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');
  await page
    .getByRole('row', { name: /parcel/ })
    .getByRole('link', { name: 'Rollout' })
    .click();
  await button(page, 'Roll back').click();
  await add('Box');

  await button(dialog, 'Roll back to version 1').click();

  await dialog.getByText('Version 2 is no longer the default').waitFor();
  await button(dialog, 'Cancel').click();
  await page.getByText('Version 3 is the default').waitFor();
  await button(page, 'Roll back').click();
  await button(dialog, 'Roll back to version 2').waitFor();
  await dialog.getByLabel('Version').selectOption('1');
  await screenshots(page, 'rollout-back');
  await button(dialog, 'Roll back to version 1').click();
  await dialog.getByText('2 instances still run in versions 2, 3.').waitFor();
  await button(dialog, 'Migrate instances').click();
  await dialog.getByLabel('parcel, version 2, rolled back').check();
  await button(dialog, 'Next').click();
  await migrate(page, 1, /version 1, default$/);
  assert.equal(await total({ processDefinitionId: 'parcel', processDefinitionVersion: 1 }), 2);

  await rowOf(page, 'Changes in the model', /Pack Box/).waitFor();
  await page.getByLabel('Candidate').selectOption('2');
  await rowOf(page, 'Changes in the model', /Pack Wrap/).waitFor();
  await page.getByLabel('Baseline').selectOption('2');
  await rowOf(page, 'Changes in the model', /Wrap Pack/).waitFor();

  await page.getByRole('main').getByRole('link', { name: 'Processes' }).click();
  await page.getByRole('row', { name: /parcel 1 Default 2 other versions Version 3 rolled back/ }).waitFor();
  await button(page, '2 other versions').click();
  await page.getByRole('row', { name: /parcel 3 Rolled back/ }).waitFor();
  await page.setViewportSize({ width: 900, height: 900 });
  await expectAccessible(page);
  await screenshots(page, 'rollout-processes');
  assert.equal(await isScrolling(page, 'Deployed files'), false);
});

test('should say what staging does, and not overwrite a rollout that has changed meanwhile', async () => {
  const first = waiting('report', 'Write');
  const timer = '<bpmn:timerEventDefinition><bpmn:timeCycle>R/P1D</bpmn:timeCycle></bpmn:timerEventDefinition>';
  await deploy(skep.broker, { 'report.bpmn': first });
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');
  const upload = page.getByLabel('Stage files');
  await page.getByLabel('Deploy to tenant').selectOption(DEFAULT);
  await page.getByLabel(STAGE).check();

  await upload.setInputFiles(fileOf('report.bpmn', first));
  await page.getByText('Nothing was staged, because the files equal the default versions').waitFor();
  await stage({ 'report.bpmn': waiting('report', 'Write', timer), 'fresh.bpmn': waiting('fresh', 'Begin') });
  await page.goto(`${skep.broker.url}#/rollout/fresh`);
  await page.getByText('The process has no default version.').waitFor();
  assert.match(await button(page, 'Start rollout').getAttribute('title'), /^Promote a version first/);
  await button(page, 'Promote').click();
  await button(dialog, 'Promote version 1').click();
  await page.getByText('Version 1 is the default, and gets all new instances.').waitFor();

  const { warnings } = await api('PATCH', pathOf('report', DEFAULT), { percent: 5, condition: 'isPilot' });
  assert.ok(warnings.length > 0);
  await page.goto(`${skep.broker.url}#/rollout/report`);
  for (const warning of warnings) await region(page, 'New instances').getByText(warning).waitFor();
  await button(page, 'Change rollout').click();
  await dialog.getByLabel('Share in %').fill('12.25');
  await dialog.getByLabel('Condition').fill('');
  await api('PATCH', pathOf('report', DEFAULT), { percent: 50 });
  await button(dialog, 'Save').click();
  await dialog.getByText('It is now: version 2 gets 50 % of the new instances').waitFor();
  await button(dialog, 'Save').click();
  await page.getByText('Version 2 gets 12.25 % of the new instances.').waitFor();

  const { defaultVersion } = await statusOf('report');
  await page.goto(`${skep.broker.url}#/editor?process=${defaultVersion.processDefinitionKey}`);
  await barButton(page, 'Deploy').click();
  await dialog.getByText('The default version of report is 1. Version 2 is rolling out.').waitFor();
  await dialog.getByText('ends the rollout of version 2').waitFor();
  await button(dialog, 'Deploy anyway').waitFor();
  await page.goto(`${skep.broker.url}#/rollout/report`);
  await button(page, 'Roll back').click();
  await dialog.getByText('The rollout of version 2 ends. Version 1 stays the default').waitFor();
  await button(dialog, 'Roll back to version 1').click();
  await rowOf(page, 'Versions', /Version 2 Rolled back/).waitFor();

  await page.goto(`${skep.broker.url}#/rollout/unknown`);
  await page.getByText('This process is not deployed').waitFor();
});

test('should apply a rollout to the starts of a process without a start form', async () => {
  await deploy(skep.broker, { 'voucher.bpmn': waiting('voucher', 'Pay') });
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');
  const inCandidate = () => total({ processDefinitionId: 'voucher', processDefinitionVersion: 2 });
  await stage({ 'voucher.bpmn': waiting('voucher', 'Pay back') });
  await api('PATCH', pathOf('voucher', DEFAULT), { percent: 100 });

  await page.goto(`${skep.broker.url}#/processes`);
  await button(page.getByRole('row', { name: /voucher/ }).first(), 'Start').click();
  await button(dialog, 'Start').click();
  await until(async () => (await inCandidate()) === 1);

  await page.waitForURL(/#\/instance\/\d+/);
  await page.goto(`${skep.broker.url}#/tasks`);
  await button(page, 'Start a process').click();
  await page.getByRole('button', { name: /^Start voucher/ }).click();
  await button(dialog, 'Start').click();
  await until(async () => (await inCandidate()) === 2);
});

test('should warn before an upload ends a running rollout', async () => {
  await deploy(skep.broker, { 'quote.bpmn': waiting('quote', 'Ask') }, BLUE);
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');
  async function upload(tenantId, taskName, { encoding = 'utf8' } = {}) {
    const label = 'Deploy files';
    const text = waiting('quote', taskName).replace(/^<\?xml.*?\?>/, '\uFEFF');
    await page.getByLabel('Deploy to tenant').selectOption(tenantId);
    await until(async () => !(await page.getByLabel(label).inputValue()));
    await page.getByLabel(label).setInputFiles(fileOf('offer.bpmn', Buffer.from(text, encoding)));
  }
  const versions = async () => {
    const { defaultVersion, rollout, withheldVersions } = await statusOf('quote', BLUE);
    return [defaultVersion.version, rollout?.version, withheldVersions.length];
  };
  await stage({ 'quote.bpmn': waiting('quote', 'Ask twice') }, BLUE);
  await api('PATCH', pathOf('quote', BLUE), { percent: 5 });

  await upload(DEFAULT, 'Ask elsewhere');
  await page.getByText('offer.bpmn deployed').waitFor();

  await upload(BLUE, 'Ask again', { encoding: 'utf16le' });
  await dialog.getByText('a new version of quote gets all new instances, and ends the rollout of version 2.').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'rollout-upload');
  await button(dialog, 'Cancel').click();
  assert.deepEqual(await versions(), [1, 2, 1]);

  await upload(BLUE, 'Ask again');
  await dialog.getByLabel(STAGE).check();
  await button(dialog, 'Stage').click();
  await rowOf(page, 'Members', 'quote Process 3 Differs from version 1').waitFor();
  assert.deepEqual(await versions(), [1, 2, 2]);

  await page.goto(`${skep.broker.url}#/processes`);
  await upload(BLUE, 'Ask at once');
  await button(dialog, 'Deploy anyway').click();
  await dialog.waitFor({ state: 'detached' });
  await page.getByText('offer.bpmn deployed').waitFor();
  assert.deepEqual((await versions()).slice(0, 2), [4, undefined]);
});

test('should say that instances may still run if they cannot be counted', async () => {
  for (const [resourceType, resourceId, permission] of [
    ['COMPONENT', 'operate', 'ACCESS'],
    ['RESOURCE', '*', 'CREATE'],
    ['PROCESS_DEFINITION', 'loan', 'READ_PROCESS_DEFINITION'],
    ['PROCESS_DEFINITION', 'order', 'READ_PROCESS_INSTANCE'],
  ])
    await api('POST', 'authorizations', {
      ownerType: 'USER',
      ownerId: 'dora',
      resourceType,
      resourceId,
      permissionTypes: [permission],
    });
  await deploy(skep.broker, { 'loan.bpmn': waiting('loan', 'Lend') });
  await deploy(skep.broker, { 'loan.bpmn': waiting('loan', 'Lend more') });
  await start('loan', 1);
  const page = await open('#/rollout/loan', 'dora');
  const dialog = page.getByRole('dialog');
  const uncounted = /Instances may still run in other versions.* READ_PROCESS_INSTANCE on PROCESS_DEFINITION “loan”/;
  await region(page, 'Versions').getByText('Earlier versions may also have running instances.').waitFor();

  await button(page, 'Roll back').click();
  await button(dialog, 'Roll back to version 1').click();
  await page.getByRole('dialog', { name: 'Rolled back to version 1' }).getByText(uncounted).waitFor();
  await screenshots(page, 'rollout-uncounted');
  await button(dialog, 'Close').click();
  await rowOf(page, 'Versions', /Version 2 Rolled back – –/).waitFor();

  await button(page, 'Promote').click();
  await button(dialog, 'Promote version 2').click();
  await page.getByRole('dialog', { name: 'Version 2 is the default' }).getByText(uncounted).waitFor();
});
