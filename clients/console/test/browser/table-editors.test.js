// The editors for decisions and forms.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { BOXED, pricing, UNUSUAL } from '../support/decisions.js';
import { draftText, newFile, useEditor } from '../support/editor.js';
import { form, INPUTS, UNUSUAL_FORM } from '../support/forms.js';
import { lostInJson, lostInXml } from '../support/losses.js';

const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });
const button = (page, name) => page.locator('.view-bar').getByRole('button', { name, exact: true });
const ready = (page) => page.locator('.editor-main > [aria-busy=false]').waitFor();
const evaluate = async (decisionDefinitionId, variables) =>
  (await skep.broker.api('POST', 'decision-definitions/evaluation', { decisionDefinitionId, variables })).output;

async function typeInto(page, locator, text) {
  await locator.click();
  await locator.locator('.cm-content').waitFor();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

async function expectWatermark(page) {
  const logo = page.locator('.editor-main :is(.bjs-powered-by, .fjs-powered-by-link)').filter({ visible: true });
  await logo.click({ trial: true });
}

test('should open a new decision at its table, and deploy a rule that was typed last', async () => {
  const page = await skep.open('#/editor');
  await newFile(page, 'dmn', 'New');
  await ready(page);
  const empty = await draftText(page);
  const { deployments } = await deploy(skep.broker, { 'new.dmn': empty });
  const id = deployments.find((one) => one.decisionDefinition).decisionDefinition.decisionDefinitionId;

  await page.locator('td.add-rule-add').click();
  await button(page, 'Undo').click();
  assert.equal(await draftText(page), empty);
  await button(page, 'Redo').click();
  await typeInto(page, page.locator('tbody td.input-cell'), '"gold"');
  await typeInto(page, page.locator('tbody td.output-cell'), '"free"');

  await deploy(skep.broker, { 'new.dmn': await draftText(page) });
  assert.equal(await evaluate(id, { input: 'gold' }), '"free"');
  await expectWatermark(page);
});

test('should choose a hit policy, a type and an entry of the context menu with the mouse', async () => {
  const page = await skep.open('#/editor');
  await newFile(page, 'dmn', 'Chosen');
  await ready(page);
  const choose = (name) => page.locator('.dms-select-options').getByText(name, { exact: true }).click();

  await page.locator('.hit-policy .dms-input').click();
  await choose('First');
  assert.match(await draftText(page), /hitPolicy="FIRST"/);

  await page.locator('th.output-cell').dblclick();
  await page.locator('.context-menu .dms-input-select .dms-input').click();
  await choose('number');
  assert.match(await draftText(page), /<output [^>]*typeRef="number"/);

  await page.locator('td.add-rule-add').click();
  await page.locator('tbody td.rule-index').click({ button: 'right' });
  await page.locator('.context-menu-entry-add-rule-below').click();
  assert.equal((await draftText(page)).match(/<rule /g).length, 2);
});

test('should edit the diagram, a table and an expression of one file', async () => {
  const page = await skep.edit('pricing.dmn', pricing());
  await page.locator('.djs-shape[data-element-id=shipping]').click();
  await page.locator('#bio-properties-panel-versionTag').fill('v2');
  assert.match(await draftText(page), /<zeebe:versionTag value="v2"/);
  await expectWatermark(page);
  await expectAccessible(page);
  await screenshots(page, 'editor-dmn-diagram');
  await page.locator('.djs-shape[data-element-id=shipping]').dblclick();
  await page.locator('.djs-direct-editing-content').fill('Postage');
  assert.match(await draftText(page), /id="shipping" name="Postage"/);

  await page.locator('[data-container-id=discount] .drill-down-overlay button').click();
  await page.locator('th.input-cell').first().dblclick();
  await typeInto(page, page.locator('.context-menu .literal-expression'), 'amount + 100');
  assert.match(await draftText(page), /<text>amount \+ 100</);
  await page.locator('th.output-cell').dblclick();
  await screenshots(page, 'editor-dmn-table');
  await expectAccessible(page);

  await button(page, 'Price').click();
  await typeInto(page, page.locator('.dmn-literal-expression-container .literal-expression'), 'amount - discount - 1');
  await deploy(skep.broker, { 'pricing.dmn': await draftText(page) });
  assert.equal(await evaluate('price', { amount: 50, customer: { kind: 'guest' } }), '44');
  await expectWatermark(page);
  await screenshots(page, 'editor-dmn-expression');
});

test('should lay out a decision file, edit a knowledge model, and say what it cannot edit', async () => {
  const page = await skep.edit('boxed.dmn', BOXED);
  await until(async () => (await page.locator('.dmn-canvas :is(.djs-shape, .djs-connection)').count()) === 5);
  await button(page, 'Parcel').click({ force: true });
  await page.getByText('neither a table nor a literal expression').waitFor();
  await page
    .getByRole('note')
    .getByText(/the logic of “Parcel”.*Edit as XML/)
    .waitFor();
  await button(page, 'twice').click();
  assert.equal(await draftText(page), BOXED);

  await typeInto(page, page.locator('.dmn-boxed-expression-container .literal-expression'), 'n * 3');
  assert.equal(await draftText(page), BOXED.replace('n * 2', 'n * 3'));

  const lost = await page.evaluate(lostInXml, [BOXED, await draftText(page)]);
  assert.deepEqual(lost, [
    '/definitions/businessKnowledgeModel/encapsulatedLogic/literalExpression/text: n * 2 became n * 3',
  ]);
  await expectWatermark(page);
  await expectAccessible(page);
  await screenshots(page, 'editor-dmn-function');
});

test('should name what it cannot show or keep', async () => {
  const unusual = await skep.edit('unusual.dmn', UNUSUAL);
  await unusual.getByText('The editor cannot show <d:typeConstraint>.').waitFor();

  const old = pricing()
    .replace('https://www.omg.org/spec/DMN/20191111/MODEL/', 'http://www.omg.org/spec/DMN/20151101/dmn.xsd')
    .replace(/<dmndi:DMNDI>.*<\/dmndi:DMNDI>/s, '');
  const page = await skep.edit('old.dmn', old);
  await page.locator('#bio-properties-panel-name').selectText();
  await page.keyboard.type('New prices');
  assert.equal(await draftText(page), old.replace('"Pricing"', '"New prices"'));
  await page.locator('.djs-shape[data-element-id=shipping]').click();
  const notice = page.getByText('the file is saved as DMN 1.3');
  assert.equal(await notice.count(), 0);
  await page.keyboard.press('ArrowDown');
  await notice.waitFor();
  assert.match(await draftText(page), /xmlns="[^"]*20191111\/MODEL\/".*<dmndi:DMNShape/s);
  await deploy(skep.broker, { 'old.dmn': await draftText(page) });
  assert.equal(await evaluate('price', { amount: 50, customer: { kind: 'guest' } }), '50');

  const twice = await skep.edit(
    'twice.form',
    form('twice', [
      { id: 'a', type: 'text' },
      { id: 'a', type: 'text' },
    ]),
  );
  await twice.getByText('The form cannot be opened: form field with id <a> already exists').waitFor();
});

test('should drag a field into a new form, and preview it', async () => {
  const page = await skep.open('#/editor');
  await newFile(page, 'form', 'New');
  await ready(page);
  await deploy(skep.broker, { 'new.form': await draftText(page) });

  const heading = await page.locator('.fjs-element[data-field-type=text]').boundingBox();
  await page.locator('.fjs-palette-field[data-field-type=textfield]').hover();
  await page.mouse.down();
  await page.mouse.move(heading.x + 200, heading.y + heading.height + 40, { steps: 5 });
  await page.mouse.up();
  await page.locator('[data-entry-id=key] input').selectText();
  await page.keyboard.type('home.city');
  await page.locator('[data-entry-id=label] .cm-content').fill('City');

  const saved = await draftText(page);
  assert.match(saved, /"label": "City",[^]*"key": "home.city"/);
  await deploy(skep.broker, { 'new.form': saved });
  await expectWatermark(page);
  await expectAccessible(page);
  await button(page, 'Preview').click();
  await page.getByRole('region', { name: 'Preview' }).getByLabel('City').fill('Bern');
  await button(page, 'Design').click();
  assert.equal(await draftText(page), saved);
});

test('should keep the rest of a field that is changed', async () => {
  const page = await skep.edit('unusual.form', UNUSUAL_FORM);
  await page.locator('[data-id=stars]').click();
  await page.getByText('Unknown component “rating”').waitFor();
  await page.locator('[data-id=account]').click();
  await page.locator('[data-entry-id=key] input').fill('iban');

  assert.deepEqual(lostInJson(UNUSUAL_FORM, await draftText(page)), ['/components/0/key: "account" became "iban"']);
  await button(page, 'Undo').click();
  assert.equal(await draftText(page), UNUSUAL_FORM);
});

test('should show a form in the preview as it looks without the editor', async () => {
  const text = form('inputs', INPUTS);
  const page = await skep.edit('inputs.form', text);
  await page.locator('.fjs-element[data-field-type=number]').first().click();
  await screenshots(page, 'editor-form');
  await button(page, 'Preview').click();
  const preview = page.locator('.form-preview .fjs-form');

  const changed = await preview.evaluate((root) => {
    const names = ['color', 'background-color', 'font', 'border', 'border-radius', 'margin', 'padding', 'display'];
    const looks = () =>
      [...root.querySelectorAll('*')].map((one) =>
        names.map((name) => getComputedStyle(one).getPropertyValue(name)).join(),
      );
    const [sheets, before] = [[...document.adoptedStyleSheets], looks()];
    document.adoptedStyleSheets = [];
    const after = looks();
    document.adoptedStyleSheets = sheets;
    return before.filter((one, at) => one !== after[at]);
  });

  assert.deepEqual(changed, []);
  await screenshots(page, 'editor-form-preview');
});
