// Debian's Chromium, without a window, and what is checked on every page.
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const TARGET = fileURLToPath(new URL('../../target/', import.meta.url));
const IMAGES = fileURLToPath(new URL('../../../../docs/images/', import.meta.url));
/** The headless shell comes first, because the tests take a third less processor time with it. */
const BROWSERS = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
const CHROMIUM = process.env.CHROMIUM ?? BROWSERS.map((name) => `/usr/bin/${name}`).find(existsSync);

/** How long a test waits for anything, on a machine that may be very busy. */
export const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 30_000);

/** Each request of a page waits by chance for up to so long. That brings out tests which rely on the order of answers. */
const LATE_MS = Number(process.env.LATE_MS ?? 0);

export const launch = () =>
  chromium.launch({
    executablePath: CHROMIUM,
    args: ['--disable-quic', '--disable-gpu', '--disable-software-rasterizer'],
  });

/**
 * A window of its own. `problems` collects errors of scripts, breaches of the security policy, and requests to another
 * host than those of `url` and `others`, which are not sent. Refusals by the server are the page's to show, and no problem.
 */
export async function openWindow(
  browser,
  url,
  { width = 1440, height = 900, dark = false, others = [], ...more } = {},
) {
  const context = await browser.newContext({
    viewport: { width, height },
    colorScheme: dark ? 'dark' : 'light',
    permissions: ['clipboard-read', 'clipboard-write'],
    locale: 'en-GB',
    reducedMotion: 'reduce',
    ...more,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  const problems = [];
  context.on('weberror', (failure) => problems.push(String(failure.error().stack ?? failure.error())));
  context.on('console', (message) => {
    const place = message.location().url;
    const isRefusal =
      message.text().startsWith('Failed to load resource') &&
      (/\/v2\/|\/(login|logout|session)$/.test(place) || message.text().includes('net::'));
    if (message.text().startsWith('clicked ')) appendFileSync(`${TARGET}clicked.txt`, `${message.text().slice(8)}\n`);
    else if (message.type() === 'error' && !isRefusal) problems.push(`${message.text()} ${place}`);
  });
  const own = [url, ...others].map((one) => new URL(one).origin.replace(/[.[\]]/g, '\\$&')).join('|');
  await context.route(new RegExp(`^(?!(${own})/)https?:`), (route) => {
    problems.push(`A request to another host: ${route.request().url()}`);
    return route.abort();
  });
  if (LATE_MS) {
    await context.route('**/v2/**', (route) =>
      setTimeout(() => route.fallback().catch(() => {}), LATE_MS * Math.random() ** 2),
    );
  }
  await context.addInitScript(() => {
    window.addEventListener(
      'click',
      ({ target }) => {
        const place = target.closest?.('[data-at]:not([aria-disabled="true"])')?.dataset.at;
        if (place) console.debug(`clicked ${place}`);
      },
      true,
    );
  });
  return { context, page: await context.newPage(), problems };
}

/** Fails if axe-core finds something serious or critical on the page as it is now. */
export async function expectAccessible(page, { exclude = [] } = {}) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const { violations } = await page.evaluate(
    (exclude) => window.axe.run({ exclude }, { resultTypes: ['violations'], preload: false }),
    exclude,
  );
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
  assert.deepEqual(
    serious.flatMap(({ id, nodes }) =>
      nodes.slice(0, 5).map((node) => `${id}: ${node.html.slice(0, 200)}: ${node.failureSummary}`),
    ),
    [],
  );
}

/** With SCREENSHOTS=1 writes target/screenshots/NAME-light.png, -dark.png and -phone.png. */
export async function screenshots(page, name) {
  if (!process.env.SCREENSHOTS) return;
  mkdirSync(`${TARGET}screenshots`, { recursive: true });
  const size = page.viewportSize();
  const take = (kind) => page.screenshot({ path: `${TARGET}screenshots/${name}-${kind}.png`, fullPage: true });
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    await take(colorScheme);
  }
  await page.setViewportSize({ width: 390, height: 844 });
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 300)));
  await take('phone');
  await page.setViewportSize(size);
}

/** With PICTURES=1 writes the top of the page to docs/images/NAME.png. `height` in pixels enlarges the window for that. */
export async function picture(page, name, height) {
  if (!process.env.PICTURES) return;
  const size = page.viewportSize();
  await page.setViewportSize({ ...size, height: height ?? size.height });
  await page.mouse.move(0, 0);
  await page.evaluate(() => window.scrollTo(0, 0));
  await page.screenshot({ path: `${IMAGES}${name}.png` });
  await page.setViewportSize(size);
}

/** What `check` gives once that is truthy and it does not throw. */
export async function until(check) {
  for (const end = performance.now() + PATIENCE_MS; ; await new Promise((resolve) => setTimeout(resolve, 50))) {
    try {
      const result = await check();
      if (result) return result;
      throw new Error(`Expected this to hold, but it gives ${result}: ${check}`);
    } catch (error) {
      if (performance.now() > end) throw error;
    }
  }
}
