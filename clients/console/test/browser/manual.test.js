// The site of the manual as a broker serves it, and the console's links to it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { HOME, startDev } from '../support/broker.js';
import { expectAccessible, screenshots, useConsole } from '../support/console.js';

const installation = `${HOME}clients/console/target/installation`;
execFileSync(`${HOME}packaging/site/build`, [`${installation}/manual`]);
process.env.JAVA_OPTS = `${process.env.JAVA_OPTS ?? '-XX:TieredStopAtLevel=1'} -Dskep.home=${installation}`;

const skep = useConsole({ users: { ada: 'operate' }, settings: ['--server.servlet.context-path=/below'] });

const heading = (page) => page.getByRole('heading', { level: 1 });
const guideLink = (page) => page.getByRole('link', { name: 'Guide', exact: true });

/** Opens a page of the manual without signing in, and waits until its scripts have taken over. */
async function openManual(path, options) {
  const page = await skep.open(`below/manual/${path}`, options);
  await page.waitForFunction(() => document.getElementById('app').__vue_app__);
  return page;
}

async function search(page, words) {
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.locator('#localsearch-input').fill(words);
  const results = page.locator('#localsearch-list a.result');
  await results.first().waitFor();
  return results;
}

test('should lead from the start page to a guide', async () => {
  const page = await openManual('');
  await screenshots(page, 'manual-start');

  await page.locator('.VPSidebar').getByRole('link', { name: 'Develop', exact: true }).click();
  await page.locator('.VPSidebar a[href$="/develop/editor.html"]').click();

  await heading(page)
    .filter({ hasText: /editor/i })
    .waitFor();
  assert.equal(new URL(page.url()).pathname, '/below/manual/develop/editor.html');
  await screenshots(page, 'manual-guide');
});

for (const width of [1440, 390]) {
  test(`should search without another host, and without decision records, at ${width} px`, async () => {
    const page = await openManual('', { width });

    // ADR 72 has both words in its title.
    const results = await search(page, 'history segments');

    const links = await results.evaluateAll((all) => all.map(({ pathname }) => pathname));
    assert.ok(links.includes('/below/manual/internals/history.html'), String(links));
    assert.ok(!links.some((link) => link.includes('/adr/')), String(links));
    if (width > 390) await screenshots(page, 'manual-search');
    await results.first().click();
    await page.waitForURL(({ pathname }) => pathname === links[0]);
  });
}

test('should find a guide before the reference', async () => {
  const results = await search(await openManual(''), 'backup');

  assert.equal(await results.first().evaluate(({ pathname }) => pathname), '/below/manual/operate/backups.html');
});

test('should fit a page with long lines of indented code on a phone', async () => {
  const page = await openManual('reference/rest.html', { width: 390 });

  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test('should show double braces as text, on a page that fits a phone', async () => {
  const page = await openManual('develop/secrets.html', { width: 390 });

  assert.match(await page.locator('main').innerText(), /\{\{secrets\./);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test('should open a picture in full size', async () => {
  const page = await openManual('model/messages.html');

  const [picture] = await Promise.all([page.waitForEvent('popup'), page.locator('main img').click()]);

  await picture.waitForURL(/\/below\/manual\/assets\/model-payment\..*png$/);
});

test('should serve a linked example as text', async () => {
  const response = await fetch(`${skep.broker.url}below/manual/source/examples/expense/expense.bpmn`);

  assert.equal(response.headers.get('content-type'), 'text/plain; charset=utf-8');
  assert.match(await response.text(), /definitions/);
});

test('should be served by `skep dev` too', async (t) => {
  const dev = await startDev({});
  t.after(() => dev.stop());

  const response = await fetch(`${dev.url}manual/model/order.html`);

  assert.match(await response.text(), /Build an order process/);
  assert.equal((await (await fetch(`${dev.url}console/settings.json`)).json()).manual, '/manual/');
});

test('should open the guide of a console page', async () => {
  const page = await skep.open('below/#/workers', { user: 'ada' });
  await guideLink(page).waitFor();
  await expectAccessible(page);

  const [guide] = await Promise.all([page.context().waitForEvent('page'), guideLink(page).click()]);

  await heading(guide)
    .filter({ hasText: /workers/i })
    .waitFor();
  assert.equal(new URL(guide.url()).pathname, '/below/manual/develop/workers.html');
});

for (const manual of [undefined, '/manual/']) {
  test(`should link to no guide if the manual is ${manual ? 'outside the prefix' : 'missing'}`, async () => {
    const page = await skep.open(null, { user: 'ada' });
    await page.route('**/console/settings.json', (route) => route.fulfill({ json: { formHosts: [], manual } }));

    await Promise.all([page.waitForResponse('**/settings.json'), page.goto(`${skep.broker.url}below/#/operations`)]);

    await page.getByText('No operations yet').waitFor();
    assert.equal(await guideLink(page).count(), 0);
  });
}
