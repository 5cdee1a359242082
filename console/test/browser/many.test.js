// Commands for many instances over a real broker: they touch what the list shows, and as many as were counted.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { deploy, hasJar, startBroker, work } from '../support/broker.js';
import { bpmn, part, service } from '../support/models.js';

const options = { skip: hasJar ? false : 'there is no bootstrap/target/skep.jar' };
/** @type {import('../support/broker.js').Broker} */
let broker;
/** @type {Awaited<ReturnType<typeof openBrowser>>} */
let open;

before(async () => {
  if (!hasJar) return;
  [broker, open] = await Promise.all([startBroker(), openBrowser()]);
  await broker.api('POST', 'process-instances/search', {});
});
after(async () => {
  await open?.browser.close();
  await broker?.stop();
});

/** Two tasks in a row. @param {string} id @param {string} [name] */
const model = (id, name = id) => deploy(broker, {
  [`${id}.bpmn`]: bpmn(id, name, [part('start', 'Start', 'startEvent', 60, 100), service(`${id}-pack`, 'Pack', 200, 100), service(`${id}-ship`, 'Ship', 360, 100)], [{ from: 'start', to: `${id}-pack` }, { from: `${id}-pack`, to: `${id}-ship` }]),
});

/** @param {string} id @param {number} count @param {string} [command] for each of them @returns {Promise<string[]>} */
const start = (id, count, command) => Promise.all(Array.from({ length: count }, async () => {
  const { processInstanceKey } = await broker.api('POST', 'process-instances', { processDefinitionId: id });
  if (command) await broker.api('POST', `process-instances/${processInstanceKey}/${command}`);
  return processInstanceKey;
}));

/** @param {string} entity @param {object} filter @returns {Promise<number>} */
const total = async (entity, filter) => (await broker.api('POST', `${entity}/search`, { filter })).page.totalItems;

/** Selects more than a page, and presses a button. @param {string} query @param {string} command */
async function forAll(query, command) {
  const { page } = open;
  await page.goto('about:blank');
  await page.goto(`${broker.url}#/instances?${query}`);
  await page.getByRole('checkbox', { name: /^Select \d/ }).first().check();
  await page.getByRole('button', { name: /^Select all/ }).click();
  await page.locator('.selection').getByRole('button', { name: command }).click();
}

/** @param {string} verb @param {number} count */
async function confirm(verb, count) {
  await open.page.getByRole('button', { name: `${verb} ${count} instances` }).click();
  await open.page.getByText(`${count} of ${count} done`).waitFor();
}

test('should cancel and delete none but those in the list', options, async () => {
  await model('a');
  await start('a', 1);
  for (const type of ['a-pack', 'a-ship']) await work(broker, type, 1, (job) => broker.api('POST', `jobs/${job.jobKey}/completion`, {}));
  await Promise.all([start('a', 3), start('a', 2, 'suspension')]);

  await forAll('process=a&state=suspended', 'Cancel');
  await confirm('Cancel', 2);
  await forAll('process=a&state=canceled', 'Cancel');
  await open.page.getByText('No instance in this selection').waitFor();
  await open.page.locator('.selection').getByRole('button', { name: 'Delete' }).click();
  await confirm('Delete', 2);

  assert.equal(await total('process-instances', { processDefinitionId: 'a', state: 'ACTIVE' }), 3);
  assert.equal(await total('process-instances', { processDefinitionId: 'a', state: 'COMPLETED' }), 1);
  assert.deepEqual(open.problems, []);
});

test('should suspend and resume many, and count the suspended among those to cancel', options, async () => {
  await model('b');
  await Promise.all([start('b', 3), start('b', 1, 'suspension')]);

  await forAll('process=b', 'Suspend');
  await confirm('Suspend', 3);
  await forAll('process=b&state=suspended', 'Resume');
  await confirm('Resume', 4);
  await start('b', 1, 'suspension');
  await forAll('process=b', 'Cancel');
  await confirm('Cancel', 5);

  assert.deepEqual(open.problems, []);
});

test('should migrate and move those of one version, and tell of it in their time line', options, async () => {
  const { page } = open;
  await model('c');
  const [first] = await start('c', 2);
  await model('c', 'c again');
  await start('c', 3);
  await model('c', 'c once more');

  await forAll('process=c', 'Migrate');
  await page.getByLabel('c, version 1').check();
  await page.getByRole('button', { name: 'Next' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Migrate' }).click();
  await confirm('Migrate', 2);
  await forAll('process=c&version=3', 'Move tokens');
  await page.getByLabel('Move them to').selectOption('Ship');
  await page.getByRole('button', { name: 'Next' }).click();
  await confirm('Move', 2);

  assert.equal(await total('process-instances', { processDefinitionId: 'c', processDefinitionVersion: 2 }), 3);
  assert.equal(await total('element-instances', { elementId: 'c-ship', state: 'ACTIVE' }), 2);
  await page.goto(`${broker.url}#/instance/${first}?show=history`);
  await page.locator('.timeline .operation').nth(1).waitFor();
  assert.deepEqual(await page.locator('.timeline .step a').allInnerTexts(), ['Start', 'Pack', 'Migrated', 'Tokens moved', 'Ship']);
  assert.deepEqual(open.problems, []);
});

test('should save every list as CSV', options, async () => {
  const { page } = open;
  await model('e');
  const long = 'x'.repeat(10_000);
  const { processInstanceKey } = await broker.api('POST', 'process-instances', { processDefinitionId: 'e', variables: { long } });
  await broker.api('POST', 'process-instances/incident-resolution', { filter: { processInstanceKey } });
  await work(broker, 'e-pack', 1, (job) => broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'No box' }));
  const instance = `instance/${processInstanceKey}`;

  for (const [address, place, expected] of /** @type {[string, string, string][]} */ ([
    ['', '.card:has(.meters)', 'e,e,1,1,'], ['', '.card:has(.errors)', 'e-pack,JOB_NO_RETRIES,No box'], ['processes', '.head', ',e,e,1,,e.bpmn'], ['operations', '.head', 'RESOLVE_INCIDENT'],
    [instance, '.variables', long], [instance, '.tab-row', 'e-pack,Pack,SERVICE_TASK,ACTIVE,yes'],
  ])) {
    await page.goto('about:blank');
    await page.goto(`${broker.url}#/${address}`);
    const [download] = await Promise.all([page.waitForEvent('download'), page.locator(place).getByRole('button', { name: 'Save as CSV' }).click()]);

    assert.ok((await readFile(await download.path(), 'utf8')).includes(expected), `#/${address} ${place}`);
  }
  assert.deepEqual(open.problems, []);
});

test('should move a token that has an incident', options, async () => {
  const { page } = open;
  await model('d');
  const [key] = await start('d', 1);
  await work(broker, 'd-pack', 1, (job) => broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0 }));
  await page.goto(`${broker.url}#/instance/${key}`);

  await page.getByRole('button', { name: 'Move tokens' }).click();
  await page.locator('[data-element="d-pack"]').click();
  await page.locator('[data-element="d-ship"]').click();
  await page.getByRole('button', { name: 'Apply' }).click();
  await page.getByText(/take the job “d-ship”/).waitFor();

  assert.equal(await total('element-instances', { elementId: 'd-pack', state: 'ACTIVE' }), 0);
  assert.deepEqual(open.problems, []);
});
