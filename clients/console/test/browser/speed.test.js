// How soon the first page of a list shows among many instances. It prints what it measures:
//   INSTANCES=1000000 JAVA_OPTS=-Xmx3g node test/run.js test/browser/speed.test.js
// DATA names a folder that keeps the instances for the next run. With MOST_MS=1000 a slower page fails the test.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { loadavg } from 'node:os';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { HOME } from '../support/broker.js';
import { deploy, useConsole, work } from '../support/console.js';
import { large } from '../support/models.js';

const INSTANCES = Number(process.env.INSTANCES ?? 60);
const MOST_MS = Number(process.env.MOST_MS ?? Infinity);
const ROUNDS = process.env.INSTANCES ? 5 : 1;
/** Below this number `skep bench` is not worth its start. */
const FEW = 2000;

const skep = useConsole({
  settings: process.env.DATA ? [`--zeebe.broker.data.directory=${process.env.DATA}`] : [],
  prepare: fill,
});

async function running(broker) {
  const { items } = await broker.api('POST', 'process-definitions/statistics/process-instances', {});
  return items.reduce(
    (sum, one) => sum + one.activeInstancesWithIncidentCount + one.activeInstancesWithoutIncidentCount,
    0,
  );
}

/** Instances that wait at a task. The oldest are of a model with 500 elements, and some of those have an incident. */
async function fill(broker) {
  if (!(await running(broker))) {
    await deploy(broker, { 'large.bpmn': large(500) });
    for (let at = 0; at < Math.min(INSTANCES, FEW); at++)
      await broker.api('POST', 'process-instances', {
        processDefinitionId: 'large',
        businessId: `B-${at}`,
        variables: { at },
      });
    await work(broker, 'task-0', 10, (job) =>
      broker.api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: `No box ${job.jobKey}` }),
    );
  }
  const address = `127.0.0.1:${Number(new URL(broker.url).port) - 8080 + 26500}`;
  const options = `--scenario create --address ${address} --warm-up 0 --duration 20 --in-flight 1024`.split(' ');
  while ((await running(broker)) < INSTANCES) await promisify(execFile)(`${HOME}bin/skep`, ['bench', ...options]);
}

/** By the page's own clock, from the start of the navigation: to wait for an element from outside takes longer. */
function noteFirstRow() {
  window.shown = new Promise((resolve) => {
    new window.MutationObserver((_, observer) => {
      if (!document.querySelector('tbody tr, .latest li')) return;
      observer.disconnect();
      window.requestAnimationFrame(() => resolve(performance.now()));
    }).observe(document, { childList: true, subtree: true });
  });
}

async function measure(page, address) {
  await page.goto('about:blank');
  await page.goto(skep.broker.url + address, { waitUntil: 'commit' });
  return page.evaluate(async () => {
    const pageMs = await window.shown;
    const search = performance
      .getEntriesByType('resource')
      .find((one) => one.name.endsWith('/process-instances/search'));
    return { pageMs, searchMs: search.responseStart - search.requestStart };
  });
}

const median = (values) => Math.round(values.sort((a, b) => a - b)[values.length >> 1]);

test('should show the first page of a list soon', async (context) => {
  // Not the window of other tests, which watches all requests and so has no cache.
  const page = await skep.browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(noteFirstRow);
  context.diagnostic(`${await running(skep.broker)} running instances; medians of ${ROUNDS}`);
  const lists = [
    '',
    '?state=active',
    '?state=active&incident=yes',
    '?process=large&state=active',
    '?variable=at%3D7',
    '?business=B-7',
    '?variable=at%3E50',
  ];
  if (INSTANCES > FEW) lists.push('?process=skep-bench-create&state=active', '?sort=-duration');

  for (const address of ['#/', ...lists.map((query) => `#/instances${query}`)]) {
    const all = [];
    for (let round = 0; round < ROUNDS; round++) all.push(await measure(page, address));
    const [pageMs, searchMs] = ['pageMs', 'searchMs'].map((name) => median(all.map((one) => one[name])));

    const slowestMs = Math.round(Math.max(...all.map((one) => one.pageMs)));
    context.diagnostic(
      `${address}: rows after ${pageMs} ms (at most ${slowestMs}), the server's search ${searchMs} ms; load ${loadavg()[0]}`,
    );
    assert.ok(pageMs < MOST_MS, address);
    assert.ok(await page.locator('a[href^="#/instance/"]').count(), address);
  }
});
