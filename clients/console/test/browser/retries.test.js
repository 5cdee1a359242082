// Retry policies, the errors of a job, and what can be done to timers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const file = (content) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">${content}</definitions>`;
const timer = (kind, text) => `<timerEventDefinition><time${kind}>${text}</time${kind}></timerEventDefinition>`;
const MODELS = file(`
  <process id="order" isExecutable="true"><startEvent id="start"/>
    <serviceTask id="pay"><extensionElements><zeebe:taskDefinition type="pay"/></extensionElements></serviceTask>
    <sequenceFlow id="to-pay" sourceRef="start" targetRef="pay"/></process>
  <process id="nap" isExecutable="true"><startEvent id="tired"/>
    <intermediateCatchEvent id="sleep">${timer('Date', '2100-01-01T00:00:00Z')}</intermediateCatchEvent>
    <sequenceFlow id="to-sleep" sourceRef="tired" targetRef="sleep"/></process>
  <process id="report" isExecutable="true"><startEvent id="nightly">${timer('Cycle', 'R/P1D')}</startEvent></process>`);

const skep = useConsole({ prepare: (broker) => deploy(broker, { 'all.bpmn': MODELS }) });

const start = async (id) =>
  (await skep.broker.api('POST', 'process-instances', { processDefinitionId: id })).processInstanceKey;
const find = async (entity, filter) => (await skep.broker.api('POST', `${entity}/search`, { filter })).items;
const click = (within, name) => within.getByRole('button', { name, exact: true }).click();
async function confirm(page, name) {
  await click(page.getByRole('dialog'), name);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

test('should set a policy, show the next try and the errors, and try at once', async () => {
  const { api } = skep.broker;
  const instance = await start('order');
  const page = await skep.open('#/workers?type=pay');
  await click(page, 'Set retry policy');
  await page.getByLabel('Backoff', { exact: true }).fill('soon');
  await click(page, 'Save');
  await page.getByText('“Backoff” cannot be “soon”. Enter a duration').waitFor();
  await page.getByLabel('Backoff', { exact: true }).fill('2h');
  await page.getByLabel('Multiplier').fill('2');
  await page.getByLabel('No retry on').fill('NoSuchAccount\n');
  await expectAccessible(page);
  await confirm(page, 'Save');
  await page.getByText('Backoff PT2H; then multiplied by 2 after each failure; no retry on “NoSuchAccount”').waitFor();

  const [{ jobKey }] = await find('jobs', { type: 'pay' });
  await api('POST', `jobs/${jobKey}/failure`, { retries: 2, errorMessage: 'The <b>bank</b> is closed' });
  await page.getByRole('button', { name: '1 error so far' }).waitFor();
  await screenshots(page, 'retry-policy');
  await click(page, 'Remove retry policy');
  await page.getByText('No retry policy is set for this job type').waitFor();

  await page.getByRole('link', { name: instance }).click();
  await page.getByText(/job pay, which has failed and has 2 retries left; next retry at /).waitFor();
  await click(page, '1 error so far');
  await page.getByRole('dialog').getByText('The <b>bank</b> is closed').waitFor();
  await expectAccessible(page);
  await confirm(page, 'Close');
  await click(page, 'Retry now');
  await page.getByText(/job pay, which has failed and has 2 retries left; last error/).waitFor();
});

test('should change the dates of timers and fire them, one and all', async () => {
  const [first] = [await start('nap'), await start('nap'), await start('nap')];
  const dates = async () => (await find('timers', { processDefinitionId: 'nap' })).map((one) => one.dueDate).sort();
  const page = await skep.open('#/timers?process=nap');
  await page.getByText('3 timers', { exact: true }).waitFor();
  await click(page, 'Change all dates');
  await page.getByLabel('Due', { exact: true }).selectOption('earlier');
  await page.getByLabel('Duration').fill('2d');
  await expectAccessible(page);
  await confirm(page, 'Change');
  await page.getByText('3 of 3 done').waitFor();
  assert.deepEqual(await dates(), Array(3).fill('2099-12-30T00:00:00.000Z'));
  await screenshots(page, 'timers-changed');

  const own = await skep.open(`#/instance/${first}`);
  await click(own, 'Change date');
  await own.getByLabel('New date').fill('2090-06-15T12:00');
  await confirm(own, 'Change');
  assert.match((await dates())[0], /^2090-06-1/);
  await own.getByText(/Waiting for timer, due .*2090/).waitFor();
  await click(own, 'Fire now');
  await confirm(own, 'Fire');
  assert.equal((await dates()).length, 2);

  await page.getByText('2 timers', { exact: true }).waitFor();
  await click(page, 'Fire all');
  await confirm(page, 'Fire');
  await until(async () => (await find('timers', {})).length === 1);
});

test('should pause and resume the start timer of a process', async () => {
  const page = await skep.open('#/timers?type=START_EVENT');
  await click(page, 'Pause');
  await confirm(page, 'Pause');
  assert.equal((await find('timers', { type: 'START_EVENT', isSuspended: true })).length, 1);
  await click(page, 'Resume');
  await confirm(page, 'Resume');
  assert.equal((await find('timers', { type: 'START_EVENT', isSuspended: false })).length, 1);
});
