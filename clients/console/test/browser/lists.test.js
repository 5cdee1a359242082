// Overview, Instances and Processes over a real broker.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { MANY } from '../support/instance-models.js';
import { bpmn, ORDER_FORM, part, PAYOUT, service } from '../support/models.js';

const skep = useConsole({ users: { ada: 'operate', lou: 'look', rita: '' } });
const api = (...call) => skep.broker.api(...call);
const open = (address, options) => skep.open(address, { user: 'ada', ...options });
const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const total = async (filter, entity = 'process-instances') =>
  (await api('POST', `${entity}/search`, { filter })).page.totalItems;
const rows = (page, count) => until(async () => (await page.locator('tbody tr').count()) === count);

/** Two tasks in a row. */
const model = (id, name = id) =>
  bpmn(
    id,
    name,
    [
      part('start', 'Start', 'startEvent', 60, 100),
      service(`${id}-pack`, 'Pack', 200, 100),
      service(`${id}-ship`, 'Ship', 360, 100),
    ],
    [
      { from: 'start', to: `${id}-pack` },
      { from: `${id}-pack`, to: `${id}-ship` },
    ],
  );
const calling = (id, called) =>
  bpmn(
    id,
    id,
    [
      part('start', 'Start', 'startEvent', 60, 100),
      part(`${id}-call`, 'Call', 'callActivity', 200, 100, '', `<zeebe:calledElement processId="${called}"/>`),
    ],
    [{ from: 'start', to: `${id}-call` }],
  );
const add = (id, name) => deploy(skep.broker, { [`${id}.bpmn`]: model(id, name) });

const start = (id, count, more = () => ({})) =>
  Promise.all(
    Array.from(
      { length: count },
      async (_, at) =>
        (await api('POST', 'process-instances', { processDefinitionId: id, ...more(at) })).processInstanceKey,
    ),
  );
const suspend = (keys) => Promise.all(keys.map((key) => api('POST', `process-instances/${key}/suspension`)));

/** Does something with so many jobs, wherever they are. */
async function jobs(type, count, action, body = () => ({})) {
  for (let done = 0; done < count;)
    await work(skep.broker, type, count - done, (job) => api('POST', `jobs/${job.jobKey}/${action}`, body(done++)));
}
const fail = (type, count, message) =>
  jobs(type, count, 'failure', (at) => ({ retries: 0, errorMessage: message(at) }));

async function saved(page, control) {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return readFile(await download.path());
}
const csvOf = async (page, scope = page) => String(await saved(page, button(scope, 'Save as CSV')));

/** Selects all that a list has, and presses a button. */
async function forAll(page, query, command) {
  await page.goto(`${skep.broker.url}#/instances?${query}`);
  await page.reload();
  await page
    .getByRole('checkbox', { name: /^Select \d/ })
    .first()
    .check();
  await button(page, /^Select all/).click();
  await button(page.getByRole('region', { name: 'Selection' }), command).click();
}

async function confirm(page, verb, count, items = 'instances') {
  await button(page, `${verb} ${count} ${items}`).click();
  await page.getByText(`${count} of ${count} done`).waitFor();
  await button(page.locator('.batch'), 'Dismiss').click();
}

test('should say what to do while nothing is deployed', async () => {
  const page = await open('#/');
  await page.getByText('No process is deployed').waitFor();

  await page.getByRole('link', { name: /running/ }).click();

  await page.getByText('Nothing is deployed yet').waitFor();
});

test('should list the instances with an error pattern, and retry them', async () => {
  await add('pay', 'Payment');
  await start('pay', 34, (at) => ({ businessId: `ORD-${1000 + at}` }));
  await fail('pay-pack', 30, (at) => `Payment for order ${at * 7} failed: connection refused`);
  await fail('pay-pack', 1, () => 'Payment for order of Ada failed: connection refused');
  await fail('pay-pack', 1, () => ' ');
  const page = await open('#/');

  await page
    .locator('.figures')
    .getByRole('link', { name: /^32\s+with an incident/ })
    .waitFor();
  assert.match(await csvOf(page, page.getByRole('region', { name: 'Processes' })), /pay,Payment,34,32,/);
  await expectAccessible(page);
  await screenshots(page, 'overview');
  const list = (query) => page.goto(`${skep.broker.url}#/instances?${new URLSearchParams(query)}`);
  await list({ cause: ' ' });
  await rows(page, 1);
  await list({ process: 'pay', at: 'pay-pack' });
  await rows(page, 32);
  await list({ cause: 'Payment for order # failed: connection refused' });
  await rows(page, 30);
  await page.getByText('Payment for order 7 failed').waitFor();

  await page.getByLabel('Select this page').check();
  await button(page, 'Retry incidents').click();
  await confirm(page, 'Retry', 30, 'incidents');

  assert.equal(await total({ processDefinitionId: 'pay', hasIncident: true }), 2);
});

test('should warn of typos in a deployed model, and count the incidents that a retry brings back', async () => {
  await deploy(skep.broker, { 'outer.bpmn': calling('outer', 'inner') });
  const page = await open('#/processes');
  const file = { name: 'inner.bpmn', mimeType: 'text/xml', buffer: Buffer.from(calling('inner', 'outr')) };

  await page.getByLabel('Deploy files').setInputFiles(file);
  await page.getByText('inner.bpmn deployed').waitFor();
  // A deployment leaves its warnings out if the history answers late, so it is repeated until they come.
  await until(async () => {
    await until(async () => !(await page.getByLabel('Deploy files').inputValue()));
    const deployed = page.waitForResponse('**/v2/deployments');
    await page.getByLabel('Deploy files').setInputFiles(file);
    return (await (await deployed).json()).warnings;
  });
  await page.getByText('inner.bpmn unchanged').waitFor();
  await page.getByText("The process 'outr' is not deployed. Did you mean 'outer'?").waitFor();
  const warnings = page.getByRole('region', { name: 'Warnings for inner' });
  await warnings.getByLabel(/^Call, Warning: The process 'outr'/).click();
  await warnings.locator('p[aria-current=true]').getByText('Element inner-call').waitFor();
  await warnings.locator('.diagram-badge.warning').waitFor();
  await screenshots(page, 'warnings-on-diagram');

  await start('outer', 2);
  await button(page.getByRole('row').filter({ hasText: 'outer.bpmn' }), 'Delete').click();
  await button(page, 'Delete this version').click();
  await page.getByText('cannot be deleted, and this one has 2').waitFor();
  await page.keyboard.press('Escape');

  await page.goto(`${skep.broker.url}#/instances?process=outer`);
  await rows(page, 2);
  await page.getByLabel('Select this page').check();
  await button(page, 'Retry incidents').click();
  await button(page, 'Retry 2 incidents').click();
  await page.getByText('incidents came back in 2 instances').waitFor();
  await screenshots(page, 'retry-result');
  await page.getByRole('status').getByRole('link', { name: '2 instances' }).click();
  await until(async () => (await page.locator('tbody tr').filter({ hasText: 'inner' }).count()) === 2);
});

test('should lead from jobs that nobody asks for to their workers', async () => {
  await add('idle');
  await start('idle', 2);
  const page = await open('#/');

  await page.getByRole('group', { name: 'Paused or stuck' }).getByRole('link', { name: 'idle-pack' }).click();

  assert.match(page.url(), /#\/workers\?type=idle-pack$/);
});

test('should not call a cluster healthy while a broker is away', async () => {
  const page = await skep.open(null, { user: 'admin' });
  const topology = await skep.broker.api('GET', 'topology');
  await page.route('**/v2/topology', (route) => route.fulfill({ json: { ...topology, clusterSize: 2 } }));

  await page.goto(skep.broker.url);

  await page.getByText('1 broker, 3 partitions, 1 broker is unreachable').waitFor();
});

test('should repeat before a batch how the filter was read', async () => {
  await add('reading');
  await start('reading', 3, (at) => ({ variables: { amount: 50 * (at + 1) } }));
  const page = await open('#/instances');

  await forAll(page, 'process=reading&variable=amount%3E50', 'Suspend');

  const conditions = page.getByRole('dialog').getByRole('list', { name: 'Filter conditions' });
  await conditions.waitFor();
  assert.deepEqual(await conditions.getByRole('listitem').allInnerTexts(), [
    'process is "reading"',
    'variable "amount" is greater than the number 50',
  ]);
  await expectAccessible(page);
  await confirm(page, 'Suspend', 2);
});

test('should find by key, business id and variable, and say what it does not understand', async () => {
  await add('find', 'Order');
  const cases = [
    { businessId: '4711000123', variables: { amount: 20, zip: '8001', customer: { name: 'Ada' } } },
    { businessId: 'B-2', variables: { amount: 1000, zip: 8001, customer: { name: '<b>Bob</b>' } } },
    { businessId: 'B-3', variables: { amount: 10_000.5, zip: '3011' }, tags: ['vip'] },
  ];
  const keys = await start('find', 3, (at) => cases[at]);
  const page = await open('#/instances?process=find');
  async function finds(text, ...expected) {
    await page.getByLabel('Find instances').fill(text);
    await button(page, 'Find').click();
    const remove = page.getByRole('link', { name: /^Remove / });
    await remove.waitFor();
    await until(
      async () =>
        String((await page.locator('tbody td.mono').allInnerTexts()).sort()) ===
        String(expected.map((at) => keys[at]).sort()),
    );
    await remove.click();
    await remove.waitFor({ state: 'detached' });
  }

  await finds('amount>1000', 2);
  await finds('amount >= 1000', 1, 2);
  await finds('amount!=20', 1, 2);
  await finds('zip=8001', 0, 1);
  await finds('zip="8001"', 0);
  await finds('zip=80*', 0, 1);
  await finds('customer.name=Ada', 0);
  await finds('customer.name!=*', 2);
  await finds('B-*', 1, 2);
  await finds('4711000123', 0);
  await finds(keys[1], 1);
  await page.getByLabel('Find instances').fill('amount=>5');
  await page.keyboard.press('Enter');
  await page
    .getByRole('alert')
    .getByText(/amount=>5.*Use a variable as name=value/)
    .waitFor();

  await button(page, 'More filters').click();
  await page.getByLabel('Variable', { exact: true }).fill('amount<20000');
  await page.getByLabel('Tag', { exact: true }).fill('vip');
  await expectAccessible(page);
  await screenshots(page, 'instances-filters');
  await button(page, 'Apply').click();
  await page.reload();
  await rows(page, 1);
  assert.match(await page.locator('tbody').innerText(), /B-3/);

  await page.goto(`${skep.broker.url}#/instances?process=find&sort=businessId`);
  await rows(page, 3);
  await button(page, 'Columns').click();
  await page.getByRole('checkbox', { name: 'amount' }).check();
  await page.getByLabel('Other variables').fill('customer.name');
  await button(page, 'Show').click();
  await until(
    async () => String(await page.locator('.variable-cell').allInnerTexts()) === '20,Ada,1000,<b>Bob</b>,10000.5,',
  );
  assert.match(await csvOf(page), /Tenant,amount,customer.name,Duration \(s\)\r\n.*,20,Ada,[\d.]*\r\n/);
});

test('should page, save the whole list, and sort by duration', async () => {
  await add('long');
  const [first] = await start('long', 1);
  const others = await start('long', 54);
  // It began before the other and ends after it.
  for (const key of [others[0], first]) await api('POST', `process-instances/${key}/cancellation`);
  const page = await open('#/instances?process=long');

  await rows(page, 50);
  await button(page, 'Next').click();
  await rows(page, 5);
  assert.equal((await csvOf(page)).trim().split('\r\n').length, 56);
  await page.getByRole('link', { name: 'Duration', exact: true }).click();

  await until(
    async () => String((await page.locator('tbody td.mono').allInnerTexts()).slice(0, 2)) === `${first},${others[0]}`,
  );
});

test('should count all versions on the diagram, and migrate and modify those of one', async () => {
  await add('c', 'Parcel');
  await start('c', 2);
  await add('c', 'Parcel again');
  await start('c', 3);
  await fail('c-pack', 1, () => 'No box of size 7');
  await add('c', 'Parcel once more');
  const page = await open('#/instances?process=c&state=active');

  await page.getByRole('heading', { name: 'Parcel once more, version 3' }).waitFor();
  await page.getByText('Counts cover all versions').waitFor();
  await page.locator('[data-element-id="c-pack"].is-incident[aria-label*="4 running"]').waitFor();
  await page
    .getByRole('checkbox', { name: /^Select \d/ })
    .first()
    .check();
  await expectAccessible(page);
  await screenshots(page, 'instances');
  await button(page, 'Clear selection').click();
  await page.locator('[data-element-id="c-ship"]').click();
  await page.getByText('No instance matches').waitFor();
  await page.getByLabel('Version', { exact: true }).selectOption('1');
  await rows(page, 2);

  await forAll(page, 'process=c', 'Modify');
  await page.getByLabel('Parcel again, version 2').check();
  await button(page, 'Next').click();
  await page.getByLabel('Target element').selectOption('Ship');
  await button(page, 'Next').click();
  await confirm(page, 'Modify', 3);
  assert.equal(await total({ elementId: 'c-ship', state: 'ACTIVE' }, 'element-instances'), 3);
  await forAll(page, 'process=c&version=1', 'Migrate');
  await button(page.getByRole('dialog'), 'Continue').click();
  await confirm(page, 'Migrate', 2);

  assert.equal(await total({ processDefinitionId: 'c', processDefinitionVersion: 3 }), 2);
  assert.equal(await total({ processDefinitionId: 'c', processDefinitionVersion: 2 }), 3);
});

test('should show an incident on the collapsed sub-process around it', async () => {
  const inner = `<bpmn:startEvent id="in"/><bpmn:sequenceFlow id="on" sourceRef="in" targetRef="charge"/>
    <bpmn:serviceTask id="charge"><bpmn:extensionElements><zeebe:taskDefinition type="charge"/></bpmn:extensionElements></bpmn:serviceTask>`;
  const parts = [
    part('start', 'Start', 'startEvent', 60, 100),
    part('sub', 'Take the money', 'subProcess', 200, 100, inner),
  ];
  await deploy(skep.broker, { 'sub.bpmn': bpmn('collapsed', 'Collapsed', parts, [{ from: 'start', to: 'sub' }]) });
  await start('collapsed', 1);
  await fail('charge', 1, () => 'No money');

  const page = await open('#/instances?process=collapsed');

  await page.locator('[data-element-id="sub"].is-incident').waitFor();
});

test('should suspend, resume, cancel and delete none but those in the list', async () => {
  await add('a');
  await start('a', 1);
  for (const type of ['a-pack', 'a-ship']) await jobs(type, 1, 'completion');
  await start('a', 3);
  await suspend(await start('a', 2));
  const page = await open(null);

  await forAll(page, 'process=a&state=suspended', 'Cancel');
  await confirm(page, 'Cancel', 2);
  await forAll(page, 'process=a&state=canceled', 'Cancel');
  await page.getByText('No instance in this selection').waitFor();
  await button(page, 'Delete').click();
  await confirm(page, 'Delete', 2);
  assert.equal(await total({ processDefinitionId: 'a', state: 'ACTIVE' }), 3);
  assert.equal(await total({ processDefinitionId: 'a', state: 'COMPLETED' }), 1);

  await forAll(page, 'process=a', 'Suspend');
  await confirm(page, 'Suspend', 3);
  await forAll(page, 'process=a&state=suspended', 'Resume');
  await confirm(page, 'Resume', 3);
  await suspend(await start('a', 1));
  await forAll(page, 'process=a', 'Cancel');
  await confirm(page, 'Cancel', 4);

  await forAll(page, 'process=a&state=canceled', 'Restart');
  await button(page, 'Restart 4 instances').click();
  await page.getByText('4 instances restarted').waitFor();
  assert.equal(await total({ processDefinitionId: 'a', state: 'ACTIVE' }), 4);

  await forAll(page, 'process=a&state=canceled', 'Erase');
  await button(page, 'Erase 4 instances').click();
  const receipt = page.getByRole('dialog', { name: 'Erasure receipt' });
  await receipt.getByText(/^Erased 4 instances and 0 documents\. The values will be removed/).waitFor();
  await receipt.getByText('the request names no value to search for').waitFor();
  const saved = page.waitForEvent('download');
  await button(page, 'Download receipt').click();
  assert.match((await saved).suggestedFilename(), /^erasure-\d+\.json$/);
  await receipt.getByRole('button', { name: 'Close' }).last().click();
  await until(async () => (await total({ processDefinitionId: 'a', state: 'TERMINATED' })) === 0);
  const cluster = await open('#/cluster', { user: 'admin' });
  await cluster.getByRole('region', { name: 'Last erasure' }).waitFor();
});

test('should erase a person by value, after saying what that removes', async () => {
  await add('person');
  const [ended] = await start('person', 2, () => ({ variables: { email: 'grace@example.com' } }));
  await api('POST', `process-instances/${ended}/cancellation`);
  await until(async () => (await total({ processDefinitionId: 'person', state: 'TERMINATED' })) === 1);
  const page = await open('#/erasure');
  await page.getByLabel('Values').fill('abc');
  await button(page, 'Find data').click();
  await page.getByText('to be a string of 4 to 256 characters').waitFor();

  await page.getByLabel('Values').fill(' grace@example.com \n\n');
  await button(page, 'Find data').click();
  await page.getByText('Still running, and not erased: 1 instance.').waitFor();
  await page.getByText('Matches', { exact: true }).click();
  await page.getByText(`person ${ended}: variable email`).waitFor();
  await expectAccessible(page);
  await button(page, 'Erase').click();

  const receipt = page.getByRole('dialog', { name: 'Erasure receipt' });
  await receipt.getByText(/^Erased 1 instance and 0 documents/).waitFor();
  for (const place of ['variables', 'causes'])
    await receipt.getByRole('row', { name: new RegExp(`^${place} .*The process instance is still running`) }).waitFor();
  await until(async () => (await total({ processDefinitionId: 'person' })) === 1);
});

test('should confirm the count of the dry run, and change nothing if it differs', async () => {
  await add('more');
  await start('more', 1);
  const { items } = await api('POST', 'process-instances/search', { filter: { processDefinitionId: 'more' } });
  const page = await open(null);
  await page.route('**/process-instances/search', (route) =>
    route.fulfill({ json: { items, page: { totalItems: 10_000, hasMoreTotalItems: true } } }),
  );

  await page.route('**/cancellation/dry-run', (route) =>
    route.fulfill({ json: { selectedCount: 12_345, matches: [] } }),
  );

  await forAll(page, '', 'Cancel');
  await page.getByText('All 10,000+ selected').waitFor();
  await button(page, 'Cancel 12,345 instances').click();

  await page.getByText('Expected the request to select a count of 12345').waitFor();
  assert.equal(await total({ processDefinitionId: 'more', state: 'ACTIVE' }), 1);
});

test('should show rows while nothing else is answered, and offer no command to who only looks', async () => {
  await add('look');
  await start('look', 2);
  const page = await open(null, { user: 'lou' });
  await page.route(/statistics|process-definitions/, () => {});

  await page.goto(`${skep.broker.url}#/instances?process=look`);
  await page.getByLabel('Select this page').check();

  assert.match(await button(page, 'Cancel').getAttribute('title'), /requires the role “operate”/);
  await page.goto(`${skep.broker.url}#/processes`);
  await page.getByText('You cannot deploy files').waitFor();
});

test('should deploy, tell who did, download, start and delete versions', async () => {
  const latin = Buffer.from(model('files', 'Prüfen').replace('UTF-8', 'ISO-8859-1'), 'latin1');
  const form = Buffer.from(`\uFEFF${ORDER_FORM}`);
  const file = (name, content) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });
  const page = await open('#/processes');
  const row = (text) => page.getByRole('row').filter({ hasText: text });

  await page
    .getByLabel('Deploy files')
    .setInputFiles([file('files.bpmn', latin), file('entry.form', form), file('payout.dmn', PAYOUT)]);
  await row('files.bpmn').getByText('by ada').waitFor();
  assert.deepEqual(await saved(page, button(row('files.bpmn'), 'Download')), latin);
  assert.match(await csvOf(page), /,files,Prüfen,1,,files.bpmn,<default>,ACTIVE,\d{4}-.*,ada/);
  await button(row('files.bpmn'), 'Diagram').click();
  await page.locator('dialog [data-element-id="files-pack"]').waitFor();
  await button(page, 'Close').click();

  await deploy(skep.broker, { 'second.bpmn': model('files', 'Check') });
  await button(row('second.bpmn'), '1 other version').click();
  await button(row('second.bpmn'), 'Delete').click();
  await button(page, 'Delete this version').click();
  await row('second.bpmn').getByText('Deleted').waitFor();
  assert.equal(await button(row('second.bpmn'), 'Start').count(), 0);
  await expectAccessible(page);
  await screenshots(page, 'processes');
  await page.getByLabel('Filter by name').fill('prüf');
  await rows(page, 2);
  await button(row('files.bpmn'), 'Start').click();
  await button(page.getByRole('dialog'), 'Start').click();
  await page.waitForURL(/#\/instance\/\d+/);
  assert.equal(await total({ processDefinitionId: 'files', processDefinitionVersion: 1 }), 1);

  await page.goto(`${skep.broker.url}#/processes?show=forms`);
  assert.deepEqual(await saved(page, button(row('entry.form'), 'Download')), form);
  await button(row('entry.form'), 'Show').click();
  await page.getByRole('dialog').locator('.fjs-form').waitFor();
  await button(page, 'Close').click();
  await page
    .getByRole('navigation', { name: 'File types' })
    .getByRole('link', { name: /^Decisions/ })
    .click();
  await button(row('payout.dmn'), 'Show').click();
  await page.waitForURL(/#\/decision-definition\/\d+/);
});

test('should apply an operation to all instances except a deselected one', async () => {
  await add('except');
  await start('except', 53);
  const page = await open('#/instances?process=except');
  const box = page.getByRole('checkbox', { name: /^Select \d/ }).first();
  await box.check();
  await button(page, /^Select all/).click();
  const spared = (await box.getAttribute('aria-label')).replace('Select ', '');

  await box.uncheck();

  await page.getByText('52 of 53 selected').waitFor();
  await button(page.getByRole('region', { name: 'Selection' }), 'Cancel').click();
  await page.getByText(`instance key is not ${spared}`).waitFor();
  await confirm(page, 'Cancel', 52);
  const { items } = await api('POST', 'process-instances/search', {
    filter: { processDefinitionId: 'except', state: 'ACTIVE' },
  });
  assert.deepEqual(
    items.map((one) => one.processInstanceKey),
    [spared],
  );
});

test('should say that an incident is in a called instance that the user may not read', async () => {
  await add('hidden');
  await deploy(skep.broker, { 'visible.bpmn': calling('visible', 'hidden') });
  const [key] = await start('visible', 1);
  await fail('hidden-pack', 1, () => 'Out of boxes');
  for (const [resourceType, resourceId, ...permissionTypes] of [
    ['COMPONENT', 'operate', 'ACCESS'],
    ['BATCH', '*', 'CREATE', 'READ'],
    ['PROCESS_DEFINITION', 'visible', 'READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE', 'UPDATE_PROCESS_INSTANCE'],
  ])
    await api('POST', 'authorizations', {
      ownerType: 'USER',
      ownerId: 'rita',
      resourceType,
      resourceId,
      permissionTypes,
    });

  const page = await open(`#/instance/${key}`, { user: 'rita' });

  await page.getByText('A called instance that you do not have permission to view has an incident.').waitFor();
  await page.goto(`${skep.broker.url}#/instances?process=visible`);
  await page.getByLabel('Select this page').check();
  await button(page, 'Retry incidents').click();
  await page.getByText('No incident can be retried.').waitFor();

  await add('visible');
  await start('visible', 1);
  await fail('visible-pack', 1, () => 'Out of boxes');
  await page.reload();
  await page.getByRole('heading', { name: /^Instances ?2$/ }).waitFor();
  await page.getByLabel('Select this page').check();
  await button(page, 'Retry incidents').click();
  await button(page, 'Retry 1 incident').click();
  await page.getByText('Incidents remain in 1 instance.').waitFor();
});

test('should list the version of a form that is not staged first', async () => {
  const form = (label) => JSON.stringify({ id: 'claim', type: 'default', components: [{ type: 'text', text: label }] });
  await deploy(skep.broker, { 'claim.form': form('First') });
  const body = new FormData();
  body.append('tenantId', '<default>');
  body.append('staged', 'true');
  body.append('resources', new Blob([model('claims', 'Claims')]), 'claims.bpmn');
  body.append('resources', new Blob([form('Second')]), 'claim.form');
  await skep.broker.api('POST', 'deployments', body);

  const page = await open('#/processes?show=forms');

  await button(page.getByRole('row', { name: /^claim 1 1 other version/ }), '1 other version').click();
  await page.getByRole('row', { name: /^claim 2 Staged or rolled back/ }).waitFor();
});

test('should count the items of a multi-instance activity on the diagram, without its body', async () => {
  await deploy(skep.broker, { 'many.bpmn': MANY });
  for (const count of [2, 3])
    await api('POST', 'process-instances', { processDefinitionId: 'many', variables: { count } });

  const page = await open('#/instances?process=many&state=active');

  await page.locator('[data-element-id="send"][aria-label*="5 running"]').waitFor();
});
