// The pages in a real browser, over made-up data.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { demo, STOPPED } from '../support/demo.js';
import { serve } from '../support/mock.js';
import { large } from '../support/models.js';

/** @type {Awaited<ReturnType<typeof serve>>} */
let server;
/** @type {Awaited<ReturnType<typeof openBrowser>>} */
let open;

before(async () => { open = await openBrowser(); });
after(async () => open?.browser.close());
beforeEach(async () => {
  // The page of the test before would complain that its server has gone.
  await open.page.goto('about:blank');
  server?.close();
  const { entities, routes } = demo();
  server = await serve(entities, routes);
  open.problems.length = 0;
});
after(() => server?.close());

/** @param {string} address */
const go = (address) => open.page.goto(`${server.url}#/${address}`);
/** @param {string} path */
const calls = (path) => server.calls.filter((one) => one.method !== 'GET' && one.path.endsWith(path));

test('should say why an instance has stopped, and repair it there', async () => {
  await go(`instance/${STOPPED}`);

  await open.page.getByText('Waits for the message “receipts” with the key “CL-2026-400”').waitFor();
  await open.page.getByText('Job failed, no retries left').waitFor();
  await open.page.getByRole('button', { name: 'Retry', exact: true }).click();
  await open.page.getByText('Job failed, no retries left').waitFor({ state: 'detached' });

  assert.deepEqual(calls('jobs/610').map((one) => one.body), [{ changeset: { retries: 1 } }]);
  assert.equal(calls('incidents/600/resolution').length, 1);
  assert.deepEqual(open.problems, []);
});

test('should say on every page that the history has a gap', async () => {
  server.close();
  const { entities, routes } = demo();
  server = await serve(entities, { ...routes, 'GET history/status': () => ({ isComplete: false, partitions: [{ partitionId: 2, state: 'READY', gaps: [{ from: null, to: '2026-03-02T09:14:07Z' }] }] }) });

  for (const address of ['', 'instances']) {
    await go(address);
    await open.page.getByText(/The history has a gap until .+ on partition 2/).waitFor();
  }

  assert.deepEqual(open.problems, []);
});

test('should show markup in variables as text, and save what was typed', async () => {
  await go(`instance/${STOPPED}`);

  await open.page.getByText('"<img src=x onerror=alert(1)>"').waitFor();
  await open.page.locator('li', { hasText: 'damage' }).getByRole('button', { name: 'Edit' }).click();
  await open.page.getByLabel('Value').fill('{"sum": 900}');
  await open.page.getByRole('button', { name: 'Save', exact: true }).click();
  await open.page.getByText('{"sum":900}').waitFor();

  assert.equal(await open.page.locator('img').count(), 0);
  assert.deepEqual(calls(`element-instances/${STOPPED}/variables`).map((one) => one.body.variables), [{ damage: { sum: 900 } }]);
  assert.deepEqual(open.problems, []);
});

test('should keep all digits of whole numbers', async () => {
  await go(`instance/${STOPPED}`);
  const saving = open.page.waitForRequest((request) => request.method() === 'PUT');

  await open.page.locator('li', { hasText: 'damage' }).getByRole('button', { name: 'Edit' }).click();
  await open.page.getByLabel('Value').fill('{"id": 12345678901234567890, "sum": 1.5}');
  await open.page.getByRole('button', { name: 'Save', exact: true }).click();
  const shown = await open.page.evaluate(async () => (await import(/** @type {any} */ ('/console/js/format.js'))).pretty('[9007199254740993]'));

  assert.equal((await saving).postData(), '{"variables":{"damage":{"id":12345678901234567890,"sum":1.5}},"local":true}');
  assert.equal(shown, '[\n  9007199254740993\n]');
});

test('should cancel all that were selected, and show how far that is', async () => {
  const batch = { batchOperationKey: '700', batchOperationType: 'CANCEL_PROCESS_INSTANCE', state: 'COMPLETED', startDate: null, endDate: null, operationsTotalCount: 2, operationsCompletedCount: 2, operationsFailedCount: 0 };
  server.close();
  const { entities, routes } = demo();
  server = await serve(entities, { 'POST process-instances/cancellation': () => batch, 'GET batch-operations/700': () => batch, ...routes });
  await go('instances?state=active');

  const boxes = open.page.getByRole('checkbox', { name: /^Select \d/ });
  await boxes.nth(0).check();
  await boxes.nth(1).check();
  await open.page.getByRole('button', { name: 'Cancel', exact: true }).click();
  await open.page.getByRole('button', { name: 'Cancel 2 instances' }).click();
  await open.page.getByText('2 of 2 done').waitFor();

  assert.equal(calls('process-instances/cancellation')[0]?.body.filter.$or[0].processInstanceKey.$in.length, 2);
  assert.deepEqual(open.problems, []);
});

test('should say so if there are more than the server counts', async () => {
  const { entities, routes } = demo();
  server.close();
  server = await serve(entities, { 'POST process-instances/search': () => ({ items: entities['process-instances'].slice(0, 2), page: { totalItems: 10_000, hasMoreTotalItems: true } }), ...routes });
  await go('instances');

  await open.page.getByLabel('Select this page').check();
  await open.page.getByRole('button', { name: 'Select all 10,000+ in this list' }).click();
  await open.page.getByRole('button', { name: 'Cancel', exact: true }).click();

  await open.page.getByRole('button', { name: 'Cancel more than 10,000 instances' }).waitFor();
});

test('should keep filters in the address and find by variable', async () => {
  await go('instances?state=active');

  await open.page.getByLabel('Find instances').fill('claim=CL-2026-403');
  await open.page.keyboard.press('Enter');
  await open.page.waitForFunction(() => document.querySelectorAll('tbody tr').length === 1);

  assert.match(open.page.url(), /variable=claim%3DCL-2026-403/);
  assert.match(await open.page.locator('tbody tr').innerText(), /2251799813685304/);
  await open.page.reload();
  await open.page.getByRole('link', { name: '2251799813685304' }).waitFor();
  assert.deepEqual(open.problems, []);
});

test('should save the whole list as CSV', async () => {
  await go('instances');
  const download = open.page.waitForEvent('download');

  await open.page.getByRole('button', { name: 'Save as CSV' }).click();

  const chunks = [];
  for await (const chunk of await (await download).createReadStream()) chunks.push(chunk);
  assert.equal(Buffer.concat(chunks).toString().trim().split('\r\n').length, 121);
});

test('should be used by keyboard alone', async () => {
  await go(`instance/${STOPPED}`);
  await open.page.locator('[data-element="pay"]').focus();

  await open.page.keyboard.press('Enter');

  await open.page.getByRole('heading', { name: 'Pay out Incident' }).waitFor();
  assert.match(open.page.url(), /element=905/);
});

test('should fill in and complete a task', async () => {
  await go('tasks?who=all&task=501');
  const complete = open.page.getByRole('button', { name: 'Complete task' });
  const page = open.page;
  const routes = calls;

  await complete.click();
  await page.getByRole('alert').getByText('Damage in EUR: This is needed.').waitFor();
  await page.getByLabel('Damage in EUR').fill('120.5');
  await page.getByLabel('Illness').check();
  await complete.click();
  await page.waitForFunction(() => document.querySelector('.notice')?.textContent?.includes('does not offer'));

  assert.equal(routes('user-tasks/501/completion')[0]?.body.variables.damage, 120.5);
  assert.equal(routes('user-tasks/501/completion')[0]?.body.variables.cause, 'illness');
});

test('should move tokens by clicking on the diagram', async () => {
  await go(`instance/${STOPPED}`);
  await open.page.getByRole('button', { name: 'Move tokens' }).click();

  await open.page.locator('[data-element="pay"]').click();
  await open.page.locator('[data-element="assess"]').click();
  await open.page.getByText('Move from Pay out to Assess the damage').waitFor();
  await open.page.getByRole('button', { name: 'Apply' }).click();
  await open.page.locator('.notice').waitFor();

  assert.deepEqual(calls('modification').map((one) => one.body), [{ activateInstructions: [{ elementId: 'assess' }], terminateInstructions: [{ elementInstanceKey: '905' }] }]);
});

test('should stay fluent with 500 elements', async () => {
  const { entities, routes } = demo();
  server.close();
  server = await serve(entities, { ...routes, 'GET process-definitions/(\\d+)/xml': () => large(500) });
  await go(`instance/${STOPPED}`);
  await open.page.locator('[data-element="task-400"]').waitFor();

  const redrawMs = await open.page.evaluate(async () => {
    const { app } = await import(/** @type {any} */ ('/console/js/app.js'));
    const took = [];
    for (let at = 0; at < 15; at++) {
      const started = performance.now();
      app.redraw();
      await Promise.resolve();
      await Promise.resolve();
      took.push(performance.now() - started);
    }
    return Math.min(...took);
  });

  assert.ok(redrawMs < 33, `a redraw took ${redrawMs} ms`);
});

test('should go on by itself when the server comes back', async () => {
  await go(`instance/${STOPPED}`);
  await open.page.getByText('Job failed, no retries left').waitFor();
  const port = Number(new URL(server.url).port);

  server.close();
  await open.page.getByRole('alert').getByText('The server does not answer').waitFor();
  await open.page.getByText('Job failed, no retries left').waitFor();
  const { entities, routes } = demo();
  server = await serve(entities, routes, port);

  await open.page.getByRole('alert').getByText('The server does not answer').waitFor({ state: 'detached' });
});

test('should open a page that was chosen while the server was away', async () => {
  const port = Number(new URL(server.url).port);
  await go('');
  await open.page.getByRole('heading', { name: 'Overview' }).waitFor();

  server.close();
  await open.page.getByRole('link', { name: 'Decisions' }).click();
  await open.page.getByText('The server does not answer').waitFor();
  const { entities, routes } = demo();
  server = await serve(entities, routes, port);

  await open.page.getByRole('heading', { name: 'Decisions' }).waitFor();
});

test('should ask for nothing while nobody looks', async () => {
  await go(`instance/${STOPPED}`);
  await open.page.getByText('Job failed, no retries left').waitFor();
  const look = (/** @type {boolean} */ hidden) => open.page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);

  await look(true);
  await open.page.waitForTimeout(300);
  const before = server.calls.length;
  await open.page.waitForTimeout(3000);
  const during = server.calls.length;
  await look(false);
  await open.page.waitForTimeout(1000);

  assert.equal(during, before);
  assert.ok(server.calls.length > during);
});

test('should ask once for what the server does not have', async () => {
  await go(`instance/${STOPPED}`);
  await open.page.waitForTimeout(5000);

  assert.equal(calls('wait-states/search').length, 1);
  assert.ok(calls('jobs/search').length > 1);
});

test('should not be wider than a phone', async () => {
  await open.page.setViewportSize({ width: 390, height: 844 });
  for (const address of ['', 'instances?process=travel-claim', `instance/${STOPPED}?show=history&element=905`, 'tasks?who=all&task=501', 'processes', 'decisions', 'operations']) {
    await go(address);
    await open.page.locator('.page > *').first().waitFor();
    await open.page.waitForTimeout(300);

    const [wide, seen] = await open.page.evaluate(() => [document.documentElement.scrollWidth, window.innerWidth]);

    assert.ok(Number(wide) <= Number(seen), `#/${address} is ${wide} px wide`);
  }
  await open.page.setViewportSize({ width: 1440, height: 900 });
  assert.deepEqual(open.problems, []);
});
