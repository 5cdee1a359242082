// Tests the frame that all pages share, and the operations page, against a real broker that requires authentication.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole } from '../support/console.js';
import { ASSESSMENT, CLAIM } from '../support/models.js';

const skep = useConsole({
  users: { ada: 'operate', lou: 'look', wim: 'work' },
  settings: ['--server.servlet.context-path=/below'],
  prepare: (broker) => deploy(broker, { 'claim.bpmn': CLAIM, 'assessment.form': ASSESSMENT }),
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, level: 1 });
const start = async () =>
  (await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'travel-claim' })).processInstanceKey;

/** The key of an operation on a new instance, once it has ended. */
async function operation(path = 'cancellation', more = {}) {
  const filter = { processInstanceKey: await start() };
  const { batchOperationKey: key } = await skep.broker.api('POST', `process-instances/${path}`, { filter, ...more });
  await until(async () => (await skep.broker.api('GET', `batch-operations/${key}`)).endDate);
  return key;
}

async function signIn(page, user, secret = PASSWORD) {
  await page.getByLabel('Username').fill(user);
  await page.getByLabel('Password').fill(secret);
  await button(page, 'Sign in').click();
}

/** Operations end too soon for a test: these searches find what `batches` gives. */
const pretend = (page, batches) =>
  page.route('**/v2/batch-operations/search', (route) => {
    const { from, limit } = route.request().postDataJSON().page;
    const items = batches().map((one, at) => ({
      batchOperationKey: String(7000 + at),
      batchOperationType: 'CANCEL_PROCESS_INSTANCE',
      startDate: '2020-03-02T09:14:07Z',
      operationsTotalCount: 900,
      operationsCompletedCount: 340,
      operationsFailedCount: 0,
      ...one,
    }));
    return route.fulfill({ json: { items: items.slice(from, from + limit), page: { totalItems: items.length } } });
  });

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFile(await download.path(), 'utf8');
}

test('should ask who somebody is, and keep that for all tabs', async () => {
  const page = await skep.open('#/operations');
  await signIn(page, 'ada', 'wrong');
  await page.getByText('Incorrect username or password').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'sign-in');

  await signIn(page, 'ada');

  await page.getByText('No operations yet').waitFor();
  await page.reload();
  await page.getByText('No operations yet').waitFor();
  const other = await page.context().newPage();
  await other.goto(`${skep.broker.url}#/operations`);
  await other.getByText('No operations yet').waitFor();

  await button(other, 'Sign out').click();

  await heading(page, 'Sign in').waitFor();
  await page.reload();
  await heading(page, 'Sign in').waitFor();
});

test('should ask again when the server no longer takes the sign-in', async () => {
  const page = await skep.open('#/operations', { user: 'ada' });
  await page.getByText('No operations yet').waitFor();
  await page.route('**/v2/batch-operations/search', (route) => route.fulfill({ status: 401, json: {} }));

  await page.goto(`${skep.broker.url}#/operations?key=1`);

  await page.getByText('no longer valid').waitFor();
});

test('should lead who may only work to the tasks, and name the role that other pages require', async () => {
  const page = await skep.open('#/');

  await signIn(page, 'wim');

  await page.waitForURL(/#\/tasks/);
  assert.deepEqual(await page.getByLabel('Main navigation').getByRole('link').allInnerTexts(), ['Tasks']);
  assert.equal(await page.getByLabel('Main navigation').getByRole('group').count(), 1);
  await page.goto(`${skep.broker.url}#/operations`);
  await page.getByText('This page requires the role “look”').waitFor();
  await page.goto(`${skep.broker.url}#/nothing`);
  await page.getByText('Page not found').waitFor();
});

test('should work below a path', async () => {
  const page = await skep.open(null);
  const paths = [];
  page.on('request', (request) => paths.push(new URL(request.url()).pathname));
  await page.goto(`${skep.broker.url}below/#/operations`);

  await signIn(page, 'lou');

  await page.getByText('No operations yet').waitFor();
  assert.deepEqual(
    paths.filter((path) => !path.startsWith('/below/')),
    [],
  );
});

test('should keep colours and times as somebody has chosen them, and give the focus back', async () => {
  const page = await skep.open(null, { user: 'lou', timezoneId: 'Asia/Tokyo' });
  await pretend(page, () => [{ state: 'COMPLETED' }]);
  await page.goto(`${skep.broker.url}#/operations`);
  await page.getByText('2 Mar 2020, 18:14').waitFor();

  await button(page, 'Settings').click();
  await expectAccessible(page);
  await page.getByLabel('Theme').selectOption('Dark');
  await page.getByLabel('Time zone').selectOption('UTC');
  await button(page, 'Close').click();

  await page.locator('button:focus', { hasText: 'Settings' }).waitFor();
  await page.reload();
  await page.getByText('2 Mar 2020, 09:14 UTC').waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.style.colorScheme), 'dark');
  await expectAccessible(page);
});

test('should group the pages in a side bar that stays collapsed', async () => {
  const page = await skep.open('#/operations', { user: 'ada', width: 1280 });
  const runtime = page.getByRole('group', { name: 'Execution' }).getByRole('link');
  const width = async () => (await page.locator('main').boundingBox()).width;
  await heading(page, 'Operations').waitFor();
  assert.deepEqual(await runtime.allInnerTexts(), ['Workers', 'Messages', 'Timers']);
  assert.ok((await width()) > 1080);

  await button(page, 'Collapse sidebar').click();

  await page.reload();
  await page.getByRole('link', { name: 'Timers' }).click();
  await heading(page, 'Timers').waitFor();
  assert.ok((await width()) > 1200);
  await expectAccessible(page);
  await button(page, 'Expand sidebar').click();
  await until(async () => (await width()) < 1200);
  await screenshots(page, 'sidebar');
});

test('should reach every page on a phone, and none is wider than it', async () => {
  await operation();
  const page = await skep.open('#/operations', { user: 'ada', width: 390, height: 844 });
  await heading(page, 'Operations').waitFor();
  const links = page.locator('#places a');

  for (const link of await links.all()) {
    await button(page, 'Menu').click();
    const name = await link.innerText();
    if (name === 'Overview') await screenshots(page, 'menu');
    await link.click();

    await heading(page, name).waitFor();
    await page.getByText('Loading…').first().waitFor({ state: 'detached' });
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
  }
  assert.ok((await links.count()) >= 10);
  await button(page, 'Menu').click();
  await page.locator('#places a:focus').press('Escape');
  await page.locator('[aria-label="Menu"][aria-expanded="false"]:focus').waitFor();
});

test('should find keys, business IDs, processes, job types and pages by keyboard', async () => {
  const api = (path, body) => skep.broker.api('POST', path, body);
  const batchKey = await operation();
  const { processInstanceKey, processDefinitionKey } = await api('process-instances', {
    processDefinitionId: 'travel-claim',
    businessId: '<b>CL-77',
  });
  const its = (entity) =>
    until(async () => (await api(`${entity}/search`, { filter: { processInstanceKey } })).items[0]);
  const { jobKey, elementInstanceKey } = await its('jobs');
  await api(`jobs/${jobKey}/failure`, { retries: 0, errorMessage: 'No policy' });
  const { incidentKey } = await its('incidents');
  const page = await skep.open('#/operations', { user: 'lou' });
  const field = page.locator('dialog input:focus');
  await heading(page, 'Operations').waitFor();

  for (const [text, kind, href] of [
    [processInstanceKey, 'Instance', `instance/${processInstanceKey}`],
    [jobKey, 'Job', `instance/${processInstanceKey}?element=${elementInstanceKey}`],
    [batchKey, 'Operation', `operations?key=${batchKey}`],
    [incidentKey, 'Incident', `instance/${processInstanceKey}?element=${elementInstanceKey}`],
    [processDefinitionKey, 'Process', 'instances?process=travel-claim&version=1'],
    ['<b>CL-7', '<b>CL-77', `instance/${processInstanceKey}`],
    ['TRAVEL', 'Process', 'instances?process=travel-claim'],
    ['check-pol', 'Job type', 'workers?type=check-policy'],
  ]) {
    await page.keyboard.press('Control+k');
    await field.fill(text);
    await page.locator('dialog [aria-selected="true"]', { hasText: kind }).waitFor();
    await field.press('Enter');
    await page.waitForURL(({ hash }) => hash === `#/${href}`);
    await page.locator('dialog').waitFor({ state: 'detached' });
  }

  await button(page, 'Search').click();
  await field.press('ArrowDown');
  await page.locator('dialog [aria-selected="true"]', { hasText: 'Incidents' }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'search');
  await field.fill('cluster');
  await page.getByText('No results.').waitFor();
  await button(page, 'Close').click();
  await page.keyboard.press('Meta+k');
  await field.fill(batchKey);
  await field.press('Enter');
  await heading(page, 'Operations').waitFor();
});

test('should search only the tasks for a user who may open no other page', async () => {
  const { processInstanceKey } = await skep.broker.api('POST', 'process-instances', {
    processDefinitionId: 'travel-claim',
    businessId: 'CL-88',
    variables: { claim: 'CL-88', covered: true },
  });
  const its = (entity) =>
    until(async () => (await skep.broker.api('POST', `${entity}/search`, { filter: { processInstanceKey } })).items[0]);
  await skep.broker.api('POST', `jobs/${(await its('jobs')).jobKey}/completion`, {});
  const { userTaskKey } = await its('user-tasks');
  const page = await skep.open('#/tasks', { user: 'wim' });
  const field = page.locator('dialog input:focus');

  await button(page, 'Search').click();

  await field.fill(processInstanceKey);
  await page.getByText('No results.').waitFor();
  await field.fill('CL-88');
  await page.getByRole('option', { name: /CL-88.*Task$/ }).waitFor();
  await field.fill(userTaskKey);
  await page.getByRole('option', { name: /Task$/ }).click();
  await page.waitForURL(new RegExp(`task=${userTaskKey}`));
});

test('should say on every page that the history has a gap', async () => {
  const page = await skep.open(null, { user: 'lou' });
  const partitions = [{ partitionId: 2, gaps: [{ from: null, to: '2026-03-02T09:14:07Z' }] }];
  await page.route('**/v2/history/status', (route) => route.fulfill({ json: { partitions } }));

  for (const address of ['operations', 'nothing']) {
    await page.goto(`${skep.broker.url}#/${address}`);
    await page.getByText(/The history has a gap until .+ on partition 2/).waitFor();
  }
});

test('should show what happens as the server tells of it', async () => {
  const page = await skep.open(null, { user: 'lou' });
  // Disable the page's polling timers, so that only change events update it.
  await page.addInitScript(() => {
    const later = window.setTimeout;
    window.setTimeout = (action, ms) => (ms === 1500 || ms >= 30_000 ? 0 : later(action, ms));
  });
  const listening = page.waitForResponse('**/v2/changes');
  await page.goto(`${skep.broker.url}#/operations`);
  await listening;
  await button(page, 'Save as CSV').waitFor();

  const key = await operation();

  await button(page, key).waitFor();
});

test('should keep what it shows while the server is away, and go on by itself', async () => {
  const key = await operation();
  const page = await skep.open(null, { user: 'lou' });
  // As behind a proxy that lets no events through.
  await page.route('**/v2/changes', (route) => route.fulfill({ status: 501, json: {} }));
  await page.goto(`${skep.broker.url}#/operations`);
  await button(page, key).waitFor();

  await page.context().setOffline(true);

  await page.getByRole('alert').getByText('The server is not responding').waitFor();
  await button(page, key).waitFor();

  const next = await operation();
  await page.context().setOffline(false);

  await button(page, next).waitFor();
  await page.getByRole('alert').waitFor({ state: 'detached' });
});

test('should open a page that was chosen while the server was away', async () => {
  const page = await skep.open('#/nothing', { user: 'lou' });
  await page.getByText('Page not found').waitFor();
  await page.context().setOffline(true);
  await page.getByRole('link', { name: 'Operations' }).click();
  await page.getByText('The server is not responding').waitFor();

  await page.context().setOffline(false);

  await heading(page, 'Operations').waitFor();
});

test('should show why an operation has failed for an instance, and save its items', async () => {
  const moveInstructions = [{ sourceElementId: 'check-policy', targetElementId: 'missing' }];
  const key = await operation('modification', { moveInstructions });
  const page = await skep.open('#/operations', { user: 'lou' });

  await page.getByRole('link', { name: 'Failed items' }).click();

  await page
    .locator('.operation-failures')
    .getByText(/missing/)
    .waitFor();
  await expectAccessible(page);
  await screenshots(page, 'operation');
  assert.match(await saved(page, 'Save items as CSV'), /,FAILED,.*missing/);
  assert.match(await saved(page, 'Save as CSV'), new RegExp(`${key}.?,MODIFY_PROCESS_INSTANCE,.*,admin,1,0,1`));
});

test('should pause, resume and stop an operation, and show a refusal in the dialogue', async () => {
  const page = await skep.open(null, { user: 'ada' });
  const batch = { state: 'ACTIVE' };
  await pretend(page, () => [batch]);
  const states = { suspension: 'SUSPENDED', resumption: 'ACTIVE', cancellation: 'CANCELED' };
  const command = '**/v2/batch-operations/7000/*';
  const obey = (route) => {
    batch.state = states[route.request().url().split('/').pop()];
    return route.fulfill({ status: 204 });
  };
  await page.route(command, obey);
  await page.goto(`${skep.broker.url}#/operations`);

  await button(page, 'Pause').click();
  await button(page, 'Resume').click();
  await button(page, 'Pause').waitFor();
  await screenshots(page, 'operations');
  await button(page, 'Stop').click();
  await button(page, 'Cancel').click();
  await button(page, 'Stop').click();
  // The broker knows no such operation.
  await page.unroute(command);
  await button(page, 'Stop operation').click();

  await page.getByRole('dialog').getByRole('alert').getByText('7000').waitFor();

  await page.route(command, obey);
  await button(page, 'Stop operation').click();

  await page.getByRole('status').getByText('Stopped').waitFor();
  await page.locator('.batch-line').getByText('Stopped').waitFor();
});

test('should tell why a button is disabled, and turn pages', async () => {
  const page = await skep.open(null, { user: 'lou' });
  await pretend(page, () => Array.from({ length: 51 }, (_, at) => ({ state: at < 50 ? 'COMPLETED' : 'ACTIVE' })));
  await page.goto(`${skep.broker.url}#/operations`);

  await button(page, 'Next').click();
  await button(page, 'Pause').press('Enter');

  await page.getByRole('status').getByText('requires the role “operate”').waitFor();
  await button(page, 'Previous').click();
  await page.getByText('1 to 50 of 51').waitFor();
});

test('should copy with the clipboard, and without it as where there is no TLS', async () => {
  const page = await skep.open(null, { user: 'lou' });
  await pretend(page, () => [{ state: 'COMPLETED' }, { state: 'COMPLETED' }]);
  await page.goto(`${skep.broker.url}#/operations`);
  const clipboard = await page.evaluateHandle(() => navigator.clipboard);
  const holds = (text) => until(async () => (await clipboard.evaluate((one) => one.readText())) === text);

  await button(page, '7000').click();
  await holds('7000');
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await button(page, '7001').click();

  await holds('7001');
  await page.getByText('Key copied').waitFor();
  // The notice also disappears by itself.
  await until(async () => {
    await button(page, '7001').click();
    return button(page, 'Dismiss')
      .click({ timeout: 3000 })
      .then(() => true);
  });
  await page.getByText('Key copied').waitFor({ state: 'detached' });
});
