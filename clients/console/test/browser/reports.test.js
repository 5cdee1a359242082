// Analysis and dashboards for a period that the retention has thinned.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { bpmn, part } from '../support/models.js';

const GERMAN_PHONE = { locale: 'de-DE', timezoneId: 'Europe/Berlin', width: 390, height: 750 };
const ZIPS = ['01067', '01067', '01067', '=1+1', ...Array.from({ length: 10 }, (_, at) => `8000${at}`)];
const TARGET =
  '<bpmn:extensionElements><zeebe:properties><zeebe:property name="skep.targetTime" value="PT1H"/></zeebe:properties></bpmn:extensionElements>';

const model = (id) =>
  bpmn(
    id,
    id,
    [part('start', 'Ordered', 'startEvent', 60, 100), part('end', 'Done', 'endEvent', 220, 100)],
    [{ from: 'start', to: 'end' }],
  );

/** A time after all instances of `old`, and before those of `order`. */
let between;

/** The three partitions keep 24 of the 29 instances, so some of `old` expire. */
async function prepare(broker) {
  const run = (id, variables) =>
    broker.api('POST', 'process-instances', { processDefinitionId: id, variables, awaitCompletion: true });
  await deploy(broker, {
    'old.bpmn': model('old'),
    'order.bpmn': model('order').replace(/<bpmn:process [^>]*>/, `$&${TARGET}`),
  });
  for (let made = 0; made < 15; made++) await run('old');
  const ended = Date.now();
  await until(() => Date.now() > ended + 1);
  between = new Date().toISOString();
  for (const zip of ZIPS) await run('order', { customer: { zip }, total: 1297.5 });
  await until(async () => (await broker.api('POST', 'process-instances/search', {})).page.totalItems <= 24);
}

const skep = useConsole({ prepare, settings: ['--skep.broker.history.keepInstances=8'] });

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const region = (page, name) => page.getByRole('region', { name });
const note = (scope) => scope.locator('.analysis-incomplete');
const warning = (scope) => note(scope).filter({ hasText: 'The retention may have removed' });

async function saved(page, scope) {
  const [download] = await Promise.all([page.waitForEvent('download'), button(scope, 'Save as CSV').click()]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8').slice(1) };
}

/** What the window shows, in its own size. */
async function picture(page, name) {
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'The page is too wide');
  if (process.env.SCREENSHOTS) await page.screenshot({ path: `target/screenshots/${name}.png`, fullPage: true });
}

test('should mark a period from which the retention has removed instances', async () => {
  const page = await skep.open('#/analysis?process=old');

  await warning(page).waitFor();
  await page.getByRole('list', { name: 'Instances' }).getByText('≥ 10').waitFor();
  await page.getByText('Shaded intervals are incomplete').first().waitFor();
  await page.locator('canvas').nth(1).waitFor();
  assert.match((await saved(page, region(page, 'Elements'))).text, /,isIncomplete\r\n.*,true\r\n/);
  await expectAccessible(page);
  await screenshots(page, 'reports-incomplete');
});

test('should not mark a period that begins after the removed instances', async () => {
  const page = await skep.open(`#/analysis?process=order&from=${between}`);

  await page.getByText('Counted from').waitFor();
  assert.equal(await note(page).count(), 0);
  assert.match((await saved(page, region(page, 'Elements'))).text, /,isIncomplete\r\n.*,false\r\n/);
});

test('should mark the tiles of a dashboard', async () => {
  const page = await skep.open('#/analysis?process=old');
  for (const name of ['Heat map', 'Instances per']) {
    await button(region(page, name), 'Pin').click();
    await button(page, 'Pin chart').click();
    await page.locator('dialog').waitFor({ state: 'detached' });
  }

  await page.getByRole('link', { name: 'Dashboard' }).click();

  await warning(region(page, 'Heat map of old')).waitFor();
  await warning(region(page, 'Instances')).waitFor();
  await page.locator('canvas').waitFor();
  await screenshots(page, 'reports-dashboard');
  const phone = await skep.open('#/dashboard', GERMAN_PHONE);
  await note(phone).nth(1).waitFor();
  await phone.locator('canvas').waitFor();
  await picture(phone, 'reports-dashboard-de');
});

test('should group by a member, and show all its values', async () => {
  const page = await skep.open('#/analysis?process=order&group=customer.zip');
  const rows = (scope) => scope.getByRole('group', { name: 'Groups', exact: true }).locator('tbody tr');
  await rows(page).filter({ hasText: 'Other values' }).waitFor();
  assert.equal(await rows(page).count(), 9);

  await button(page, 'Show all values').click();

  await until(async () => (await rows(page).count()) === 12);
  assert.match(await rows(page).first().innerText(), /^"01067"\s+3\s+3\s/);
  await expectAccessible(page);
  await screenshots(page, 'reports-groups');
  const phone = await skep.open('#/analysis?process=order&group=customer.zip', GERMAN_PHONE);
  await button(phone, 'Show all values').click();
  await until(async () => (await rows(phone).count()) === 12);
  await phone.locator('canvas').nth(1).waitFor();
  await picture(phone, 'reports-groups-de');
});

test('should ask for the whole last quarter', async () => {
  const page = await skep.open('#/analysis?process=old', { timezoneId: 'UTC' });
  await warning(page).waitFor();

  const [request] = await Promise.all([
    page.waitForRequest((one) => /-01T00:00:00.000Z$/.test(one.postDataJSON()?.filter?.from)),
    page.getByLabel('Period').selectOption('Last quarter'),
  ]);

  const { from, to } = request.postDataJSON().filter;
  assert.match(to, /-(01|04|07|10)-01T00:00:00.000Z$/);
  assert.equal((new Date(from).getUTCMonth() + 3) % 12, new Date(to).getUTCMonth());
  await page.getByText('The history has no instances for this period').waitFor();
});

test('should save every group, for a German spreadsheet if the browser is German', async () => {
  const page = await skep.open('#/analysis?process=order&group=customer.zip', GERMAN_PHONE);

  const { name, text } = await saved(page, region(page, 'Counts and durations'));

  const lines = text.trim().split('\r\n');
  assert.match(name, /^groups-.*-incomplete\.csv$/);
  assert.equal(lines.length, 13);
  assert.match(lines[1], /^VALUE;"'01067";3;3;0;0;.*;WAHR$/);
  assert.match(text, /\nVALUE;"'=1\+1";1;1;/);
});

test('should save ended instances in the chosen format, and mark a file that lacks some', async () => {
  const list = '#/instances?process=order&state=completed&column=customer.zip&column=total';
  const page = await skep.open(list, GERMAN_PHONE);

  const german = await saved(page, page);
  await page
    .getByRole('alert')
    .getByText(/The file is incomplete.*The retention may have removed/)
    .waitFor();
  await picture(page, 'reports-instances-de');
  await page.goto(`${skep.broker.url}${list}&date=endDate&from=${between}`);
  await page.reload();
  await button(page, 'Settings').click();
  await page.getByLabel('CSV files').selectOption('standard');
  await picture(page, 'reports-settings-de');
  await page.keyboard.press('Escape');
  const standard = await saved(page, page);

  assert.match(german.name, /-incomplete\.csv$/);
  assert.match(german.text, /;\d\d\.\d\d\.\d{4} [\d:]{8};;;<default>;"'01067";1297,5;[\d,]+\r\n/);
  assert.doesNotMatch(standard.name, /incomplete/);
  assert.match(standard.text, /Z,,,<default>,01067,1297.5,[\d.]+\r\n/);
});

test('should show the share on time of a process with a target time', async () => {
  const page = await skep.open('#/analysis?process=order&group=customer.zip');

  await page.getByRole('list', { name: 'Instances' }).getByText('100 % on time (14 of 14)').waitFor();
  await page
    .getByRole('row', { name: /"01067"/ })
    .getByTitle('3 of 3')
    .waitFor();
  await page.getByLabel('Process', { exact: true }).selectOption('old');
  await page.getByText('≥ 10').waitFor();
  assert.equal(await page.getByText(/on time/i).count(), 0);
});
