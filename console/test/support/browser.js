// Debian's Chromium, without a window.
import { existsSync } from 'node:fs';
import { chromium } from 'playwright-core';

export const CHROMIUM = process.env.CHROMIUM ?? ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync) ?? '';

/** @param {{width?: number, height?: number, dark?: boolean}} [options] */
export async function openBrowser({ width = 1440, height = 900, dark = false } = {}) {
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  const context = await browser.newContext({ viewport: { width, height }, colorScheme: dark ? 'dark' : 'light', permissions: ['clipboard-read', 'clipboard-write'], locale: 'en-GB' });
  const page = await context.newPage();
  /** @type {string[]} */
  const problems = [];
  page.on('pageerror', (error) => problems.push(String(error.stack ?? error)));
  page.on('console', (message) => {
    // A search that the server does not have is no fault of the page.
    if (message.type() === 'error' && !/status of (401|404|501|503)/.test(message.text())) problems.push(`${message.text()} ${message.location().url}`);
  });
  return { browser, context, page, problems };
}
