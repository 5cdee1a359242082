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
import { lostInJson, lostInXml } from '../support/losses.js';

const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });
const folder = process.env.MODELS;
const OWN = {
  'boxed.dmn': BOXED,
  'unusual.dmn': UNUSUAL,
  '1.2.dmn': pricing().replaceAll('https://www.omg.org/spec/DMN/20191111', 'http://www.omg.org/spec/DMN/20180521'),
  '1.4.dmn': pricing().replace('20191111/MODEL', '20211108/MODEL'),
  '1.5.dmn': pricing().replaceAll('20191111', '20230324'),
  'all.form': form('all', [...INPUTS, ...SHOWN]),
  'unusual.form': UNUSUAL_FORM,
};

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

/** `change` makes a change in the open file. `check` lists the differences, apart from that change. */
async function saveAll(context, ending, change, check) {
  const page = await skep.open('#/editor');
  // The Problems tab would check each file together with all earlier ones.
  await page.route('**/v2/drafts/check', (route) => route.abort());
  const faults = [];
  let count = 0;
  for (const [name, text] of filesOf(ending)) {
    const refusal = (content) =>
      deploy(skep.broker, { [`a${ending}`]: content }).then(
        () => null,
        ({ message }) => message,
      );
    const refused = await refusal(text);
    if (refused) {
      assert.ok(folder && refused.includes(': 400 '), `${name}: ${refused}`);
      continue;
    }
    await page.evaluate(() => (location.hash = '#/workers'));
    await page.locator('.editor-workspace').waitFor({ state: 'detached' });
    await page.evaluate(() => (location.hash = '#/editor'));
    await openFile(page, `${++count}${ending}`, text);
    await page.locator('.editor-main > [aria-busy=false]').waitFor({ state: 'attached' });
    const alerts = await page.locator('.editor-workspace > [role=alert]').allTextContents();
    if (!alerts.length) await change(page);
    const saved = await draftText(page);
    const found = [alerts, await check(page, text, saved), (await refusal(saved)) ?? [], page.problems.splice(0)];
    faults.push(...found.flat().map((fault) => `${name}: ${fault.slice(0, 300)}`));
  }
  assert.deepEqual(faults, []);
  assert.ok(folder || count > 2);
  context.diagnostic(`${count} files were saved`);
}

test('should save every decision file without loss', (context) =>
  saveAll(
    context,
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
  ));

test('should save every form without loss', (context) =>
  saveAll(
    context,
    '.form',
    (page) => page.locator('.fjs-palette-field[data-field-type=checkbox]').press('Enter'),
    (_, text, saved) => [
      ...lostInJson(text, saved),
      ...(JSON.parse(saved).components.length > JSON.parse(text).components.length ? [] : ['The change is missing']),
    ],
  ));
