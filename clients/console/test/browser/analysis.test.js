// The pages Analysis and Cluster.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const MINUTE = 60_000;
const folder = mkdtempSync(join(tmpdir(), 'skep-analysis-'));

const parcel = (...tasks) => {
  const parts = [
    part('start', 'Ordered', 'startEvent', 60, 100),
    ...tasks.map(([id, name], at) => service(id, name, 200 + 170 * at, 100)),
    part('end', 'Done', 'endEvent', 170 + 170 * tasks.length, 100),
  ];
  const flows = parts.slice(1).map(({ id }, at) => ({ from: parts[at].id, to: id }));
  return { 'parcel.bpmn': bpmn('parcel', 'Parcel', parts, flows) };
};

/** Version 1: four instances complete. Version 2: three complete, one is canceled, one is stuck. */
async function prepare(broker) {
  const start = (variables) => broker.api('POST', 'process-instances', { processDefinitionId: 'parcel', variables });
  const complete = ({ jobKey }) => broker.api('POST', `jobs/${jobKey}/completion`, {});
  async function run(instances, ...types) {
    for (let made = 0; made < instances; made++) await start({ size: made ? 'small' : 'large', kg: made });
    for (const type of types)
      for (let left = instances; left > 0;) left -= (await work(broker, type, left, complete)).length;
  }
  await deploy(broker, parcel(['pack', 'Pack <b>well</b>'], ['post', 'Post']));
  await run(4, 'pack', 'post');
  await deploy(broker, parcel(['pack', 'Pack <b>well</b>'], ['courier', 'Call a courier']));
  await run(3, 'pack', 'courier');
  await broker.api('POST', `process-instances/${(await start()).processInstanceKey}/cancellation`, {});
  await start();
  await work(broker, 'pack', 1, ({ jobKey }) => broker.api('POST', `jobs/${jobKey}/failure`, { retries: 0 }));
}

/** A page that gets the broker's counts with known durations, since real ones differ from run to run. */
async function openWithKnownDurations(address) {
  const page = await skep.open(null);
  await page.route('**/statistics/durations', async (route) => {
    const json = await skep.broker
      .api('POST', 'process-definitions/statistics/durations', route.request().postDataJSON())
      .catch(() => null);
    if (!json) return route.continue();
    const isSecond = json.versions.every(({ version }) => version === 2);
    const set = (figures, minutes) => (figures.medianMs = figures.p95Ms = figures.maxMs = minutes * MINUTE);
    set(json.instances, isSecond ? 6 : 12);
    for (const one of json.versions) set(one, one.version === 2 ? 6 : 12);
    for (const one of json.elements) set(one, { pack: isSecond ? 1 : 2, post: 10, courier: 5 }[one.elementId] ?? 0);
    return route.fulfill({ json });
  });
  await page.goto(skep.broker.url + address);
  return page;
}

const skep = useConsole({
  prepare,
  settings: [
    `--skep.broker.recordLog.file=${join(folder, 'records.jsonl')}`,
    '--zeebe.broker.data.backup.store=FILESYSTEM',
    `--zeebe.broker.data.backup.filesystem.basePath=${join(folder, 'backups')}`,
  ],
});
after(() => rmSync(folder, { recursive: true, force: true }));

/** Waits until a table's rows are these, with `|` between cells. */
const expectRows = (page, name, expected, columns = Infinity) =>
  until(async () => {
    const rows = page.getByRole('group', { name, exact: true }).locator('tbody tr');
    const cells = await rows.evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.innerText)));
    const shown = cells.map((row) => row.slice(0, columns).join('|').replace(/\s+/g, ' '));
    assert.deepEqual(shown, expected);
    return true;
  });

const expectHeat = (page, expected) =>
  until(async () => {
    assert.deepEqual((await page.locator('.diagram-badge.heat').allInnerTexts()).sort(), expected);
    return true;
  });

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return readFileSync(await download.path(), 'utf8');
}

test('should tell the durations of the instances on all partitions', async () => {
  const { items } = await skep.broker.api('POST', 'process-instances/search', { filter: { state: 'COMPLETED' } });
  const exact = items.map((one) => Date.parse(one.endDate) - Date.parse(one.startDate)).sort((a, b) => a - b);
  const filter = { processDefinitionId: 'parcel', from: '2000-01-01', to: '3000-01-01' };
  const { instances } = await skep.broker.api('POST', 'process-definitions/statistics/durations', { filter });

  assert.equal(instances.completed, 7);
  assert.ok(
    instances.medianMs <= exact[3] && instances.medianMs >= exact[3] * 0.975,
    `${instances.medianMs}: ${exact}`,
  );
  assert.ok(instances.p95Ms <= exact[6] && instances.p95Ms >= exact[6] * 0.975, `${instances.p95Ms}: ${exact}`);
});

test('should lead from the throughput of all processes to where one spends its time', async () => {
  const page = await openWithKnownDurations('#/analysis');
  await page
    .getByRole('img', { name: /9 started, 7 completed, 1 canceled/ })
    .locator('canvas')
    .waitFor();
  await page
    .getByRole('img', { name: /1 incident raised/ })
    .locator('canvas')
    .waitFor();
  await page.getByText('Show chart data as a table').click();
  assert.match(await saved(page, page.getByRole('button', { name: 'Save as CSV' })), /^.from,started,completed/);
  await expectAccessible(page);

  await page.getByRole('link', { name: 'Parcel' }).click();
  await expectRows(page, 'Versions', ['Version 2|6 min|6 min|6 min|3|1|1|1', 'Version 1|12 min|12 min|12 min|4|0|0|0']);
  await expectRows(page, 'Elements', [
    'post not in this diagram|10 min|10 min|10 min|4|0|0|0',
    'Call a courier|5 min|5 min|5 min|3|0|0|0',
    'Pack <b>well</b>|2 min|2 min|2 min|7|1|1|1',
    'Done|0 ms|0 ms|0 ms|7|0|0|0',
    'Ordered|0 ms|0 ms|0 ms|9|0|0|0',
  ]);
  await expectHeat(page, ['2 min', '5 min']);
  await page.locator('canvas').nth(1).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'analysis');
  const versions = page.getByRole('region', { name: 'Instances by version' }).getByRole('button');
  assert.match(await saved(page, versions), /\n1,<default>,720000,720000,720000,4,0,0,0,/);

  await page.getByRole('link', { name: 'Count', exact: true }).click();
  await expectHeat(page, ['3', '7', '8', '9']);
  await page.getByRole('link', { name: 'Version 1' }).click();
  await page.getByRole('link', { name: 'Element', exact: true }).click();
  await expectRows(page, 'Elements', ['Post', 'Pack <b>well</b>', 'Ordered', 'Done'], 1);
  await page.locator('.djs-element[data-element-id="post"]').click();
  await page.locator('tr.chosen', { hasText: 'Post' }).waitFor();
  const file = await saved(page, page.getByRole('button', { name: 'Save as CSV' }).first());
  assert.match(file, /post,Post,600000,600000,600000,4,0,0,0/);
});

test('should count only the chosen period, and say what it does not understand', async () => {
  const page = await openWithKnownDurations('#/analysis?process=parcel&version=1');
  await page.getByText('The history has no instance that ended before').waitFor();
  await page.getByLabel('Period').selectOption('Custom range');
  await expectHeat(page, ['10 min', '2 min']);
  async function enter(label, text) {
    await page.getByLabel(label, { exact: true }).fill(text);
    await page.keyboard.press('Enter');
  }
  await enter('From', '2020-01-02');
  await enter('Until', '2020-01-02');
  await page.getByText('No instances are running or ended in this period').waitFor();
  await enter('Until', '2020-01-01');
  await page.getByText('Invalid period').waitFor();

  await page.goto(`${skep.broker.url}#/analysis?process=parcel&version=7`);
  await page.getByText('This process has no version 7').waitFor();
  await page.goto(`${skep.broker.url}#/analysis?process=nothing`);
  await page.getByText("Expected a process with id 'nothing'").waitFor();
  await page.getByLabel('Process', { exact: true }).selectOption('Parcel');
  await expectHeat(page, ['2 min', '5 min']);
});

test('should show where instances are waiting, on a diagram that can be resized', async () => {
  const page = await skep.open('#/analysis?process=parcel');
  const button = (name) => page.getByRole('button', { name, exact: true });
  const handle = page.getByRole('separator', { name: 'Diagram height' });
  const hasHeight = (px) =>
    until(async () => Math.round((await page.locator('.diagram-canvas').boundingBox()).height) === px);

  await page.getByRole('link', { name: 'Waiting now' }).click();

  await page.locator('.diagram-badge.heat', { hasText: /^1 · \d/ }).waitFor();
  assert.equal(await page.locator('.diagram-badge.heat').count(), 1);
  await expectRows(page, 'Waiting instances', ['Pack <b>well</b>|1'], 2);
  const waiting = page.getByRole('region', { name: 'Waiting now' }).getByRole('button', { name: 'Save as CSV' });
  assert.match(await saved(page, waiting), /\npack,Pack <b>well<\/b>,1,\d+,/);
  await handle.press('ArrowUp');
  await hasHeight(340);
  await handle.hover();
  const { x, y, width, height } = await handle.boundingBox();
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2 - 100);
  await page.mouse.up();
  await hasHeight(240);
  await button('Full screen').click();
  await hasHeight(868);
  await screenshots(page, 'full-screen');
  await page.keyboard.press('Escape');
  await hasHeight(240);
  await page.getByRole('group', { name: 'Waiting instances' }).getByRole('link').click();
  await page.getByRole('heading', { name: /^Instances ?1$/ }).waitFor();
});

test('should hide the label of a cooler element that would overlap another on a phone', async () => {
  const page = await openWithKnownDurations('#/analysis?process=parcel&heat=count');
  await expectHeat(page, ['3', '7', '8', '9']);
  // Labels as wide as those of waiting instances, such as “1,200 · 3 h 20 min”.
  await page.locator('.diagram-badge.heat').evaluateAll((all) => all.forEach((one) => (one.style.width = '130px')));
  const shown = () =>
    page
      .locator('.diagram-badge.heat:visible')
      .evaluateAll((all) => all.map((one) => ({ text: one.innerText, ...one.getBoundingClientRect().toJSON() })));

  await page.setViewportSize({ width: 360, height: 740 });

  await until(async () => {
    const labels = (await shown()).sort((a, b) => a.left - b.left);
    assert.ok(labels.length < 4 && labels.some(({ text }) => text === '9'), JSON.stringify(labels));
    return labels.every((one, at) => !at || labels[at - 1].right <= one.left);
  });
});

test('should pin filtered and grouped charts to the dashboard', async () => {
  const page = await skep.open('#/analysis?process=parcel&heat=count');
  const button = (name, scope = page) => scope.getByRole('button', { name, exact: true });
  const region = (name) => page.getByRole('region', { name });
  const hasTitles = (titles) =>
    until(async () => String(await page.locator('main h2').allInnerTexts()) === String(titles));
  async function pin(name, title) {
    await button('Pin', region(name)).click();
    await page.getByLabel('Title').fill(title);
    await button('Pin chart').click();
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
  await page.getByLabel('Group by variable').fill('size');
  await button('Apply').click();
  await expectRows(page, 'Groups', ['"small"|5|5|0|0', '"large"|2|2|0|0', 'Not set|2|0|1|1'], 5);
  await page.getByLabel('Filter by variable').fill('kg>1,000');
  await button('Apply').click();
  await page.getByRole('alert').getByText('kg>1,000').waitFor();
  await page.getByLabel('Filter by variable').fill('kg<2');
  await button('Apply').click();
  await expectRows(page, 'Groups', ['"large"|2|2', '"small"|2|2'], 3);

  await pin('Counts and durations by size', 'Sizes');
  await pin('Heat map', 'Heat');
  await pin('Started instances', '<i>Starts');

  await page.getByRole('link', { name: 'Dashboard' }).click();
  await expectRows(page, 'Groups', ['"large"|2|2', '"small"|2|2'], 3);
  await expectHeat(page, ['2', '4', '4', '4']);
  await region('<i>Starts').locator('.u-legend').getByText('"large"').waitFor();
  await region('Sizes')
    .getByRole('link', { name: /^Parcel · / })
    .waitFor();
  await expectAccessible(page);
  await button('Move later', region('Sizes')).click();
  await hasTitles(['Heat', 'Sizes', '<i>Starts']);
  await button('Move earlier', region('<i>Starts')).click();
  await button('Rename', region('Sizes')).click();
  await page.getByLabel('Title').fill('Light parcels');
  await button('Save').click();
  await button('Remove', region('Heat')).click();
  await button('Remove chart').click();
  await hasTitles(['<i>Starts', 'Light parcels']);
  await page.reload();
  await hasTitles(['<i>Starts', 'Light parcels']);
});

test('should set two versions side by side', async () => {
  const page = await openWithKnownDurations('#/analysis?process=parcel');
  await page.getByRole('link', { name: 'Compare versions' }).click();
  await expectRows(
    page,
    'Compare versions',
    [
      'Process instances|6 min faster (−50 %)|12 min',
      'Post|–|10 min',
      'Call a courier|–|–',
      'Pack <b>well</b>|1 min faster (−50 %)|2 min',
      'Done|about the same|0 ms',
      'Ordered|about the same|0 ms',
    ],
    3,
  );
  await expectHeat(page, ['1 min', '10 min', '2 min', '5 min']);
  await expectAccessible(page);
  await screenshots(page, 'analysis-versions');
  assert.match(await saved(page, page.getByRole('button', { name: 'Save as CSV' })), /\n2,,Process instances,360000,/);

  await page.getByLabel('First version').selectOption('Version 2');
  await page.getByLabel('Second version').selectOption('Version 1');
  await page.getByText('6 min slower (+100 %)').waitFor();
});

test('should show a healthy cluster with its backup, and follow a pause of its exporter', async () => {
  const monitoring = `http://127.0.0.1:${Number(new URL(skep.broker.url).port) - 8080 + 9600}/actuator/`;
  async function ask(path, body) {
    const headers = { 'content-type': 'application/json' };
    const answer = await fetch(monitoring + path, { method: 'POST', headers, body: JSON.stringify(body) });
    assert.ok(answer.ok, await answer.text());
  }
  await ask('backups', { backupId: 7 });
  await ask('exporting/pause');
  await until(async () => (await skep.broker.api('GET', 'cluster')).backups.items[0]?.state === 'COMPLETED');

  const page = await skep.open('#/cluster');
  await page.getByRole('heading', { name: 'Cluster Healthy' }).waitFor();
  await expectRows(page, 'Brokers', ['Broker 0|Healthy|1, 2, 3|–'], 4);
  await expectRows(page, 'Backups', ['7|Completed'], 2);
  await page.getByText('Paused', { exact: true }).nth(2).waitFor();
  await page.getByText('History ready').nth(2).waitFor();
  await expectAccessible(page);
});

test('should put what is wrong with a cluster first', async () => {
  const cluster = await skep.broker.api('GET', 'cluster');
  cluster.isHealthy = false;
  assert.deepEqual(cluster.zones, []);
  cluster.zones = [
    { name: 'east', numberOfReplicas: 2, priority: 1000, isNeededForMajority: true },
    { name: 'west', numberOfReplicas: 1, priority: 500, isNeededForMajority: false },
  ];
  cluster.brokers[0].zone = 'east';
  cluster.brokers.push({
    nodeId: 1,
    brokerId: 'west_0',
    zone: 'west',
    address: null,
    version: null,
    health: 'AWAY',
    problems: ['it is silent'],
  });
  for (const partition of cluster.partitions) {
    partition.replicas.push({ nodeId: 1, role: 'AWAY', isHealthy: false, position: null, history: null });
    partition.health = partition.partitionId === 2 ? 'UNAVAILABLE' : 'DEGRADED';
  }
  cluster.partitions[0].replicas[0].history.gaps = [{ from: null, to: '2020-03-01T12:00:00Z' }];
  Object.assign(cluster.exporters[0], { exporterId: 'lines', problem: '<i>disk</i> full' });
  assert.equal(cluster.scaling, null);
  cluster.scaling = {
    changeId: '2',
    isCanceled: false,
    startedAt: '2020-03-01T12:00:00Z',
    updatedAt: '2020-03-01T12:05:00Z',
    completedSteps: 3,
    totalSteps: 12,
    runningSteps: ['PARTITION_JOIN, partition 1, broker 1', 'PARTITION_JOIN, partition 3, broker 1'],
  };
  const backup = { backupId: '3', state: 'COMPLETED', sizeInBytes: 1, problem: null, createdAt: null };
  cluster.backups.items = [{ ...backup, clusterId: '5be0c2a41f7d9e03', foreign: true }];
  const page = await skep.open(null, { timezoneId: 'UTC' });
  await page.route('**/v2/cluster', (route) => route.fulfill({ json: cluster }));
  await page.goto(`${skep.broker.url}#/cluster`);

  await page.getByRole('heading', { name: 'Cluster Unhealthy' }).waitFor();
  assert.deepEqual(await page.getByRole('list', { name: 'Problems' }).getByRole('listitem').allInnerTexts(), [
    'Partition 2 is not accepting commands: a majority of its replicas are unreachable.',
    'Broker west_0 is unreachable: it is silent',
    'Exporter lines is failing on partition 1: <i>disk</i> full',
    'The history of partition 1 has a gap from the beginning to 1 Mar 2020, 12:00.',
  ]);
  await expectRows(
    page,
    'Zones',
    ['east|1 of 1|2|1000|No partition has a majority', 'west|0 of 1|1|500|Partitions keep their majority'],
    5,
  );
  await page.getByRole('row', { name: /Broker west_0 Node ID 1 west/ }).waitFor();
  await page.getByText('3 of 12 steps done').waitFor();
  await page.getByText('Of another cluster: 5be0c2a41f7d9e03').waitFor();
  await expectRows(page, 'Running steps', cluster.scaling.runningSteps, 1);
  await expectAccessible(page);
  await screenshots(page, 'cluster');
});
