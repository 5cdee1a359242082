// Takes screenshots of every page at three widths, light and dark, and checks each with axe-core and for overflow.
// It runs only with REVIEW=1. See the README for MODELS and PAGES.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { expectAccessible, useConsole } from '../support/console.js';
import '../support/register.js';
import { viewsOf, fillForReview, PINS } from '../support/review.js';

// TypeScript can be imported only after register.js has run.
const { ROUTES } = await import('../../src/app/routes.ts');

const FOLDER = fileURLToPath(new URL('../../target/review/', import.meta.url));
const WIDTHS = [390, 900, 1440];
const QUIET_MS = 700;
const only = process.env.PAGES?.split(',');
const skip = !process.env.REVIEW && 'REVIEW is not set';
const skep = skip ? null : useConsole({ users: {}, prepare: (broker) => fillForReview(broker, process.env.MODELS) });

/** Pages load in steps, and nothing marks the last one, so this also waits for the page to stop growing. */
async function settled(page) {
  await page.locator('.page > :visible').first().waitFor();
  for (let before = -1, now = 0; now !== before;) {
    await page.locator('main :text("Loading…"), main [aria-busy="true"]:visible').first().waitFor({ state: 'hidden' });
    await page.waitForTimeout(QUIET_MS);
    [before, now] = [now, await page.locator('main *').count()];
  }
}

/** Names the innermost elements that make the page wider than the window. */
function overflow() {
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth <= clientWidth) return [];
  const isClipped = (one) => one && (getComputedStyle(one).overflowX !== 'visible' || isClipped(one.parentElement));
  const wide = [...document.body.querySelectorAll('*')].filter(
    (one) => one.getBoundingClientRect().right > clientWidth && !isClipped(one.parentElement),
  );
  const named = wide.slice(-3).map((one) => one.outerHTML.slice(0, 100));
  return [`${scrollWidth - clientWidth} px too wide: ${named.join(' | ')}`];
}

async function review(name, { address, act }) {
  const page = await skep.open(null, { user: 'admin' });
  await page.addInitScript(
    (pins) => location.host && localStorage.setItem('skep-dashboard ["/","admin"]', pins),
    JSON.stringify(PINS),
  );
  await page.goto(skep.broker.url + address);
  await act?.(page);
  const faults = [];
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 900 });
    await settled(page);
    faults.push(...(await page.evaluate(overflow)).map((fault) => `${name}-${width}: ${fault}`));
    for (const colorScheme of ['light', 'dark']) {
      const shot = `${name}-${width}-${colorScheme}`;
      await page.emulateMedia({ colorScheme });
      await expectAccessible(page).catch((error) => faults.push(`${shot}: ${error.actual ?? error}`));
      await page.screenshot({ path: `${FOLDER}${shot}.png`, fullPage: true });
    }
  }
  await page.goto('about:blank');
  return faults;
}

for (const [path, route] of ROUTES) {
  const name = path || 'overview';
  test(`should show ${name} at every width`, { skip: skip || (only && !only.includes(name)) }, async () => {
    mkdirSync(FOLDER, { recursive: true });
    const faults = [];
    for (const [label, view] of Object.entries(await viewsOf(path, route, skep.broker)))
      faults.push(...(await review(label ? `${name}-${label}` : name, view)));
    assert.deepEqual(faults, []);
  });
}
