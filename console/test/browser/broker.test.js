// What an operator does, over a real broker: deploy, start, find out why it has stopped, repair it, see it end.
// With SCREENSHOTS=folder it also makes the pictures of the manual.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { deploy, hasJar, startBroker, work } from '../support/broker.js';
import { ASSESSMENT, CLAIM, ORDER_FORM, withForm } from '../support/models.js';

const options = { skip: hasJar ? false : 'there is no bootstrap/target/skep.jar' };
/** @type {import('../support/broker.js').Broker} */
let broker;
/** @type {Awaited<ReturnType<typeof openBrowser>>} */
let open;

before(async () => {
  if (!hasJar) return;
  [broker, open] = await Promise.all([startBroker(), openBrowser()]);
});
after(async () => {
  await open?.browser.close();
  await broker?.stop();
});

test('should lead from a failed job to the end of its instance', options, async () => {
  const { page } = open;
  await page.goto(`${broker.url}#/processes`);
  await page.locator('input[type=file]').setInputFiles([{ name: 'travel-claim.bpmn', mimeType: 'text/xml', buffer: Buffer.from(CLAIM) }, { name: 'assessment.form', mimeType: 'application/json', buffer: Buffer.from(ASSESSMENT) }]);

  // start
  await page.getByRole('row', { name: /Travel claim/ }).getByRole('button', { name: 'Start' }).click();
  await page.getByLabel('Variables').fill('{"claim": "CL-1", "covered": "maybe"}');
  await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click();
  await page.getByText(/Waits for a worker to take the job “check-policy”/).waitFor();

  // fail, and find out why
  await work(broker, 'check-policy', 1, (job) => broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The policy service refuses “maybe”' }));
  await page.getByText('Job failed, no retries left').first().waitFor();
  await page.getByText('The policy service refuses “maybe”').first().waitFor();

  // repair
  await page.locator('.variable-list li', { hasText: 'covered' }).getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel('Value').fill('false');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.locator('.variable-value', { hasText: 'false' }).waitFor();
  await page.getByRole('button', { name: 'Retry', exact: true }).click();
  await page.getByText('Job failed, no retries left').first().waitFor({ state: 'detached' });

  // see it end
  const [job] = await work(broker, 'check-policy', 1, (one) => broker.api('POST', `jobs/${one.jobKey}/completion`, {}));
  assert.equal(job?.variables.covered, false);
  await work(broker, 'refuse', 1, (one) => broker.api('POST', `jobs/${one.jobKey}/completion`, {}));
  await page.locator('h1').getByText('Completed').waitFor();
  assert.match(await page.locator('[data-element="covered-refuse"]').getAttribute('class') ?? '', /taken/);
  assert.deepEqual(open.problems, []);
});

test('should let somebody claim a task and complete its form', options, async () => {
  const { page } = open;
  await deploy(broker, { 'travel-claim.bpmn': CLAIM, 'assessment.form': ASSESSMENT });
  const { processInstanceKey } = await broker.api('POST', 'process-instances', { processDefinitionId: 'travel-claim', variables: { claim: 'CL-2', covered: true, traveller: 'Ada Lovelace' } });
  await work(broker, 'check-policy', 1, (job) => broker.api('POST', `jobs/${job.jobKey}/completion`, {}));

  await page.goto(`${broker.url}#/tasks`);
  await page.getByLabel('I am').fill('grace');
  await page.getByLabel('I am').press('Enter');
  await page.locator('.task-item').first().click();
  await page.getByRole('button', { name: 'Claim' }).click();
  await page.locator('.task .facts', { hasText: /Assignee\s*grace/ }).waitFor();
  await page.getByLabel('Damage in EUR').fill('120.5');
  await page.getByLabel('Lost luggage').check();
  await page.getByRole('button', { name: 'Complete task' }).click();
  await page.getByText('Assess the damage completed').waitFor();

  await page.goto(`${broker.url}#/instance/${processInstanceKey}`);
  await page.getByText('Waits for the message “receipts” with the key “CL-2”').waitFor();
  await page.locator('.variable-list li', { hasText: 'damage' }).getByText('120.5').waitFor();
  assert.deepEqual(open.problems, []);
});

test('should follow the expressions of a form, and give back lists, groups and long numbers', options, async () => {
  const { page } = open;
  await deploy(broker, { 'review.bpmn': withForm('review', 'order'), 'order.form': ORDER_FORM });
  const variables = '{"order": {"id": 1234567890123456789, "lines": [{"sku": "a", "count": 1}, {"sku": "b", "count": 2}]}, "depots": [{"city": "Bern", "open": true}, {"city": "Rome", "open": false}]}';
  const created = await fetch(`${broker.url}v2/process-instances`, { method: 'POST', headers: { 'content-type': 'application/json' }, body: `{"processDefinitionId": "review", "variables": ${variables}}` });
  const { processInstanceKey } = await created.json();
  await page.goto(`${broker.url}#/tasks?process=review`);
  await page.locator('.task-item', { hasText: 'Review' }).click();

  await page.getByText('Order 1234567890123456789').waitFor();
  await page.getByLabel('Depot').selectOption('Bern');
  assert.deepEqual(await page.getByLabel('Depot').locator('option').allInnerTexts(), ['Choose', 'Bern']);
  await page.getByRole('button', { name: 'Remove' }).first().click();
  await page.getByRole('button', { name: 'Add an item' }).click();
  await page.getByLabel('Count').last().fill('50');
  await page.getByLabel('Why so many').fill('A fair');
  await page.getByLabel('Count').last().fill('3');
  await page.getByRole('button', { name: 'Complete task' }).click();
  await page.getByText('Review completed').waitFor();

  const { items } = await broker.api('POST', 'variables/search', { filter: { processInstanceKey, name: { $neq: 'depots' } }, sort: [{ field: 'name' }] });
  assert.deepEqual(items.map((/** @type {Variable} */ one) => `${one.name}=${one.value}`), [
    'depot="Bern"', 'order={"id":1234567890123456789,"lines":[{"sku":"b","count":2},{"sku":"","count":3}],"urgent":false}',
  ]);
  assert.deepEqual(open.problems, []);
});

test('should suspend, move and finish an instance by hand, and cancel many', options, async () => {
  const { page } = open;
  await deploy(broker, { 'travel-claim.bpmn': CLAIM, 'assessment.form': ASSESSMENT });
  const create = () => broker.api('POST', 'process-instances', { processDefinitionId: 'travel-claim', variables: { claim: 'CL-3', covered: true } });
  const { processInstanceKey } = await create();
  await page.goto(`${broker.url}#/instance/${processInstanceKey}`);
  const heading = page.locator('h1');

  await page.getByRole('button', { name: 'Suspend' }).click();
  await heading.getByText('Suspended').waitFor();
  await page.getByRole('button', { name: 'Resume' }).click();
  await heading.getByText('Running').waitFor();

  await page.getByRole('button', { name: 'Move tokens' }).click();
  await page.locator('[data-element="check-policy"]').click();
  await page.locator('[data-element="documents"]').click();
  await page.getByRole('button', { name: 'Apply' }).click();
  await page.getByRole('button', { name: 'Send this message' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Send' }).click();
  await page.getByRole('button', { name: 'Complete by hand' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Complete' }).click();
  await heading.getByText('Completed').waitFor();

  for (let at = 0; at < 12; at++) await create();
  await page.goto(`${broker.url}#/instances?state=active&variable=claim%3DCL-3`);
  await page.getByLabel('Select this page').check();
  await page.locator('.selection').getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Cancel 12 instances' }).click();
  await page.getByText('12 of 12 done').waitFor();
  await page.getByText('No instance matches').waitFor();
  assert.deepEqual(open.problems, []);
});

test('should make the pictures of the manual', { skip: options.skip || (process.env.SCREENSHOTS ? false : 'SCREENSHOTS names no folder') }, async () => {
  const folder = process.env.SCREENSHOTS ?? '';
  await deploy(broker, { 'travel-claim.bpmn': CLAIM, 'assessment.form': ASSESSMENT, 'order.bpmn': await readFile(new URL('../../../examples/order.bpmn', import.meta.url), 'utf8') });
  for (let at = 0; at < 90; at++) {
    const claims = at % 3 > 0;
    const variables = claims ? { claim: `CL-2026-${400 + at}`, covered: at % 7 > 0, traveller: 'Ada Lovelace', trip: { from: 'London', to: 'Bern' } } : { amount: at * 10 };
    await broker.api('POST', 'process-instances', { processDefinitionId: claims ? 'travel-claim' : 'order', variables, businessId: claims ? `CL-2026-${400 + at}` : `ORD-${1000 + at}` });
  }
  await work(broker, 'check-policy', 50, (job) => broker.api('POST', `jobs/${job.jobKey}/completion`, {}));
  const { items } = await broker.api('POST', 'user-tasks/search', { filter: { state: 'CREATED' }, page: { limit: 30 } });
  for (const task of items.slice(4)) await broker.api('POST', `user-tasks/${task.userTaskKey}/completion`, { variables: { damage: 120 } });
  for (let at = 0; at < 90; at += 2) await broker.api('POST', 'messages/publication', { name: 'receipts', correlationKey: `CL-2026-${400 + at}`, timeToLive: 0 });
  await work(broker, 'pay', 9, (job) => broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The bank refuses the transfer: IBAN GB33BUKB20201555555555 has no owner' }));
  await work(broker, 'collect-payment', 4, (job) => broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The card has expired' }));
  const stopped = await broker.api('POST', 'process-instances/search', { filter: { processDefinitionId: 'travel-claim', hasIncident: true }, page: { limit: 1 } });

  const { page } = open;
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const [name, address] of [['overview', ''], ['instance', `instance/${stopped.items[0].processInstanceKey}`], ['instances', 'instances?process=travel-claim&state=active']]) {
    await page.goto(`${broker.url}#/${address}`);
    await page.locator('.card').first().waitFor();
    await page.waitForTimeout(1000);
    await page.screenshot({ path: `${folder}/${name}.png` });
  }
});
