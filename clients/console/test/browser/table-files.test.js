// Opens, changes and saves every DMN and form file in the folder MODELS, or else in the repository and the cases below.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { deploy } from '../support/console.js';
import { BOXED, pricing, UNUSUAL } from '../support/decisions.js';
import { draftText, openFile, useEditor } from '../support/editor.js';
import { form, INPUTS, SHOWN, UNUSUAL_FORM } from '../support/forms.js';
import { changedLines, expectSmallDiffs, lostInJson, lostInXml } from '../support/losses.js';

const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });
const folder = process.env.MODELS;
const OWN = {
  'boxed.dmn': BOXED,
  'unusual.dmn': UNUSUAL,
  '1.1.dmn': pricing()
    .replace('https://www.omg.org/spec/DMN/20191111/MODEL/', 'http://www.omg.org/spec/DMN/20151101/dmn.xsd')
    .replace('<informationRequirement id="a"', '<informationRequirement')
    .replace(/<dmndi:DMNDI>.*<\/dmndi:DMNDI>/s, ''),
  '1.2.dmn': pricing().replaceAll('https://www.omg.org/spec/DMN/20191111', 'http://www.omg.org/spec/DMN/20180521'),
  '1.4.dmn': pricing().replace('20191111/MODEL', '20211108/MODEL'),
  '1.5.dmn': pricing().replaceAll('20191111', '20230324'),
  'all.form': form('all', [...INPUTS, ...SHOWN]),
  'unusual.form': UNUSUAL_FORM,
};

/** Drafts stay in the browser, so each file gets a name of its own. */
let opened = 0;

function filesOf(ending) {
  const root = folder ?? HOME;
  const names = folder
    ? readdirSync(folder, { recursive: true })
    : ['examples', 'clients/devtools/src/test', 'clients/load-generator/src/main'].flatMap((one) =>
        readdirSync(join(HOME, one), { recursive: true }).map((name) => join(one, name)),
      );
  const found = names
    .filter((name) => name.endsWith(ending))
    .map((name) => [name, readFileSync(join(root, name), 'utf8')]);
  return [...found.sort(), ...Object.entries(folder ? {} : OWN).filter(([name]) => name.endsWith(ending))];
}

/** `change` makes a change in the open file. `check` lists the differences, apart from that change. Returns the sizes of the diffs. */
async function saveAll(ending, change, check) {
  const page = await skep.open('#/editor');
  // The Problems tab would check each file together with all earlier ones.
  await page.route('**/v2/drafts/check', (route) => route.abort());
  const faults = [];
  const sizes = new Map();
  for (const [name, text] of filesOf(ending)) {
    const refusal = (content) =>
      deploy(skep.broker, { [`a${ending}`]: content }).then(
        () => null,
        ({ message }) => message,
      );
    const refused = await refusal(text);
    if (refused) assert.ok(folder && refused.includes(': 400 '), `${name}: ${refused}`);
    await page.evaluate(() => (location.hash = '#/workers'));
    await page.locator('.editor-workspace').waitFor({ state: 'detached' });
    await page.evaluate(() => (location.hash = '#/editor'));
    await openFile(page, `${++opened}${ending}`, text);
    await page.locator('.editor-main > [aria-busy=false]').waitFor({ state: 'attached' });
    const alerts = await page.locator('.editor-workspace > [role=alert]').allTextContents();
    if (!alerts.length) await change(page);
    const saved = await draftText(page);
    sizes.set(name, changedLines(text, saved));
    const newRefusal = refused ? null : await refusal(saved);
    const found = [alerts, await check(page, text, saved), newRefusal ?? [], page.problems.splice(0)];
    if (!alerts.length) await page.locator('.view-bar').getByRole('button', { name: 'Undo' }).click();
    if ((await draftText(page)) !== text) found.push('Undo did not restore it');
    faults.push(...found.flat().map((fault) => `${name}: ${fault.slice(0, 300)}`));
  }
  assert.deepEqual(faults, []);
  assert.ok(folder || sizes.size > 2);
  return sizes;
}

test('should save every decision file without loss, and change only the line of a changed value', async (context) => {
  const sizes = await saveAll(
    '.dmn',
    async (page) => {
      const views = page.locator('.view-bar > [role=group] > :not([aria-disabled])');
      await views.last().click();
      await views.first().click();
      await page.locator('#bio-properties-panel-name').fill('Changed');
    },
    async (page, text, saved) => {
      const lost = await page.evaluate(lostInXml, [text, saved]);
      const others = lost.filter((one) => !/^\/definitions\/@name: .* became Changed$/s.test(one));
      return others.length === lost.length ? ['The change is missing', ...lost] : others;
    },
  );
  expectSmallDiffs(context, sizes);
});

test('should change a cell and add a rule in DMN 1.1, and keep a change of another view on undo', async () => {
  const text = OWN['1.1.dmn'];
  const page = await skep.edit('cell.dmn', text);
  const button = (name) => page.locator('.view-bar').getByRole('button', { name, exact: true });
  async function fillLastOutput(value) {
    await page.locator('tbody td.output-cell').last().click();
    await page.locator('tbody td.output-cell .cm-content').last().fill(value);
  }
  await button('Discount').click();
  await fillLastOutput('6');
  const changed = text.replace('>5<', '>6<');
  assert.equal(await draftText(page), changed);

  await button('Price').click();
  await button('Discount').click();
  await page.locator('td.add-rule-add').click();
  await fillLastOutput('7');
  const longer = await draftText(page);
  assert.deepEqual(await page.evaluate(lostInXml, [changed, longer]), []);
  assert.equal(longer.split('<rule').length, text.split('<rule').length + 1);
  await deploy(skep.broker, { 'cell.dmn': longer });
  await button('Undo').click();
  await button('Undo').click();
  assert.equal(await draftText(page), changed);
});

test('should change only the line of a changed value in a form', async (context) => {
  const sizes = await saveAll(
    '.form',
    async (page) => {
      await page.locator('.fjs-element[data-field-type=default]').dispatchEvent('click');
      await page.locator('[data-entry-id=id] input').fill('changed');
    },
    (_, text, saved) => {
      const lost = lostInJson(text, saved);
      return lost.length === 1 && /^\/id: .* became "changed"$/.test(lost[0]) ? [] : ['Expected a new ID', ...lost];
    },
  );
  expectSmallDiffs(context, sizes);
});

test('should save every form without loss', () =>
  saveAll(
    '.form',
    (page) => page.locator('.fjs-palette-field[data-field-type=checkbox]').press('Enter'),
    (_, text, saved) => [
      ...lostInJson(text, saved),
      ...(JSON.parse(saved.trim()).components.length > JSON.parse(text.trim()).components.length
        ? []
        : ['The change is missing']),
    ],
  ));
