// Opens, changes and saves every BPMN file in the folder MODELS, at any depth, or else the repository's examples.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { deploy, until } from '../support/console.js';
import { difference, moveAll, property, tool } from '../support/drawing.js';
import { draftBytes, openFile, useEditor } from '../support/editor.js';
import { changedLines, expectSmallDiffs } from '../support/losses.js';
import { decodeXml } from '../support/models.js';

const folder = process.env.MODELS ?? join(HOME, 'examples');
const names = readdirSync(folder, { recursive: true })
  .filter((name) => /^(?!.*target\/).*\.bpmn$/.test(name))
  .sort();
const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });

/** The reason for a refusal, or null. */
const refusalOf = (bytes) =>
  deploy(skep.broker, { 'model.bpmn': bytes }).then(
    () => null,
    ({ message }) => (assert.match(message, /: 400 /), message),
  );

/** A page without drafts. Each check would include all earlier ones. */
async function withoutChecks() {
  const page = await skep.open(null);
  await page.route('**/v2/drafts/**', (route) => route.abort());
  return page;
}

/** Runs in a page. Selects the first activity that is drawn, or else the first event, and returns its ID. */
function selectFirst(xml) {
  const elements = [...new DOMParser().parseFromString(xml, 'text/xml').querySelectorAll('[id]')];
  const shapeOf = ({ id }) => document.querySelector(`.bpmn-editor .djs-shape[data-element-id="${CSS.escape(id)}"]`);
  const first = (type) => elements.find((one) => type.test(one.localName) && shapeOf(one)?.checkVisibility());
  const element = first(/[tT]ask$|^callActivity$/) ?? first(/Event$/);
  shapeOf(element).dispatchEvent(new MouseEvent('click', { bubbles: true }));
  return element.id;
}

test('should change only the lines of a changed value, and restore the bytes on undo', async (context) => {
  let page = await withoutChecks();
  const faults = [];
  const sizes = new Map();

  for (const [at, name] of names.entries()) {
    const bytes = readFileSync(join(folder, name));
    const text = decodeXml(bytes);
    await page.goto(`${skep.broker.url}#/editor`);
    await openFile(page, `value-${at}.bpmn`, bytes);
    await page.locator('.bpmn-editor[aria-busy=false]').waitFor({ state: 'attached' });
    if (await page.locator('.bpmn-editor').isHidden()) {
      context.diagnostic(`${name} cannot be opened: ${await page.getByRole('alert').allTextContents()}`);
      if (!(await refusalOf(bytes))) faults.push(`${name} deploys, but cannot be opened`);
      // Chromium's description of invalid XML violates the security policy whenever the draft is read.
      await page.close();
      page.problems.length = 0;
      page = await withoutChecks();
      continue;
    }
    const id = await page.evaluate(selectFirst, text);
    await until(async () => (await property(page, 'id').locator('input').inputValue()) === id);
    await property(page, 'name').locator('textarea').fill('Changed');

    const saved = decodeXml(await until(async () => [await draftBytes(page)].find((now) => !now.equals(bytes))));
    const { lost, added } = await page.evaluate(difference, [text, saved]);
    const found = [...lost.map((fact) => `lost ${fact}`), ...added.map((fact) => `added ${fact}`)];
    if (!added.some((fact) => fact.endsWith(`#${id} @name="Changed"`))) found.push('The change is missing');
    sizes.set(name, changedLines(text, saved));

    await tool(page, 'Undo').click();
    const undone = await until(async () => [await draftBytes(page)].find((now) => decodeXml(now) !== saved));
    if (!undone.equals(bytes)) found.push('Undo did not restore it');
    const others = [...found.filter((one) => !one.includes(`#${id} @name=`)), ...page.problems.splice(0)];
    faults.push(...others.slice(0, 5).map((fault) => `${name}: ${fault}`));
  }

  expectSmallDiffs(context, sizes);
  assert.deepEqual(faults, []);
  assert.ok(sizes.size > 0, `Expected models in ${folder}, but there are none`);
});

test('should lose nothing of a model that deploys', async (context) => {
  const page = await withoutChecks();
  const faults = [];
  let count = 0;

  for (const name of names) {
    const bytes = readFileSync(join(folder, name));
    if (await refusalOf(bytes)) continue;
    await page.goto(`${skep.broker.url}#/editor`);
    await openFile(page, `model-${++count}.bpmn`, bytes);
    await page.locator('.bpmn-tools').waitFor();
    if (!bytes.equals(await draftBytes(page))) faults.push(`${name} was changed by opening it`);
    for (const note of await page.locator('.bpmn-notes p').allTextContents()) context.diagnostic(`${name}: ${note}`);

    const lanes = [...decodeXml(bytes).matchAll(/<(?:\w+:)?lane\s[^>]*?\bid="([^"]+)"/g)].map(([, id]) => id);
    await moveAll(page, lanes).catch((error) =>
      assert.fail(`${name}: ${page.problems[0] ?? error}\n${faults.join('\n')}`),
    );

    const saved = await until(async () => [await draftBytes(page)].find((now) => !now.equals(bytes)));
    const { lost, added } = await page.evaluate(difference, [decodeXml(bytes), decodeXml(saved)]);
    const found = [
      ...lost.map((fact) => `lost ${fact}`),
      ...added.map((fact) => `added ${fact}`),
      ...page.problems.splice(0),
      (await refusalOf(saved)) ?? [],
    ];
    faults.push(
      ...found
        .flat()
        .slice(0, 5)
        .map((fault) => `${name}: ${fault}`),
    );
  }

  if (faults.length) assert.fail(faults.join('\n'));
  assert.ok(count > 0, `Expected models that deploy in ${folder}, but there are none`);
  context.diagnostic(`Of ${names.length} files, ${count} deploy, and were changed, saved and deployed again`);
});
