// How soon the first page is there, and whether pages stay fluent with much to show, over a real broker. Prints what it
// measures, for a machine that does nothing else: INSTANCES=10000 node --test test/browser/speed.test.js
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { deploy, hasJar, startBroker } from '../support/broker.js';
import { large } from '../support/models.js';

const INSTANCES = Number(process.env.INSTANCES ?? 0);
const options = { skip: !INSTANCES ? 'INSTANCES says not how many' : hasJar ? false : 'there is no bootstrap/target/skep.jar' };
const MOST_MS = 30_000;
const MOST_TASK_MS = 5000;
/** @type {import('../support/broker.js').Broker} */
let broker;
/** @type {Awaited<ReturnType<typeof openBrowser>>} */
let open;

before(async () => {
  if (!options.skip) open = await openBrowser();
});
after(async () => {
  await open?.browser.close();
  await broker?.stop();
});

/** @param {() => Promise<unknown>} action @returns {Promise<number>} milliseconds */
async function timed(action) {
  const started = performance.now();
  await action();
  return Math.round(performance.now() - started);
}

/** @param {number} count */
async function create(count) {
  let left = count;
  await Promise.all(Array.from({ length: 16 }, async () => {
    while (left-- > 0) await broker.api('POST', 'process-instances', { processDefinitionId: 'large', variables: { left } });
  }));
}

/** The longest that the page was busy with one thing while something is done, 0 if that was below 50 ms. @param {() => Promise<unknown>} action @returns {Promise<number>} milliseconds */
async function longestTask(action) {
  const { page } = open;
  await page.evaluate(() => {
    const seen = /** @type {any} */ (window);
    seen.longest = 0;
    seen.tasks = new PerformanceObserver((list) => { for (const one of list.getEntries()) seen.longest = Math.max(seen.longest, one.duration); });
    seen.tasks.observe({ type: 'longtask' });
  });
  await action();
  await page.waitForTimeout(100);
  return page.evaluate(() => {
    const seen = /** @type {any} */ (window);
    seen.tasks.disconnect();
    return Math.round(seen.longest);
  });
}

test('should show the first page as soon as the server is ready', options, async (context) => {
  // given
  // By the page's own clock, from the start of the navigation: to wait for an element from outside adds up to 500 ms.
  await open.page.addInitScript(() => {
    /** @type {any} */ (window).shown = new Promise((resolve) => {
      new window.MutationObserver((_, observer) => {
        if (!document.querySelector('.figures')) return;
        observer.disconnect();
        window.requestAnimationFrame(() => resolve(performance.now()));
      }).observe(document, { childList: true, subtree: true });
    });
  });
  const show = async () => {
    await open.page.goto(broker.url, { waitUntil: 'commit' });
    return open.page.evaluate(async () => {
      const ms = Math.round(await /** @type {any} */ (window).shown);
      const calls = performance.getEntriesByType('resource').filter((one) => one.name.includes('/v2/'));
      return { ms, filesMs: Math.round(Math.min(...calls.map((one) => one.startTime))) };
    });
  };

  // when
  broker = await startBroker();
  const first = await show();
  await open.page.goto('about:blank');
  const again = await show();

  // then
  context.diagnostic(`ready after ${Math.round(broker.readyMs)} ms; the first page ${first.ms} ms later (its files after ${first.filesMs} ms), the next time after ${again.ms} ms (${again.filesMs} ms)`);
  assert.ok(first.ms < MOST_MS);
});

test('should stay fluent with many instances of a model with 500 elements', options, async (context) => {
  // given
  const { page } = open;
  await deploy(broker, { 'large.bpmn': large(500) });
  await create(INSTANCES);

  // when
  const listMs = await timed(async () => {
    await page.goto(`${broker.url}#/instances?process=large&version=1&state=active`);
    await page.locator('tbody tr').first().waitFor();
    await page.locator('[data-element="task-0"]').waitFor();
  });
  const scrollMs = await longestTask(async () => {
    for (let at = 0; at < 10; at++) await page.mouse.wheel(0, at % 2 ? -600 : 600);
  });
  const liveMs = await longestTask(() => create(20));
  let instanceMs = 0;
  const openMs = await longestTask(async () => {
    instanceMs = await timed(async () => {
      await page.locator('tbody tr a').first().click();
      await page.getByText(/Waits for a worker to take the job/).waitFor();
    });
  });
  const zoomMs = await longestTask(async () => {
    for (let at = 0; at < 10; at++) await page.getByRole('button', { name: at % 2 ? '−' : '+', exact: true }).click();
  });

  // then
  context.diagnostic(`${INSTANCES} instances: list and diagram after ${listMs} ms, an instance after ${instanceMs} ms; longest task ${scrollMs} ms while scrolling, ${liveMs} ms while more begin, ${openMs} ms when one is opened, ${zoomMs} ms while zooming`);
  assert.ok(Math.max(listMs, instanceMs) < MOST_MS);
  assert.ok(Math.max(scrollMs, liveMs, openMs, zoomMs) < MOST_TASK_MS);
  assert.deepEqual(open.problems, []);
});
