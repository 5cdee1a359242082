// The Incidents page over a real broker.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const EXPENSE = bpmn(
  'expense',
  'Expense claim',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    {
      ...part('Gateway_0z4dryr', 'Large amount?', 'exclusiveGateway', 180, 100),
      attributes: 'default="Gateway_0z4dryr-book"',
    },
    service('book', 'Book', 320, 100),
    service('review', 'Review', 320, 220),
  ],
  [
    { from: 'start', to: 'Gateway_0z4dryr' },
    { from: 'Gateway_0z4dryr', to: 'book' },
    { from: 'Gateway_0z4dryr', to: 'review', condition: '=amount > 100' },
  ],
);
const MAPPED =
  '<zeebe:taskDefinition type="transfer"/><zeebe:ioMapping><zeebe:input source="=bank" target="to"/></zeebe:ioMapping>';
const PAYOUT = bpmn(
  'payout',
  'Payout',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    part('transfer', 'Transfer money', 'serviceTask', 200, 100, '', MAPPED),
  ],
  [{ from: 'start', to: 'transfer' }],
);

const SHOP = bpmn(
  'shop',
  'Shop',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    part('fork', '', 'parallelGateway', 160, 100),
    service('mail', 'Send mail', 280, 100),
    service('charge', 'Charge card', 280, 220),
  ],
  [
    { from: 'start', to: 'fork' },
    { from: 'fork', to: 'mail' },
    { from: 'fork', to: 'charge' },
  ],
);

const skep = useConsole({
  prepare: (broker) => deploy(broker, { 'expense.bpmn': EXPENSE, 'payout.bpmn': PAYOUT, 'shop.bpmn': SHOP }),
});
const api = (...call) => skep.broker.api(...call);
const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const groups = (page) => page.getByRole('group', { name: 'Incident groups' }).locator('tbody tr');
const total = async (entity, filter) => (await api('POST', `${entity}/search`, { filter })).page.totalItems;

async function start(processDefinitionId, count, variablesOf) {
  for (let from = 0; from < count; from += 50)
    await Promise.all(
      Array.from({ length: Math.min(50, count - from) }, (_, at) =>
        api('POST', 'process-instances', { processDefinitionId, variables: variablesOf(from + at) }),
      ),
    );
}

/** Ends this many transfers, and returns their jobs. */
async function transfers(count, action, bodyOf) {
  const all = [];
  while (all.length < count) all.push(...(await work(skep.broker, 'transfer', count - all.length, () => {})));
  await Promise.all(all.map((job) => api('POST', `jobs/${job.jobKey}/${action}`, bodyOf(job))));
  return all;
}
const refuse = (count) =>
  transfers(count, 'failure', (job) => ({
    retries: 0,
    errorMessage: `Transfer ${job.jobKey} was refused by the bank`,
  }));

test('should triage and repair 500 incidents with three causes in at most 15 actions', async () => {
  await start('payout', 100, () => ({ bank: 'closed' }));
  await refuse(100);
  await start('expense', 250, () => ({}));
  await start('expense', 150, (at) => ({ amount: String(at) }));
  assert.equal(await total('incidents', { state: 'ACTIVE' }), 500);
  const page = await skep.open('#/');
  let actions = 0;
  const click = (control) => (actions++, control.click());
  const type = (control, text) => (actions++, control.fill(text));
  const dialog = page.getByRole('dialog');

  await click(page.getByRole('link', { name: /with an incident/ }).first());

  await until(async () => (await groups(page).count()) === 3);
  const [newest, older, oldest] = await groups(page).allInnerTexts();
  assert.match(newest, /^Can't compare a string with a number.*New.*Large amount\?\s+Expense claim\s+150\s/s);
  assert.match(older, /^No variable found with name 'amount'.*\s250\s/s);
  assert.match(oldest, /^Transfer # was refused by the bank.*Transfer money\s+Payout\s+100\s/s);
  await page.getByRole('img', { name: '250 in the last hour, 250 in the last 24 hours' }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'incidents');

  let left = 500;
  for (const [cause, name, value, count, sample] of [
    [/^Can't compare/, 'amount', '=number(amount)', 150, /Process\s+"(\d+)"\s+\1\s+amount = \1$/],
    [/^No variable/, 'amount', '0', 250, /Not set\s+0\s+amount = 0$/],
    [/^Transfer/, 'bank', 'open', 100, /"closed"\s+"open"\s+to = "open"\s+bank = "open"$/],
  ]) {
    await click(button(groups(page).filter({ hasText: cause }), 'Set variable'));
    await type(dialog.getByLabel('Name'), name);
    await type(dialog.getByLabel('Value'), value);
    await dialog.getByText(`It can be set for ${count} of ${count} incidents`).waitFor();
    assert.match((await dialog.locator('tbody tr').first().innerText()).trim(), sample);
    if (left === 500) {
      await expectAccessible(page);
      await screenshots(page, 'incidents-set-variable');
    }
    await click(button(dialog, `Set and retry ${count} incidents`));
    left -= count;
    await page.getByRole('heading', { level: 1, name: new RegExp(`^Incidents\\s*${left}$`) }).waitFor();
    await page.getByText(`${count} of ${count} done`).waitFor();
  }

  await page.getByText('No incidents').waitFor();
  assert.ok(actions <= 15, `${actions} actions`);
  assert.equal(await total('jobs', { processDefinitionId: 'expense', state: 'CREATED' }), 400);
  assert.equal(await total('jobs', { type: 'review' }), 49);
  const sent = await transfers(100, 'completion', () => ({}));
  assert.deepEqual([...new Set(sent.map((job) => job.variables.to))], ['open']);
  assert.equal(await total('incidents', { state: 'ACTIVE' }), 0);
});

test('should show what would fail, and what has failed or come back', async () => {
  await start('expense', 3, (at) => ({ amount: ['60', 'sixty', 'seventy'][at] }));
  const page = await skep.open('#/incidents');
  const dialog = page.getByRole('dialog');

  await button(page, 'Set variable').click();
  await dialog.getByLabel('Name').fill('amount');
  await dialog.getByLabel('Value').fill('=number(');
  await dialog.getByText('Expected a FEEL expression').waitFor();
  assert.ok(await button(dialog, 'Set and retry 3 incidents').isDisabled());
  await dialog.getByLabel('Value').fill('=number(amount)');
  await dialog.getByText(/^2 would fail.*null with a warning/).waitFor();
  await screenshots(page, 'incidents-failures');
  // The dialog is about the incidents that the group has counted.
  await start('expense', 1, () => ({ amount: '70' }));
  await button(dialog, 'Set and retry 3 incidents').click();

  await page.getByText('1 of 3 done, 2 failed').waitFor();
  await page.getByText(/^The first failure.*null with a warning/).waitFor();
  assert.equal(await total('variables', { name: 'amount', value: '"70"' }), 1);
  await button(page, 'Dismiss').click();

  await page.getByRole('heading', { level: 1, name: /^Incidents\s*3$/ }).waitFor();
  await button(page, 'Retry').click();
  await button(dialog, 'Retry 3 incidents').click();
  await page.getByText('After the retry, new incidents were raised in 3 instances').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'incidents-progress');
});

test('should filter and save the incidents, list those of a group, and retry them separately', async () => {
  await start('payout', 2, () => ({ bank: 'closed' }));
  await refuse(2);
  const page = await skep.open('#/incidents?error=REFUSED&period=1h');
  const dialog = page.getByRole('dialog');
  await page.getByRole('heading', { level: 1, name: /^Incidents\s*2$/ }).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as CSV').click()]);
  assert.equal(String(await readFile(await download.path())).match(/transfer,JOB_NO_RETRIES,Transfer \d+/g).length, 2);

  await page.getByRole('link', { name: 'Transfer # was refused by the bank' }).click();
  await until(async () => (await page.getByText(/^Transfer \d+ was refused/).count()) === 2);
  await expectAccessible(page);
  await screenshots(page, 'incidents-group');
  await button(page, 'Set variable').click();
  await dialog.getByLabel('Name').fill('bank');
  await dialog.getByLabel('Value').fill('other');
  await dialog.getByLabel('Then retry with current inputs').uncheck();
  await button(dialog, 'Set for 2 incidents').click();
  await page.getByText('2 of 2 done').waitFor();
  await button(page, 'Retry').click();
  await dialog.getByLabel('With current inputs').check();
  await button(dialog, 'Retry 2 incidents').click();

  await page.getByText('No open incidents in this group').waitFor();
  const sent = await transfers(2, 'completion', () => ({}));
  assert.deepEqual(
    sent.map((job) => job.variables.to),
    ['other', 'other'],
  );
});

test('should retry only the incidents that a list is filtered by, and show the notes on them', async () => {
  await start('shop', 3, () => ({}));
  for (const [type, errorMessage] of [
    ['mail', 'SMTP 451 temporary failure'],
    ['charge', 'Payment outcome unknown'],
  ])
    for (let failed = 0; failed < 3;)
      for (const { jobKey } of await work(skep.broker, type, 3 - failed, () => {})) {
        await api('POST', `jobs/${jobKey}/failure`, { retries: 0, errorMessage });
        failed++;
      }
  const [charge] = (await api('POST', 'incidents/search', { filter: { elementId: 'charge' } })).items;
  await api('POST', `incidents/${charge.incidentKey}/notes`, { text: 'Do not retry' });
  const page = await skep.open('#/');
  // Overview counts the three instances, not their six incidents.
  const shop = page.getByRole('region', { name: 'Processes' }).getByRole('listitem').filter({ hasText: 'Shop' });
  await shop.getByRole('link', { name: '3 with an incident', exact: true }).waitFor();
  await page.goto(`${skep.broker.url}#/instances?error=smtp+451`);
  const dialog = page.getByRole('dialog');
  const elements = dialog.getByRole('list', { name: 'Incidents by element' }).getByRole('listitem');
  const open = (elementId) => total('incidents', { state: 'ACTIVE', elementId });

  await until(async () => (await page.locator('tbody .why').count()) === 3);
  assert.deepEqual(await page.locator('tbody .why').allInnerTexts(), Array(3).fill('SMTP 451 temporary failure'));
  await page.getByLabel('Select this page').check();
  await button(page, 'Retry incidents').click();
  await dialog.getByText(/^error message contains .smtp 451/).waitFor();
  assert.deepEqual(await elements.allInnerTexts(), ['3 at Send mail in shop']);
  assert.equal(await dialog.getByText('Do not retry').count(), 0);
  await screenshots(page, 'instances-retry');
  await button(dialog, 'Retry 3 incidents').click();

  await page.getByText('3 of 3 done').waitFor();
  assert.deepEqual([await open('mail'), await open('charge')], [0, 3]);

  await page.goto(`${skep.broker.url}#/incidents?process=shop`);
  await page.getByRole('heading', { level: 1, name: /^Incidents\s*3$/ }).waitFor();
  await button(page, 'Set variable for all').click();
  await dialog.getByText('Do not retry').waitFor();
  await button(dialog, 'Cancel').click();
  await button(page, 'Retry all').click();
  await dialog.getByText('Do not retry').waitFor();
  assert.deepEqual(await elements.allInnerTexts(), ['3 at Charge card in shop']);
  await expectAccessible(page);
  await screenshots(page, 'incidents-retry-all');
  await button(dialog, 'Retry 3 incidents').click();

  await until(async () => (await open('charge')) === 0);
});
