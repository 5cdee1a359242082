// The pages of timers, workers and messages.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';

const file = (content) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">${content}</definitions>`;
const timer = (kind, text) => `<timerEventDefinition><time${kind}>${text}</time${kind}></timerEventDefinition>`;
const task = (
  id,
) => `<serviceTask id="${id}"><extensionElements><zeebe:taskDefinition type="${id}"/></extensionElements>
  </serviceTask><sequenceFlow id="to-${id}" sourceRef="start" targetRef="${id}"/>`;
const ORDER = file(`
  <message id="m" name="payment-received">
    <extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements></message>
  <process id="order" name="Order" isExecutable="true"><startEvent id="start"/>${task('send-mail')}${task('ship')}
    <boundaryEvent id="remind" name="Remind" attachedToRef="send-mail" cancelActivity="false">
      ${timer('Cycle', 'R3/PT2H')}</boundaryEvent>
    <endEvent id="reminded"/><sequenceFlow id="to-end" sourceRef="remind" targetRef="reminded"/>
    <intermediateCatchEvent id="paid"><messageEventDefinition messageRef="m"/></intermediateCatchEvent>
    <sequenceFlow id="to-paid" sourceRef="start" targetRef="paid"/></process>`);
const REPORT = file(`<message id="m" name="report-wanted"/><process id="report" name="Report" isExecutable="true">
  <startEvent id="nightly" name="Each night">${timer('Cycle', 'R/P1D')}</startEvent>
  <startEvent id="wanted"><messageEventDefinition messageRef="m"/></startEvent></process>`);

const instances = [];
const skep = useConsole({
  async prepare(broker) {
    await deploy(broker, { 'order.bpmn': ORDER, 'report.bpmn': REPORT });
    for (const id of ['A-1', 'A-2', 'A-3']) {
      const started = await broker.api('POST', 'process-instances', {
        processDefinitionId: 'order',
        variables: { id },
      });
      instances.push(started.processInstanceKey);
    }
  },
});

const rows = (page, label) => page.getByRole('group', { name: label, exact: true }).locator('tbody tr');
const expectRows = (page, label, count) => until(async () => (await rows(page, label).count()) === count);

test('should list timers of all partitions, and filter them', async () => {
  const page = await skep.open('#/timers');
  await expectRows(page, 'Timers', 4);
  assert.match(await rows(page, 'Timers').first().innerText(), /Order v1\s+Remind\s+Boundary event\s+3 times PT2H/);
  assert.match(await rows(page, 'Timers').last().innerText(), /Each night\s+Start event\s+Indefinitely/);
  await expectAccessible(page);
  await screenshots(page, 'timers');

  await page.getByLabel('Instance key').fill('order');
  await page.getByRole('button', { name: 'Find' }).click();
  await page.getByText('“order” is not a key').waitFor();
  await page.getByLabel('Instance key').fill(instances[1]);
  await page.getByRole('button', { name: 'Find' }).click();
  await expectRows(page, 'Timers', 1);
  await page.getByRole('link', { name: 'Start event' }).click();
  await page.getByText('No matching timers').waitFor();
});

test('should name a type that nobody asks for, and the worker that may have meant it', async () => {
  const { api } = skep.broker;
  await api('POST', 'jobs/activation', {
    type: 'send_mail',
    worker: 'mailer',
    timeout: 1000,
    maxJobsToActivate: 1,
    requestTimeout: -1,
  });
  await work(skep.broker, 'ship', 1, (job) => api('POST', `jobs/${job.jobKey}/completion`, {}));
  await work(skep.broker, 'ship', 1, (job) =>
    api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'No <b>van</b>' }),
  );
  await work(skep.broker, 'ship', 1, (job) => api('POST', `jobs/${job.jobKey}/failure`, { retries: 2 }));
  const counts = async () => {
    const [{ backlog, active, incidents, created, completed, failed }] = (await api('GET', 'workers?jobType=ship'))
      .items;
    return [backlog, active, incidents, created, completed, failed];
  };
  assert.deepEqual(await counts(), [1, 0, 1, 3, 1, 2]);
  await work(skep.broker, 'ship', 1, () => {});
  assert.deepEqual(await counts(), [0, 1, 1, 3, 1, 2]);
  await assert.rejects(api('GET', 'workers?minutes=0'), /400.*Expected minutes/);

  // A request that waits for longer than the test.
  const waiting = { type: 'send_mail', worker: 'mailer', timeout: 1000, maxJobsToActivate: 1, requestTimeout: 600_000 };
  api('POST', 'jobs/activation', waiting).catch(() => {});
  const page = await skep.open('#/workers');
  await page
    .getByText(
      /No worker is requesting send-mail, and 3 jobs are waiting. The closest .* is send_mail, which is spelled/,
    )
    .waitFor();
  await rows(page, 'Job types')
    .filter({ hasText: /send_mail.*mailer.*Now/ })
    .waitFor();
  await expectAccessible(page);
  await screenshots(page, 'workers');

  await page.getByRole('link', { name: 'ship' }).click();
  await rows(page, 'Workers').getByText('back-office-1').waitFor();
  await rows(page, 'Open jobs').first().getByText('No <b>van</b>').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'workers-type');
});

test('should tell where messages went, and why one met nobody', async () => {
  const publish = (name, correlationKey, timeToLive) =>
    skep.broker.api('POST', 'messages/publication', { name, correlationKey, timeToLive });
  await publish('payment-received', 'A-1', 3_600_000);
  await publish('Payment-Received', 'A-2 ', 0);
  await publish('report-wnated', '', 3_600_000);
  const page = await skep.open('#/messages');
  await expectRows(page, 'Messages', 3);
  await page.getByRole('link', { name: 'order', exact: true }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'messages');

  await page.getByRole('link', { name: 'order', exact: true }).click();
  await rows(page, 'Correlated to').getByRole('link', { name: instances[0] }).waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Buffered' }).click();
  await expectRows(page, 'Messages', 1);
  await page.getByRole('link', { name: 'Why?' }).click();
  await page.getByText(/differ in spelling.*expects 'report-wanted'/).waitFor();

  await page.goto(`${skep.broker.url}#/messages?state=EXPIRED`);
  await rows(page, 'Messages').getByText('0 (not buffered)').waitFor();
  await page.getByRole('link', { name: 'Why?' }).click();
  await page.getByText('The names differ in upper and lower case').waitFor();
  await page.getByRole('definition').getByText('0 (not buffered)').waitFor();
  await page.getByText('The correlation keys differ in whitespace').waitFor();
  await rows(page, 'Closest match').getByRole('link', { name: instances[1] }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'messages-why');

  await page.goto(`${skep.broker.url}#/messages?view=subscriptions`);
  await expectRows(page, 'Open subscriptions', 2);
  await page.getByLabel('Correlation key').fill('*3');
  await page.getByRole('button', { name: 'Find' }).click();
  await expectRows(page, 'Open subscriptions', 1);
  await expectAccessible(page);
  await page.getByRole('link', { name: 'Start events' }).click();
  await rows(page, 'Start events').getByText('report-wanted').waitFor();
});
