// Every page and command that lists an instance, a job type or a process shows its state, in the same words.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { HOME } from '../support/broker.js';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole, work } from '../support/console.js';

/** Each row is `[state, name, words, views]`. Instances are named by their entry in `keys`. */
const LISTS = ['Overview: recent', 'Instances', 'instance page', 'skep instance list'];
const JOB_TYPES = ['Workers', 'skep worker list'];
const PROCESSES = ['Processes', 'skep process list --all-versions'];
const WAITS = ['Workers: jobs', 'Timers', 'Messages', 'skep job list', 'skep task list', 'skep timer list'];
const TABLE = [
  ['a running instance', 'running', 'Running', [...LISTS, 'skep instance show']],
  ['an instance with an incident', 'child', 'Incident', LISTS],
  ['an incident in a called instance', 'parent', 'Incident', [...LISTS, 'skep instance show']],
  ['a suspended instance', 'suspended', 'Suspended', [...LISTS, ...WAITS, 'skep instance show']],
  ['the task of a suspended instance', 'suspendedTask', 'Suspended', ['Tasks']],
  ['suspended instances', '1 instance', 'Suspended', ['Overview']],
  ['a completed instance', 'completed', 'Completed', LISTS],
  ['a canceled instance', 'restarted', 'Canceled', [...LISTS, 'skep instance show']],
  [
    'a restarted instance',
    'restarted',
    'Restarted',
    ['Overview: recent', 'Instances', 'instance page', 'skep instance show'],
  ],
  ['a job type with a worker', 'invoice', 'Worker connected', JOB_TYPES],
  ['a job type without a worker', 'archive', 'No worker', [...JOB_TYPES, 'Overview']],
  ['a paused job type', 'refund', 'Paused', [...JOB_TYPES, 'Overview', 'skep worker list-limits', 'skep job list']],
  ['a limited job type', 'notify', 'Limited', [...JOB_TYPES, 'Overview', 'skep worker list-limits', 'skep job list']],
  [
    'a paused job type without jobs',
    'legacy',
    'Paused',
    ['Workers', 'skep worker list', 'Overview', 'skep worker list-limits'],
  ],
  ['a deleted process', 'retired', 'Deleted', PROCESSES],
  ['a process with paused start timers', 'nightly', 'Start timers paused', [...PROCESSES, 'Overview']],
  ['a paused start timer', 'nightly', 'Paused', ['Timers', 'skep timer list']],
  ['a process with paused jobs', 'frozen', 'Jobs paused', [...PROCESSES, 'Overview']],
  ['the jobs of a paused process', 'frozen', 'Paused', ['skep job list', 'skep worker list-limits']],
  ['a webhook that does not listen', 'copy', 'Path in use', ['Workers: webhooks', 'Overview']],
  ['an erasure', 'erasure', 'Erase', ['Operations', 'skep operation list']],
  ['an erased instance', 'erased', 'Erase', ['Audit', 'skep access audit --limit 200']],
];
/** The same for words that must be absent. */
const ABSENT = [
  ['a running instance', 'running', 'Suspended', WAITS],
  ['a job type with a worker', 'invoice', 'Paused|Limited|No worker', JOB_TYPES],
  ['a deployed process', 'billing', 'Paused|Deleted', PROCESSES],
  ['a completed instance', 'completed', 'Restarted', ['Overview: recent', 'Instances', 'instance page']],
  ['a deletion', 'deletion', 'Erase', ['Operations', 'skep operation list']],
];

/** The address of each page and the selector of its rows. `KEY` is the instance that is asked about. */
const PAGES = {
  Overview: ['#/', '[aria-label="Paused or stuck"] tr'],
  'Overview: recent': ['#/', '[aria-label="Recently started"] li'],
  Instances: ['#/instances', 'tbody tr'],
  'instance page': ['#/instance/KEY', '.head'],
  Workers: ['#/workers', '[aria-label="Job types"] tbody tr'],
  'Workers: webhooks': ['#/workers', '[aria-label="Webhooks"] tbody tr'],
  'Workers: jobs': ['#/workers?type=pack', '[aria-label="Open jobs"] tbody tr'],
  Tasks: ['#/tasks?who=all', 'tbody tr'],
  Timers: ['#/timers', 'tbody tr'],
  Messages: ['#/messages?view=subscriptions', 'tbody tr'],
  Processes: ['#/processes', 'tbody tr'],
  Operations: ['#/operations', 'li.batch'],
  Audit: ['#/audit?instance=KEY', 'tbody tr'],
};

const zeebe = (inside) => `<extensionElements>${inside}</extensionElements>`;
const job = (type) => ['serviceTask', zeebe(`<zeebe:taskDefinition type="${type}"/>`)];
const timer = (kind, value) => `<timerEventDefinition><${kind}>${value}</${kind}></timerEventDefinition>`;
const WEBHOOK = zeebe(`<zeebe:properties><zeebe:property name="inbound.type" value="io.camunda:webhook:1"/>
  <zeebe:property name="inbound.context" value="hook"/></zeebe:properties>`);

/** A process whose elements all follow its start event. */
function model(id, elements, start = '') {
  const parts = elements.map(
    ([type, inside], at) =>
      `<${type} id="e${at}">${inside}</${type}><sequenceFlow id="f${at}" sourceRef="start" targetRef="e${at}"/>`,
  );
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
    <message id="paid" name="paid">${zeebe('<zeebe:subscription correlationKey="=1"/>')}</message>
    <process id="${id}" isExecutable="true"><startEvent id="start">${start}</startEvent>${parts.join('')}</process>
    </definitions>`;
}

const MODELS = {
  order: [
    [
      job('pack'),
      ['userTask', zeebe('<zeebe:userTask/>')],
      ['intermediateCatchEvent', timer('timeDuration', 'P30D')],
      ['intermediateCatchEvent', '<messageEventDefinition messageRef="paid"/>'],
    ],
  ],
  billing: [['invoice', 'archive', 'refund', 'notify'].map(job)],
  frozen: [[job('frozen')]],
  parent: [[['callActivity', zeebe('<zeebe:calledElement processId="child"/>')]]],
  child: [[job('ship'), job('ship')]],
  quick: [[]],
  retired: [[]],
  nightly: [[], timer('timeCycle', 'R/P30D')],
  shop: [[], WEBHOOK],
  copy: [[], WEBHOOK],
};

const keys = {};
let polling;
after(() => clearInterval(polling));

async function prepare(broker) {
  const { api } = broker;
  const deployed = {};
  for (const [id, parts] of Object.entries(MODELS))
    [deployed[id]] = (await deploy(broker, { [`${id}.bpmn`]: model(id, ...parts) })).deployments;
  const start = async (processDefinitionId, awaitCompletion = false) =>
    (await api('POST', 'process-instances', { processDefinitionId, awaitCompletion })).processInstanceKey;
  const hasEnded = (key) => until(async () => (await api('GET', `process-instances/${key}`)).endDate);
  async function batchOn(processInstanceKey, path, more) {
    const filter = { processInstanceKey };
    const { batchOperationKey } = await api('POST', `process-instances/${path}`, { filter, ...more });
    await until(async () => (await api('GET', `batch-operations/${batchOperationKey}`)).endDate);
    return batchOperationKey;
  }

  const deleted = await start('quick', true);
  keys.erased = await start('quick', true);
  await Promise.all([deleted, keys.erased].map(hasEnded));
  keys.deletion = await batchOn(deleted, 'deletion');
  keys.erasure = await batchOn(keys.erased, 'erasure');
  await api('POST', `resources/${deployed.retired.processDefinition.processDefinitionKey}/deletion`, {});
  await api('POST', 'start-timers/suspension', { processDefinitionId: 'nightly' });
  for (const path of ['job-types/refund/pause', 'job-types/legacy/pause', 'paused-processes/frozen'])
    await api('PUT', path);
  await api('PUT', 'job-types/notify/limit', { maxActive: 5 });
  await start('frozen');
  keys.failed = await batchOn(await start('billing'), 'modification', {
    moveInstructions: [{ sourceElementId: 'e0', targetElementId: 'missing' }],
  });

  // Overview lists the eight latest instances, which include these.
  keys.suspended = await start('order');
  const filter = { processInstanceKey: keys.suspended };
  keys.suspendedTask = await until(async () => (await api('POST', 'tasks/search', { filter })).items[0]?.userTaskKey);
  await api('POST', `process-instances/${keys.suspended}/suspension`);
  keys.parent = await start('parent');
  for (const errorMessage of ['HTTP 401 for order 17', 'HTTP 503 for order 18']) {
    const fail = ({ jobKey }) => api('POST', `jobs/${jobKey}/failure`, { retries: 0, errorMessage });
    [{ processInstanceKey: keys.child }] = await work(broker, 'ship', 1, fail);
  }
  keys.completed = await start('quick', true);
  keys.restarted = await start('order');
  await api('POST', `process-instances/${keys.restarted}/cancellation`);
  await Promise.all([keys.completed, keys.restarted].map(hasEnded));
  const { results } = await api('POST', 'process-instances/restart', { filter: { processDefinitionId: 'order' } });
  keys.running = results[0].processInstanceKey;

  const ask = { timeout: 3_600_000, maxJobsToActivate: 1, requestTimeout: -1 };
  const poll = () => Promise.all(['invoice', 'refund'].map((type) => api('POST', 'jobs/activation', { ...ask, type })));
  await poll();
  polling = setInterval(() => poll().catch(() => undefined), 5000);
}

const skep = useConsole({ users: {}, settings: ['--skep.connectors.enabled=true'], prepare });
const open = (address) => skep.open(address, { user: 'admin' });

const outputs = new Map();

/** Runs a command only once, because each call starts a JVM. */
async function cli(line) {
  const env = {
    ...process.env,
    CAMUNDA_REST_ADDRESS: skep.broker.url,
    CAMUNDA_BASIC_AUTH_USERNAME: 'admin',
    CAMUNDA_BASIC_AUTH_PASSWORD: PASSWORD,
  };
  if (!outputs.has(line))
    outputs.set(line, (await promisify(execFile)(join(HOME, 'bin/skep'), line.split(' ').slice(1), { env })).stdout);
  return outputs.get(line);
}

const wordsOf = (words) => new RegExp(`\\b(${words})\\b`, 'i');
/** All keys have the same length, and a page may show one right after its label. */
const mentions = (text, name) => (/^\d+$/.test(name) ? text.includes(name) : wordsOf(name).test(text));

/** Checks the cells of a view. `rowsOf` gives the rows that are about a key or name, as texts. */
async function check(view, rowsOf, wait) {
  const cells = (table) => table.filter(([, , , views]) => views.includes(view));
  for (const [table, isShown] of [
    [TABLE, true],
    [ABSENT, false],
  ])
    for (const [state, name, words] of cells(table))
      await wait(async () => {
        const rows = await rowsOf(keys[name] ?? name);
        assert.ok(rows.length, `${view} does not list ${state}`);
        const message = `${view} ${isShown ? 'lacks' : 'has'} “${words}” for ${state}:\n${rows.join('\n')}`;
        assert.equal(
          rows.some((row) => wordsOf(words).test(row)),
          isShown,
          message,
        );
        return true;
      });
}

test('should show each state on every page that lists it', async () => {
  const page = await open(null);
  for (const [view, [address, selector]] of Object.entries(PAGES)) {
    async function rowsOf(name) {
      const url = skep.broker.url + address.replace('KEY', name);
      if (page.url() !== url) await page.goto(url);
      const rows = await page
        .locator(selector)
        .evaluateAll((all) => all.map((row) => [row.innerText, ...[...row.querySelectorAll('a')].map((a) => a.hash)]));
      // A list that is not about one instance may name it only in a link.
      return rows.filter((row) => mentions(row.join(' '), name)).map(([text]) => text);
    }
    // Otherwise the rows of the previous page could pass for this one's.
    await page.goto('about:blank');
    await check(view, rowsOf, until);
    await screenshots(page, `states-${view.replace(/\W+/g, '-')}`);
  }
});

test('should show each state in every command that lists it', async () => {
  const views = new Set([...TABLE, ...ABSENT].flatMap(([, , , each]) => each));
  for (const view of views) {
    if (view in PAGES) continue;
    assert.match(view, /^skep /);
    async function rowsOf(name) {
      if (view === 'skep instance show') return [await cli(`${view} ${name}`)];
      const isOfInstances = view === 'skep instance list';
      const lines = (await cli(isOfInstances ? `${view} --state all` : view)).split('\n');
      return lines.filter((line) => (isOfInstances ? line.startsWith(name) : mentions(line, name)));
    }
    await check(view, rowsOf, (cell) => cell());
  }
});

test('should link a restart both ways, and list it in Operations and in the audit log', async () => {
  const { restarted, running } = keys;
  assert.match(await cli(`skep instance show ${restarted}`), new RegExp(`Restarted as instance ${running}`));
  assert.match(await cli(`skep instance show ${running}`), new RegExp(`Restart of instance ${restarted}`));
  assert.match(
    await cli('skep instance list --state all'),
    new RegExp(`RESTARTED AS[^]*^${restarted} .* ${running}$`, 'm'),
  );

  const page = await open('#/operations');
  const restart = page.getByRole('listitem').filter({ hasText: 'Restart process instance' });
  await restart.getByText('1 instance of order').waitFor();
  await restart.getByRole('link', { name: 'View new instances' }).click();
  await page.getByRole('link', { name: running, exact: true }).click();
  const fact = (name) => page.locator('.facts > div', { hasText: name });
  await fact('Restart of').getByRole('link', { name: restarted }).click();
  await fact('Restarted as').getByRole('link', { name: running }).waitFor();
  await page
    .getByRole('main')
    .getByRole('link', { name: /^Audit/ })
    .click();
  await page.getByText(`Restart instance new instance ${running}`).waitFor();
});

test('should show failed and paused operations and paused exporters on Overview', async () => {
  const page = await open(null);
  const patch = (path, change) =>
    page.route(`**/v2/${path}`, async (route) => {
      const response = await route.fetch();
      const json = await response.json();
      change(json);
      await route.fulfill({ response, json });
    });
  // A batch operation of this size ends before it can be paused, and this broker has no exporter.
  await patch('batch-operations/search', ({ items }) => {
    for (const one of items) if ([keys.deletion, keys.erasure].includes(one.batchOperationKey)) one.state = 'SUSPENDED';
    items.find((one) => one.batchOperationKey === keys.failed).description = 'Set address at ship';
  });
  await patch('workers?minutes=1', ({ items }) => {
    items.find((one) => one.jobType === 'refund').isAskedFor = false;
  });
  await patch('cluster', ({ exporters }) =>
    exporters.push({ exporterId: 'lake', partitionId: 1, state: 'PAUSED', position: '1', lag: 0, problem: null }),
  );
  await page.goto(`${skep.broker.url}#/`);
  const row = (hasText) => page.getByRole('group', { name: 'Paused or stuck' }).getByRole('row').filter({ hasText });

  await row(/^Paused\s*Exporter lake/).waitFor();
  await row(/^Paused\s*refund/).waitFor();
  await row(/^No worker\s*archive/).waitFor();
  assert.equal(await row('refund').count(), 1);
  await row(/^Paused\s*Batch operation: delete/).waitFor();
  await row(/^Paused\s*Batch operation: erase/).waitFor();
  await expectAccessible(page);
  await page.unrouteAll({ behavior: 'wait' });
  await row(/^Failed\s*Batch operation: modify.*failed: Set address at ship/)
    .getByRole('link')
    .click();
  await page.waitForURL(new RegExp(`operations\\?key=${keys.failed}`));
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(keys.erasure);
  await page.getByRole('option', { name: /Erase process instance/ }).waitFor();
});

test('should group incidents with different HTTP status codes separately', async () => {
  const page = await open('#/incidents');
  for (const status of [401, 503]) await page.getByRole('link', { name: `HTTP ${status} for order #` }).waitFor();
});
