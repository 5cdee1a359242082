// Diagrams and the page of one instance.
import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import {
  CALLER,
  COLLAPSED,
  MANY,
  MAPPED,
  MISSPELLED,
  oneTask,
  PRICED,
  VERSIONS,
  WAITS,
} from '../support/instance-models.js';
import { ASSESSMENT, CLAIM } from '../support/models.js';

const models = {
  CALLER,
  CLAIM,
  COLLAPSED,
  MANY,
  MAPPED,
  MISSPELLED,
  PRICED,
  WAITS,
  callee: oneTask('callee', 'Check'),
  one: oneTask('one'),
  leased: oneTask('leased'),
};
const skep = useConsole({
  prepare: (broker) =>
    deploy(broker, {
      ...Object.fromEntries(Object.entries(models).map(([name, xml]) => [`${name}.bpmn`, xml])),
      'assessment.form': ASSESSMENT,
    }),
});

const api = (...call) => skep.broker.api(...call);
const start = async (processDefinitionId, variables = {}) =>
  (await api('POST', 'process-instances', { processDefinitionId, variables })).processInstanceKey;
const find = async (entity, filter) => (await api('POST', `${entity}/search`, { filter })).items;
const fail = (job, errorMessage) => api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage });
const valueOf = async (scopeKey, name) => (await find('variables', { scopeKey, name }))[0]?.value;

const button = (within, name) => within.getByRole('button', { name, exact: true });
const link = (within, name) => within.getByRole('link', { name, exact: true });
const shape = (within, id) => within.locator(`[data-element-id="${id}"]`);
const marked = (page, id, state) =>
  page.locator(`[data-element-id="${id}"].is-${state}`).waitFor({ state: 'attached' });
const dialog = (page) => page.getByRole('dialog');
const rows = (page) => page.locator('.now-list > li');
const details = (page) => page.getByRole('region', { name: 'Selected element' });
const stateIs = (page, state) => page.locator('h1').getByText(state, { exact: true }).waitFor();
const copied = (page, expected) =>
  until(async () => (await page.evaluate(() => navigator.clipboard.readText())) === expected);
const closed = (page) => dialog(page).waitFor({ state: 'detached' });
const drawn = (page) => page.locator('.diagram[aria-busy=false]').waitFor();

async function confirm(page, name) {
  await button(dialog(page), name).click();
  await closed(page);
}

async function saved(page, within) {
  const [download] = await Promise.all([page.waitForEvent('download'), button(within, 'Save as CSV').click()]);
  return (await text(await download.createReadStream())).trim().split('\r\n');
}

/**
 * Presses a key until the focus is on an element. It fails if something keeps the focus. As a click does, it then waits
 * until the element is enabled: a button takes no key while the page is read again after its last command.
 */
async function tabTo(page, target, key = 'Tab') {
  await target.waitFor();
  for (let presses = 0; presses < 80; presses++) {
    await page.keyboard.press(key);
    if (await target.evaluate((element) => element === document.activeElement)) return until(() => target.isEnabled());
  }
  assert.fail(`${key} does not lead to ${target}`);
}

test('should have an incident repaired by keyboard alone', async () => {
  const key = await start('priced', { amount: 'twenty' });
  const page = await skep.open(`#/instance/${key}`);
  const press = (name) => page.keyboard.press(name);
  await drawn(page);

  // Into the diagram, where the first arrow leads to the trouble, and out of it again.
  await tabTo(page, page.getByRole('group', { name: /^Instance diagram/ }));
  await press('ArrowRight');
  await page.locator('[aria-label="Add tax, 1 incident"]:focus').waitFor();
  await press('ArrowLeft');
  await press('Enter');
  await details(page).getByRole('heading', { name: 'Start Completed' }).waitFor();
  await tabTo(page, button(page, 'Cancel instance'), 'Shift+Tab');
  await tabTo(page, button(page, 'Retry'));
  await press('Enter');
  await page.getByRole('alert').getByText('The retry raised a new incident').waitFor();

  await tabTo(page, link(page, 'Show whole instance'), 'Shift+Tab');
  await press('Enter');
  await tabTo(page, button(page, 'Edit amount'));
  await press('Enter');
  await page.locator('dialog textarea:focus').waitFor();
  await press('ControlOrMeta+a');
  await page.keyboard.type('20');
  await tabTo(page, button(page, 'Save'));
  await press('Enter');
  await tabTo(page, page.getByLabel('Change the type from a string to a number'));
  assert.equal(await valueOf(key, 'amount'), '"twenty"');
  await press('Space');
  await tabTo(page, button(page, 'Save'));
  await press('Enter');
  await closed(page);
  await tabTo(page, button(page, 'Retry'), 'Shift+Tab');
  await press('Enter');

  await stateIs(page, 'Completed');
  await marked(page, 'tax-end', 'taken');
  assert.equal(await valueOf(key, 'total'), '40');
});

test('should save an ended instance as a test scenario', async () => {
  const key = await start('one', { amount: 7 });
  await api('POST', `process-instances/${key}/cancellation`);
  const page = await skep.open(`#/instance/${key}`);

  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as test').click()]);

  assert.equal(file.suggestedFilename(), `one-${key}.test.yaml`);
  assert.match(await text(await file.createReadStream()), /variables: \{amount: 7\}\nsteps:\n {2}- cancel\n/);
});

test('should lead from a failed job to the end of its instance, and delete it', async () => {
  const key = await start('travel-claim', { claim: 'CL-1', covered: true, trip: { from: 'London', to: 'Bern' } });
  const page = await skep.open(`#/instance/${key}`);
  const trace = `PolicyException: no policy\n${'\tat com.example.claims.PolicyService.check(PolicyService.java:42)\n'.repeat(30)}end`;
  await page.getByText('Waiting for job check-policy, not activated by any worker; 3 retries left').waitFor();

  await work(skep.broker, 'check-policy', 1, (job) => fail(job, trace));
  await marked(page, 'check-policy', 'incident');
  await expectAccessible(page);
  await screenshots(page, 'instance');
  assert.match(await link(page, 'Find similar').getAttribute('href'), /incident=yes&error=PolicyException/);

  await button(page, 'View message').click();
  assert.equal(await dialog(page).locator('pre').textContent(), trace);
  await button(dialog(page), 'Copy').click();
  await copied(page, trace);
  await confirm(page, 'Close');
  await button(page, 'Retry').click();
  await marked(page, 'check-policy', 'running');
  await button(page, 'Complete manually').click();
  await dialog(page).getByLabel('Variables').fill('{"covered": false,}');
  await button(dialog(page), 'Complete').click();
  await dialog(page).getByText('in line 1, column 19').waitFor();
  await dialog(page).getByLabel('Variables').fill('{"covered": false}');
  await confirm(page, 'Complete');
  await work(skep.broker, 'refuse', 1, (job) => api('POST', `jobs/${job.jobKey}/completion`, {}));
  await stateIs(page, 'Completed');
  await marked(page, 'covered-refuse', 'taken');
  assert.doesNotMatch(await shape(page, 'covered-assess').getAttribute('class'), /is-taken/);

  await page.locator('.variable-value', { hasText: 'false' }).waitFor();
  await button(page, 'History of covered').click();
  await dialog(page)
    .getByRole('row', { name: /false.*Check policy/ })
    .waitFor();
  await confirm(page, 'Close');
  await link(page, 'Timeline').click();
  await page.getByText(/Incident at .*, resolved/).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'instance-timeline');

  const ended = page.url();
  await button(page, 'Restart').click();
  await dialog(page).getByLabel('Start at').selectOption('Check policy');
  await confirm(page, 'Restart instance');
  await page.getByText('Restart of', { exact: true }).waitFor();
  await page.goto(ended);

  await button(page, 'Delete').click();
  await confirm(page, 'Delete instance');
  await page.waitForURL(/#\/instances/);
  await page.goBack();
  await page.getByText('Instance not found').waitFor();
});

test('should say that a job waits for a worker with leases, and complete it by hand', async () => {
  const key = await start('leased');
  const [{ type }] = await until(async () => {
    const jobs = await find('jobs', { processInstanceKey: key });
    return jobs.length && jobs;
  });
  const { jobKey, jobLeaseToken } = await until(async () => {
    const request = { type, timeout: 600_000, maxJobsToActivate: 1, withLease: true };
    return (await api('POST', 'jobs/activation', request)).jobs[0];
  });
  await api('PATCH', `jobs/${jobKey}`, { changeset: { priority: 7 } });
  await api('POST', `jobs/${jobKey}/failure`, { retries: 2, jobLeaseToken });

  const page = await skep.open(`#/workers?type=${type}`);
  await page.getByText('1 job is waiting for a worker that uses leases').waitFor();
  await link(page, key).click();
  await page
    .getByText(/has failed and has 2 retries left; only workers with leases can activate it; priority 7/)
    .waitFor();
  await button(page, 'Complete manually').click();
  await dialog(page).getByText('This overrides the job’s lease').waitFor();
  await confirm(page, 'Complete');
  await stateIs(page, 'Completed');
});

test('should put the one incident among many items first', async () => {
  const count = Number(process.env.ITEMS ?? 600);
  const failing = count - 50;
  const key = await start('many', { count });
  const value = `"letter-${failing}"`;
  const { scopeKey } = await until(async () => (await find('variables', { processInstanceKey: key, value }))[0]);
  await until(async () => (await find('variables', { processInstanceKey: key, value: `"letter-${count}"` }))[0]);
  await fail(await until(async () => (await find('jobs', { elementInstanceKey: scopeKey }))[0]), 'No such street');
  const item = `Item ${failing.toLocaleString('en')}: ${value}`;
  const page = await skep.open(`#/instance/${key}`);

  await rows(page).first().getByText(item).waitFor();
  await rows(page).first().getByText('No such street').waitFor();
  await link(page, `And ${(count - 6).toLocaleString('en')} more of Send`).waitFor();
  await page.locator('.tree ul ul > li').first().getByText(item).waitFor();
  await button(page, `Send, 1 incident, ${(count - 1).toLocaleString('en')} running`).click();
  await details(page).getByText(item).waitFor();
  await page.locator('.variable-value', { hasText: value }).waitFor();
  await screenshots(page, 'instance-items');

  await page.getByRole('button', { name: /^Show more/ }).click();
  await page.getByRole('link', { name: 'Item 220: "letter-220"' }).waitFor();
  await button(page, 'Contents of Send').click();
  await until(async () => (await page.locator('.tree-row').count()) === 2);
  await link(page.locator('.instance-steps'), 'Incidents').click();
  await page.locator('.tree-row').getByText(item).waitFor();
  assert.equal(await page.locator('.tree-row').count(), 1);
  assert.equal((await saved(page, page.locator('.instance-steps'))).length, 2);
  await link(page, 'Timeline').click();
  await page.getByRole('button', { name: /^Show more/ }).click();
  await page.locator('.step').getByText('Item 300:').waitFor();
});

test('should show incidents on a collapsed sub-process, lead into it, and retry all', async () => {
  const key = await start('collapsed');
  for (const job of await find('jobs', { processInstanceKey: key })) await fail(job, 'The card has expired');
  const page = await skep.open(`#/instance/${key}`);
  const fill = (id) =>
    shape(page, id)
      .locator('rect')
      .first()
      .evaluate((one) => getComputedStyle(one).fill);

  await rows(page).getByText('Item 2: "Rome"').waitFor();
  await drawn(page);
  assert.equal(await fill('ship'), 'rgb(200, 230, 201)');
  const red = await fill('payment');
  await screenshots(page, 'instance-collapsed');
  await button(page, 'Take the payment, 2 incidents').click();
  await button(page, 'Charge, 2 incidents').click();
  assert.equal(await fill('charge'), red);
  await details(page).getByText('Charges the card.').waitFor();
  await details(page).getByText('Item 1: "Bern"').waitFor();
  await expectAccessible(page);
  await link(page.locator('.bjs-breadcrumbs'), 'Orders').click();
  await shape(page, 'charge').waitFor({ state: 'hidden' });

  await button(page, 'Retry all 2').click();
  await marked(page, 'payment', 'running');
  await link(page, 'Timeline').click();
  await link(page, 'Incident retried').first().waitFor();
});

test('should zoom by buttons and keys, by Ctrl and the wheel, and by two fingers', async () => {
  const page = await skep.open(`#/instance/${await start('one')}`, { hasTouch: true, height: 620 });
  const view = () => page.locator('.viewport').evaluate((one) => ({ scale: one.getCTM().a, x: one.getCTM().e }));
  const scale = async () => (await view()).scale;
  await drawn(page);
  const fitted = await scale();
  assert.ok(await page.locator('.bjs-powered-by').isVisible());

  await button(page, 'Zoom in').click();
  assert.ok((await scale()) > fitted);
  await button(page, 'Fit').click();
  assert.equal(await scale(), fitted);
  await button(page, 'Zoom out').click();
  const small = await view();
  assert.ok(small.scale < fitted);

  await page.getByRole('group', { name: /^Instance diagram/ }).focus();
  await page.keyboard.press('+');
  const near = await view();
  assert.ok(near.scale > small.scale);
  await page.keyboard.press('Control+ArrowLeft');
  assert.notEqual((await view()).x, near.x);
  await page.keyboard.press('0');
  assert.equal(await scale(), fitted);
  await page.keyboard.press('-');

  const box = await page.getByRole('group', { name: /^Instance diagram/ }).boundingBox();
  const at = { x: box.x + 200, y: box.y + 30 };
  await page.mouse.move(at.x - 80, at.y);
  await page.mouse.down();
  await page.mouse.move(at.x, at.y, { steps: 2 });
  await page.mouse.up();
  const dragged = await view();
  assert.ok(dragged.x > small.x);
  await page.mouse.wheel(0, 30);
  await page.waitForFunction(() => scrollY > 0);
  assert.deepEqual(await view(), dragged);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -100);
  await page.keyboard.up('Control');
  await until(async () => (await scale()) > small.scale);

  const before = await scale();
  const device = await page.context().newCDPSession(page);
  const fingers = (apart) => [-apart, apart].map((dx, id) => ({ id, x: at.x + dx, y: at.y + 60 }));
  await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(40) });
  await device.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(80) });
  await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await until(async () => (await scale()) > before * 1.9);
});

test('should draw models in Latin-1 and UTF-16', async () => {
  const file = (id, declared) => oneTask(id, 'Prüfen').replace('UTF-8', declared);
  await deploy(skep.broker, {
    'latin.bpmn': Buffer.from(file('latin', 'ISO-8859-1'), 'latin1'),
    'wide.bpmn': Buffer.from(`\uFEFF${file('wide', 'UTF-16')}`, 'utf16le'),
  });
  const page = await skep.open(null);

  for (const id of ['latin', 'wide']) {
    await page.goto(`${skep.broker.url}#/instance/${await start(id)}`);
    await shape(page, `${id}-job`).getByText('Prüfen').waitFor();
  }
});

test('should name an element that has no shape, and draw the rest', async () => {
  const xml = oneTask('partial').replace(/<bpmndi:BPMNShape id="start-shape".*\n/, '');
  await deploy(skep.broker, { 'partial.bpmn': xml });

  const page = await skep.open(`#/instance/${await start('partial')}`);

  await page.getByText('The file has no shape for “Start”.').waitFor();
  await marked(page, 'partial-job', 'running');
});

test('should list all that can move an instance, and lay out a model without a diagram', async () => {
  const page = await skep.open(`#/instance/${await start('waits', { order: 'o-1' })}`);
  const [task, process] = [rows(page).first(), rows(page).last()];

  await marked(page, 'pack', 'running');
  for (const id of ['start', 'on-change', 'on-delay', 'on-recall', 'end', 'withdrawal', 'deadline'])
    await page.locator(`.diagram-element[data-element-id="${id}"]`).waitFor();
  assert.equal(await page.locator('.diagram-note').count(), 0);
  await task.getByText('message changed with key o-1 (Changed, interrupting)').waitFor();
  await task.getByText(/timer, due .* \(in (1 d 23 h|2 d)\) \(Two days, interrupting\)/).waitFor();
  await task.getByText('signal recall (Recalled, interrupting)').waitFor();
  await process.getByText(/timer, due .* \(in (8 d 23 h|9 d)\) \(On deadline, interrupting\)/).waitFor();
  await process.getByText('message withdrawn with key o-1').waitFor();
  assert.match(await link(task, 'Open task').getAttribute('href'), /^#\/tasks\?task=\d+&who=all$/);
  await screenshots(page, 'instance-waits');

  await button(process, 'Send this message').click();
  await confirm(page, 'Send');
  await stateIs(page, 'Completed');
});

test('should show what a retry sends, and retry with current inputs', async () => {
  const key = await start('mapped', { iban: 'WRONG' });
  await work(skep.broker, 'transfer', 1, (job) => fail(job, 'No such account'));
  const page = await skep.open(`#/instance/${key}`);
  const inputs = page.getByRole('list', { name: 'Inputs of the next attempt' });
  await inputs.getByText('account = "WRONG"').waitFor();

  await button(page, 'Edit iban').click();
  await dialog(page).getByLabel('Value').fill('RIGHT');
  await confirm(page, 'Save');
  await page.getByText('“Retry” keeps the old value of account.').waitFor();
  await inputs.getByText('iban has changed since it was mapped. The mapping now gives "RIGHT"').waitFor();
  await expectAccessible(page);
  await button(page, 'Retry with current inputs').click();
  await inputs.waitFor({ state: 'detached' });

  const accounts = [];
  await work(skep.broker, 'transfer', 1, (job) => {
    accounts.push(job.variables.account);
    return api('POST', `jobs/${job.jobKey}/completion`, {});
  });
  assert.deepEqual(accounts, ['RIGHT']);
});

test('should not undo a concurrent change of a variable, nor lose what was typed', async () => {
  const key = await start('one', { order: { street: 'Mian St', paid: false } });
  const set = (variables) => api('PUT', `element-instances/${key}/variables`, { variables });
  const page = await skep.open(`#/instance/${key}`);
  const value = dialog(page).getByLabel('Value');

  await button(page, 'Edit order').click();
  await value.fill('{"street": "Main St", "paid": false}');
  await set({ order: { street: 'Mian St', paid: true } });
  await button(page, 'Save').click();
  await dialog(page).getByText('order was changed while you were editing').waitFor();
  assert.equal(await value.inputValue(), '{"street": "Main St", "paid": false}');
  assert.equal(await valueOf(key, 'order'), '{"street":"Mian St","paid":true}');
  await expectAccessible(page);
  await button(page, 'Combine both changes').click();
  await confirm(page, 'Save');
  assert.equal(await valueOf(key, 'order'), '{"street":"Main St","paid":true}');

  await button(page, 'Add').click();
  await dialog(page).getByLabel('Name').fill('note');
  await value.fill('mine');
  await set({ note: 'theirs' });
  await button(page, 'Save').click();
  await dialog(page).getByText('note was added while you were editing').waitFor();
  await confirm(page, 'Overwrite');
  assert.equal(await valueOf(key, 'note'), '"mine"');
});

test('should not overwrite a limit that was changed while its dialog was open', async () => {
  const limit = async () => (await api('GET', 'job-types')).items.find((one) => one.jobType === 'limited').limit;
  await api('PUT', 'job-types/limited/limit', { maxActive: 1 });
  const page = await skep.open('#/workers?type=limited');

  await button(page, 'Change limit').click();
  await api('PUT', 'job-types/limited/limit', { maxActive: 2 });
  await button(dialog(page), 'Save').click();
  await dialog(page).getByText('The limit was changed while you were editing. It is now: 2 active').waitFor();
  assert.equal((await limit()).maxActive, 2);
  await confirm(page, 'Save');
  assert.equal((await limit()).maxActive, 1);
});

test('should refuse broken JSON, keep digits and markup, and give variables away whole', async () => {
  const long = 'x'.repeat(9000);
  const markup = '<img src=x onerror=alert(1)>';
  const key = await start('one', { cfg: { a: 1 }, markup, long, b: 1, c: 2 });
  const page = await skep.open(`#/instance/${key}`);
  const variables = page.locator('.instance-variables');
  const value = dialog(page).getByLabel('Value');

  await page.getByText(markup).waitFor();
  assert.equal(await variables.locator('img').count(), 0);
  await button(page, 'Edit cfg').click();
  await value.fill('{"a": 1, "b": 2,}');
  await button(page, 'Save').click();
  await dialog(page).getByText('The JSON needs a name in double quotes in line 1, column 17').waitFor();
  assert.equal(await value.evaluate((field) => field.selectionStart), 16);
  assert.equal(await valueOf(key, 'cfg'), '{"a":1}');
  await expectAccessible(page);
  await screenshots(page, 'instance-edit');
  await value.fill('{"id": 1234567890123456789}');
  await confirm(page, 'Save');
  assert.equal(await valueOf(key, 'cfg'), '{"id":1234567890123456789}');

  await button(page, 'Add').click();
  await dialog(page).getByLabel('Name').fill('cfg');
  await value.fill('Bern');
  await button(page, 'Save').click();
  await dialog(page).getByText('The variable “cfg” already exists').waitFor();
  await dialog(page).getByLabel('Name').fill('city');
  await confirm(page, 'Save');

  await variables.getByText('"Bern"').waitFor();
  await button(page, 'View cfg').click();
  await dialog(page).getByText('"id": 1234567890123456789').waitFor();
  await confirm(page, 'Close');
  await button(page, 'Copy long').click();
  await copied(page, `"${long}"`);
  await button(page, 'Copy all').click();
  await until(async () => JSON.parse(await page.evaluate(() => navigator.clipboard.readText())).long === long);
  await page.getByLabel('Filter variables').fill('bern');
  await until(async () => (await variables.locator('li').count()) === 1);
  assert.equal(
    await link(page, 'Find instances with the same city').getAttribute('href'),
    '#/instances?variable=city%3D%22Bern%22',
  );
  assert.match((await saved(page, variables)).slice(1).join(), /^city,"""Bern""",\d+,\d+$/);
});

test('should give a running instance a business id', async () => {
  const key = await start('travel-claim', { claim: 'CL-9', covered: true });
  const page = await skep.open(`#/instance/${key}`);

  await button(page, 'Set ID').click();
  await dialog(page).getByLabel('Business ID').fill('CASE-9');
  await confirm(page, 'Set business ID');

  await page.locator('.facts').getByText('CASE-9').waitFor();
  assert.equal((await api('GET', `process-instances/${key}`)).businessId, 'CASE-9');
  await api('POST', `process-instances/${key}/cancellation`);
});

test('should show the trace of an instance with its link, and filter by it', async () => {
  const key = await start('travel-claim', { claim: 'CL-10', covered: true });
  const traceId = '0af7651916cd43dd8448eb211c80319c';
  const url = `https://traces.example/${traceId}`;
  const instance = await api('GET', `process-instances/${key}`);
  const page = await skep.open(null);
  await page.route(`**/v2/process-instances/${key}`, (route) => route.fulfill({ json: { ...instance, traceId } }));
  await page.route(`**/v2/process-instances/${key}/trace`, (route) => route.fulfill({ json: { traceId, url } }));

  await page.goto(`${skep.broker.url}#/instance/${key}`);

  assert.equal(await link(page, 'Open trace').getAttribute('href'), url);
  await button(page, traceId).click();
  await copied(page, traceId);
  const found = page.waitForResponse((answer) => answer.request().postData()?.includes(`"traceId":"${traceId}"`));
  await page.goto(`${skep.broker.url}#/instances?trace=${traceId}`);
  assert.equal((await found).status(), 200);
  await api('POST', `process-instances/${key}/cancellation`);
});

test('should suspend, resume, modify and cancel', async () => {
  const key = await start('travel-claim', { claim: 'CL-3', covered: true });
  const page = await skep.open(`#/instance/${key}`);

  await button(page, 'Suspend').click();
  await stateIs(page, 'Suspended');
  for (const name of ['Modify', 'Complete manually'])
    assert.match(await button(page, name).getAttribute('title'), /Resume it first/);
  await button(page, 'Resume').click();
  await stateIs(page, 'Running');

  await button(page, 'Modify').click();
  await shape(page, 'check-policy').click();
  await button(page, 'Cancel it instead').click();
  await page.getByText('Dry run: the instance would be canceled').waitFor();
  await button(page, 'Undo').click();
  await button(page, 'Discard').click();
  await button(page, 'Modify').click();
  await shape(page, 'check-policy').click();
  await shape(page, 'documents').click();
  await page.getByText('Move from Check policy to Receipts arrived').waitFor();
  await button(page, 'Set variables').click();
  await dialog(page).getByRole('textbox').fill('{"claim": "CL-4"}');
  await confirm(page, 'Add to modification');
  await page.getByText('Set claim to "CL-4"').waitFor();
  await page.getByLabel('Or select from the list').selectOption('Pay out');
  await button(page, 'Choose').click();
  await page.getByText('Dry run: the instance would continue').click();
  await page.getByText('Job “pay” at “Pay out” created').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'instance-modify');
  await button(page, 'Apply').click();
  await page.getByText('Waiting for message receipts with key CL-4').waitFor();
  await marked(page, 'pay', 'running');
  await marked(page, 'check-policy', 'canceled');

  await button(page, 'Cancel instance').click();
  await confirm(page, 'Cancel instance');
  await stateIs(page, 'Canceled');
});

test('should show the incident of a called instance at its call, and lead to the root for canceling', async () => {
  const key = await start('caller');
  const page = await skep.open(`#/instance/${key}`);
  await link(page, 'Open called instance').waitFor();

  await work(skep.broker, 'callee-job', 1, (job) => fail(job, 'Out of paper'));
  await marked(page, 'call', 'incident');
  await link(rows(page).first(), 'callee, at Check').click();
  await details(page).getByText('Out of paper').waitFor();
  assert.ok(await button(page, 'Cancel instance').isDisabled());
  await link(page, 'Open root instance').click();
  await page.getByRole('heading', { name: 'Caller Incident' }).waitFor();
  await button(page, 'Retry').click();
  await stateIs(page, 'Running');
});

test('should disable what the user may not do, with the reason, and fit a phone', async () => {
  const key = await start('priced', { amount: 'twenty' });
  const page = await skep.open(null, { width: 390 });
  await page.route('**/v2/authentication/me', (route) => route.fulfill({ json: { username: 'ada', roles: ['look'] } }));
  await page.goto(`${skep.broker.url}#/instance/${key}`);

  for (const name of ['Suspend', 'Modify', 'Migrate', 'Cancel instance', 'Retry', 'Add', 'Edit amount']) {
    assert.ok(await button(page, name).isDisabled(), name);
    assert.match(await button(page, name).getAttribute('title'), /requires the role/);
  }
  await drawn(page);
  assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= 390);
});

test('should migrate by both diagrams, after a dry run', async () => {
  await deploy(skep.broker, { 'moving.bpmn': VERSIONS[0] });
  const key = await start('moving');
  await start('moving');
  await deploy(skep.broker, { 'moving.bpmn': VERSIONS[1] });
  const page = await skep.open(`#/instance/${key}`);

  await button(page, 'Migrate').click();
  await dialog(page).getByText('Dry run: this would be rejected').waitFor();
  await dialog(page).getByText('This element is active, so it needs a target').waitFor();
  await shape(dialog(page), 'review').click();
  await shape(dialog(page), 'inspect').click();
  await dialog(page).getByText('Dry run: the instance would continue').waitFor();
  assert.equal(await dialog(page).getByRole('combobox', { name: 'Review' }).inputValue(), 'inspect');
  assert.equal((await api('GET', `process-instances/${key}`)).processDefinitionVersion, 1);
  await expectAccessible(page);
  await screenshots(page, 'instance-migrate');
  await confirm(page, 'Migrate');

  await marked(page, 'inspect', 'running');
  assert.equal((await api('GET', `process-instances/${key}`)).processDefinitionVersion, 2);

  // The other one, as one of many.
  await page.goto(`${skep.broker.url}#/instances?process=moving&version=1`);
  await page.getByRole('checkbox', { name: /^Select \d/ }).check();
  await button(page.locator('.selection'), 'Migrate').click();
  await button(dialog(page), 'Dry run').click();
  await dialog(page).getByText('the operation would succeed for 0 of 1 instance').waitFor();
  await dialog(page).getByText('1 rejected, such as').waitFor();
  await dialog(page).getByRole('combobox', { name: 'Review' }).selectOption('Inspect');
  await button(dialog(page), 'Dry run').click();
  await dialog(page).getByText('the operation would succeed for 1 of 1 instance').waitFor();
});

test('should explain an incident and its elements, and step back through the instance', async () => {
  const key = await start('misspelled', { kind: 'b', total: 10 });
  const [job] = await find('jobs', { processInstanceKey: key });
  await fail(job, 'No quote');
  const page = await skep.open(`#/instance/${key}`);
  await rows(page).getByText('The job failed and has no retries left.').waitFor();
  await rows(page).locator('.facts').getByText('quote', { exact: true }).waitFor();

  await button(rows(page), 'Retry').click();
  await until(async () => !(await find('incidents', { processInstanceKey: key, state: 'ACTIVE' })).length);
  await api('POST', `jobs/${job.jobKey}/completion`, { variables: { total: 40 } });
  await rows(page).getByText('knid is missing (did you mean kind?) and total is 40, so no condition of').waitFor();

  await drawn(page);
  await shape(page, 'fee').click();
  await details(page).getByText('Result: 15').waitFor();
  await details(page).getByText('total = 10').waitFor();

  await button(page, 'Step through').click();
  const past = page.getByRole('region', { name: 'Variables at this step' });
  await past.locator('li', { hasText: /total10Step 1: The instance started/ }).waitFor();
  await page.getByRole('slider', { name: 'Step' }).fill('5');
  await past.locator('li', { hasText: /total15Step 5: “Add fee” completed/ }).waitFor();
  await marked(page, 'quote', 'running');

  const prompt = page.getByRole('region', { name: 'FEEL prompt' });
  await prompt.getByRole('textbox').fill('total * 2');
  await button(prompt, 'Evaluate').click();
  await prompt.getByText('Result: 30').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'instance-explained');

  await button(page, 'Back to the present').click();
  await marked(page, 'choice', 'incident');
  await prompt.getByRole('textbox').fill('total *');
  await button(prompt, 'Evaluate').click();
  await prompt.locator('.problem').waitFor();
});
