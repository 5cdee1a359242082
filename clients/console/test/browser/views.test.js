import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
  <process id="order" name="Order" isExecutable="true"><startEvent id="start"/></process></definitions>`;
const FILTERS = 'skep-task-filters / ada';
const PINS = 'skep-dashboard ["/","olga"]';

const skep = useConsole({
  users: { ada: 'work', bob: 'work', olga: 'operate', lou: 'look' },
  async prepare(broker) {
    await deploy(broker, { 'order.bpmn': MODEL });
    await broker.api('POST', 'process-instances', { processDefinitionId: 'order' });
    await broker.api('POST', 'groups', { groupId: 'sales', name: 'Sales' });
    await broker.api('PUT', 'groups/sales/users/bob');
  },
});

const stored = async () => (await skep.broker.api('GET', 'saved-views?all=true')).items;
const summary = async () => (await stored()).map(({ owner, name, query }) => `${owner}|${name}|${query}`).sort();
const button = (page, name) => page.getByRole('button', { name, exact: true });
const inBrowser = (page, key) => page.evaluate((name) => localStorage.getItem(name), key);
const hasQuery = (page, query) => until(() => new URL(page.url()).hash.split('?')[1] === query);

async function confirm(page, name) {
  await button(page.locator('dialog'), name).click();
  await page.locator('dialog').waitFor({ state: 'detached' });
}

/** A signed-in window whose browser has entries of release 0.4, before it opens the console. */
async function browserWith(user, entries) {
  const origin = new URL(skep.broker.url).origin;
  const localStorage = Object.entries(entries).map(([name, value]) => ({ name, value: JSON.stringify(value) }));
  return skep.open(null, { user, storageState: { cookies: [], origins: [{ origin, localStorage }] } });
}

afterEach(async () => {
  for (const { savedViewKey, version } of await stored())
    await skep.broker.api('DELETE', `saved-views/${savedViewKey}?version=${version}`);
});

test('should let a clerk share a view with a group, whose member saves a copy in German', async () => {
  const ada = await skep.open('#/tasks?who=all&page=1&business=A-1', { user: 'ada' });
  await button(ada, 'Save view').click();
  await ada.getByLabel('Name', { exact: true }).fill('<b>Urgent');
  await ada.getByLabel('Visible to').selectOption('Groups');
  await button(ada, 'Save').click();
  await ada.getByRole('alert').getByText('Choose at least one group.').waitFor();
  await ada.getByLabel('Group ID').fill('sales');
  await expectAccessible(ada);
  await screenshots(ada, 'views-save');
  await confirm(ada, 'Save');

  const bob = await skep.open('#/tasks', { user: 'bob', locale: 'de-DE' });
  await bob.getByLabel('Gespeicherte Ansichten').selectOption({ label: '<b>Urgent (ada)' });
  await hasQuery(bob, 'business=A-1&who=all');
  await screenshots(bob, 'views-shared');
  assert.equal(await button(bob, 'Ansicht bearbeiten').count(), 0);
  await button(bob, 'Kopie speichern').click();
  await confirm(bob, 'Speichern');
  await button(bob, 'Ansicht bearbeiten').waitFor();
  assert.deepEqual(await summary(), ['ada|<b>Urgent|business=A-1&who=all', 'bob|<b>Urgent|business=A-1&who=all']);

  await ada.goto(`${skep.broker.url}#/tasks?who=all`);
  await button(ada, 'Save view').click();
  await confirm(ada, 'Replace');
  const [replaced] = await stored();
  assert.deepEqual([replaced.query, replaced.groupIds], ['who=all', ['sales']]);
});

test('should not overwrite a change from another window', async () => {
  const page = await skep.open('#/tasks?who=all', { user: 'ada' });
  await button(page, 'Save view').click();
  await page.getByLabel('Name', { exact: true }).fill('First');
  await confirm(page, 'Save');
  await button(page, 'Edit view').click();
  const [{ savedViewKey }] = await stored();
  const other = { version: 1, name: 'Second', path: 'tasks', query: 'who=all' };
  await skep.broker.api('PUT', `saved-views/${savedViewKey}`, other);

  await page.getByLabel('Name', { exact: true }).fill('Third');
  await button(page, 'Save').click();

  await page.getByRole('alert').getByText('changed or deleted in another window').waitFor();
  assert.deepEqual(await summary(), ['ada|Second|who=all']);
  await confirm(page, 'Cancel');
  await button(page, 'Edit view').click();
  await button(page, 'Delete…').click();
  await confirm(page, 'Delete');
  assert.deepEqual(await stored(), []);
});

test('should only change the query of its own page, whatever a shared view contains', async () => {
  const query = '#/erasure?x=//example.com/&javascript:alert(1)';
  await skep.broker.api('POST', 'saved-views', { name: 'Odd', path: 'instances', query, visibility: 'TENANT' });
  const page = await skep.open('#/instances', { user: 'lou' });

  await page.getByLabel('Saved views').selectOption({ label: 'Odd (admin)' });

  await button(page, 'Save a copy').waitFor();
  assert.match(page.url(), /^[^#]*#\/instances\?[^#/]*$/);
  await screenshots(page, 'views-instances');
});

test('should take over the filters of several browsers once, and keep both of two with the same name', async () => {
  const late = { name: 'Late', view: 'who=all' };
  const others = { 'skep-task-filters / bob': [{ name: 'Of Bob', view: '' }] };
  const pages = [
    await browserWith('ada', { [FILTERS]: [late, { name: 'Mine', view: 'who=mine' }], ...others }),
    await browserWith('ada', { [FILTERS]: [late, { name: 'Mine', view: 'business=B&who=mine' }] }),
  ];
  pages.push(await pages[0].context().newPage());

  await Promise.all(pages.map((page) => page.goto(`${skep.broker.url}#/tasks`)));

  for (const page of pages) await page.getByLabel('Saved views').waitFor();
  const views = await stored();
  assert.deepEqual(views.map(({ name }) => name).sort(), ['Late', 'Mine', 'Mine (2)']);
  assert.deepEqual(views.map(({ query }) => query).sort(), ['business=B&who=mine', 'who=all', 'who=mine']);
  for (const page of pages) assert.equal(await inBrowser(page, FILTERS), null);
  assert.notEqual(await inBrowser(pages[0], 'skep-task-filters / bob'), null);
});

test('should keep pinned charts in the browser until the cluster has them, and share the dashboard', async () => {
  const pins = [
    { id: 1, title: 'Started orders', chart: 'instances', query: 'process=order' },
    { id: 2, title: 'Incidents', chart: 'incidents', query: '' },
  ];
  const page = await browserWith('olga', { [PINS]: pins });
  const refuse = (route) => route.fulfill({ status: 503, json: { title: 'UNAVAILABLE', detail: 'No leader.' } });
  await page.route('**/v2/saved-views', refuse);
  await page.goto(`${skep.broker.url}#/dashboard`);
  await page
    .getByRole('alert')
    .getByText(/It stays in this browser.*No leader/)
    .waitFor();
  assert.deepEqual(JSON.parse(await inBrowser(page, PINS)), pins);

  await page.unroute('**/v2/saved-views');
  await page.reload();
  await page.getByRole('region', { name: 'Started orders' }).waitFor();
  assert.equal(await inBrowser(page, PINS), null);
  await button(page, 'Edit dashboard').click();
  await page.getByLabel('Name', { exact: true }).fill('Morning');
  await page.getByLabel('Visible to').selectOption('Everyone');
  await screenshots(page, 'views-edit');
  await confirm(page, 'Save');

  const lou = await skep.open('#/dashboard', { user: 'lou' });
  await lou.getByText('Shared by olga with everyone').waitFor();
  await lou.getByRole('region', { name: 'Started orders' }).locator('canvas').waitFor();
  assert.equal(await button(lou, 'Remove').count(), 0);
  await expectAccessible(lou);
  await screenshots(lou, 'views-dashboard');
  await button(lou, 'Save a copy').click();
  await confirm(lou, 'Save');
  await button(lou, 'Remove').first().waitFor();

  await lou.goto(`${skep.broker.url}#/analysis`);
  await button(lou, 'Pin').first().click();
  await lou.locator('dialog').getByLabel('Dashboard', { exact: true }).selectOption('New dashboard…');
  await lou.getByLabel('Name of the new dashboard').fill('Evening');
  await confirm(lou, 'Pin chart');
  assert.deepEqual(
    (await stored()).map(({ owner, name, charts }) => `${owner}|${name}|${charts.length}`),
    ['olga|Morning|2', 'lou|Morning|2', 'lou|Evening|1'],
  );
});
