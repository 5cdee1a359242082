// Limits and pauses of job types and processes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  <process id="order" isExecutable="true"><startEvent id="start"/>
    <serviceTask id="pay"><extensionElements><zeebe:taskDefinition type="pay/out"/></extensionElements></serviceTask>
    <boundaryEvent id="late" attachedToRef="pay">
      <timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></boundaryEvent>
    <sequenceFlow id="to-pay" sourceRef="start" targetRef="pay"/></process></definitions>`;

const skep = useConsole({ prepare: (broker) => deploy(broker, { 'order.bpmn': MODEL }) });

const start = async (customer) =>
  (await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'order', variables: { customer } }))
    .processInstanceKey;
const ask = { type: 'pay/out', timeout: 600_000, maxJobsToActivate: 10, requestTimeout: -1 };
const take = async () => (await skep.broker.api('POST', 'jobs/activation', ask)).jobs;
const click = (within, name) => within.getByRole('button', { name, exact: true }).click();
async function confirm(page, name) {
  await click(page.getByRole('dialog'), name);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

test('should limit a type before it has jobs, pause and resume it, and remove the limit', async () => {
  const page = await skep.open('#/workers?type=pay%2Fout');
  const jobTypes = page.getByRole('group', { name: 'Job types', exact: true });
  await click(page, 'Set limit');
  await page.getByLabel('Active jobs per key').fill('1');
  await click(page, 'Save');
  await page.getByText('Expected a key for maxActivePerKey').waitFor();
  await page.getByLabel('Key', { exact: true }).fill('customer');
  await page.getByLabel('Maximum jobs per period').fill('100');
  await expectAccessible(page);
  await confirm(page, 'Save');
  await page.getByText('Limited to 100 per second, 1 active for each customer.').waitFor();

  for (const customer of ['a', 'a', 'a', 'b']) await start(customer);
  const jobs = [];
  await until(async () => jobs.push(...(await take())) >= 2);
  assert.deepEqual(jobs.map((job) => job.variables.customer).sort(), ['a', 'b']);

  await page.reload();
  await page.getByText('2 jobs are active. 2 jobs are waiting.').waitFor();
  await click(page, 'Pause jobs');
  await confirm(page, 'Pause');
  await click(page, 'Remove limit');
  await page.getByRole('button', { name: 'Set limit' }).waitFor();
  assert.deepEqual(await take(), []);
  await jobTypes.getByText('Paused', { exact: true }).waitFor();
  await screenshots(page, 'type-paused');

  await click(page, 'Resume jobs');
  await page.getByText('Workers receive as many jobs as they request.').waitFor();
  await until(async () => jobs.push(...(await take())) === 4);
  await jobTypes.getByText('Worker connected').waitFor();
});

test('should pause the jobs of a process, and say so on its instances', async () => {
  await skep.broker.api('PUT', 'job-types/pay%2Fout/limit', { maxActive: 50 });
  const page = await skep.open('#/workers');
  await click(page, 'Pause the jobs of a process');
  await page.getByLabel('Process ID').fill('order');
  await confirm(page, 'Pause');
  await page.getByRole('cell', { name: 'order', exact: true }).waitFor();
  await page.getByRole('cell', { name: /^Limited.* 50 active$/ }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'limits');

  const instance = await skep.open(`#/instance/${await start('c')}`);
  await instance.getByText('the jobs of its process are paused; its type is limited to 50 at once').waitFor();
  await expectAccessible(instance);
  await screenshots(instance, 'instance-held');
  assert.deepEqual(await take(), []);

  await click(page, 'Resume jobs');
  await until(async () => (await take()).length === 1);
});

test('should show what each process takes, and pause and resume a whole process', async () => {
  await start('d');
  const page = await skep.open('#/processes');
  await page.getByRole('link', { name: 'Usage', exact: true }).click();
  const row = page.getByRole('row', { name: /^order/ });
  await click(row, 'Pause');
  await confirm(page, 'Pause');
  await row.getByText('Paused since').waitFor();
  await assert.rejects(start('e'), /it is paused/);
  await (await skep.open('#/')).getByText('No instance starts or advances').waitFor();
  await (await skep.open('#/processes')).getByRole('link', { name: 'Process paused' }).waitFor();
  await (await skep.open('#/timers')).getByRole('link', { name: 'Process paused' }).first().waitFor();

  await page.bringToFront();
  await click(row, 'Resume');
  await row.getByRole('button', { name: 'Pause' }).waitFor();
  await start('e');

  await page.route('**/v2/process-usage', async (route) => {
    const json = await (await route.fetch()).json();
    json.items[0].heldOnPartitions = [1, 3];
    await route.fulfill({ json: { ...json, missingPartitions: [2] } });
  });
  await click(page, 'Pause a process');
  await page.getByLabel('Process ID').fill('order');
  await confirm(page, 'Pause');
  await row.getByText('Paused since').waitFor();
  await row.getByText('Held on partitions 1, 3').waitFor();
  await page.getByText('there was no answer from partition 2').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'usage');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await skep.broker.api('DELETE', 'processes/order/pause');
});
