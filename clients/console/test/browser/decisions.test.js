import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { BOXED, ORDER, pricing } from '../support/decisions.js';

const MEMBER = { amount: 200, customer: { kind: 'member' } };
const skep = useConsole({
  prepare: (broker) => deploy(broker, { 'pricing.dmn': pricing(), 'boxed.dmn': BOXED, 'order.bpmn': ORDER }),
});
const evaluate = (decisionDefinitionId, variables) =>
  skep.broker.api('POST', 'decision-definitions/evaluation', { decisionDefinitionId, variables });
const shape = (page, name) => page.locator('.decision-graph .djs-shape', { hasText: name });
const heading = (page, name) => page.getByRole('heading', { level: 1, name });

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFile(await download.path(), 'utf8');
}

test('should list evaluations as they come, filter them and save them', async () => {
  const page = await skep.open('#/decisions');
  const rows = page.locator('tbody tr');
  await page.getByText('No evaluations match these filters.').waitFor();

  const start = { processDefinitionId: 'order', variables: MEMBER };
  const { processInstanceKey } = await skep.broker.api('POST', 'process-instances', start);
  await evaluate('price', { ...MEMBER, amount: 0 });

  await until(async () => (await rows.count()) === 4);
  await expectAccessible(page);
  await screenshots(page, 'decisions');
  await page.getByLabel('Decision', { exact: true }).selectOption('price');
  await until(async () => (await rows.count()) === 2);
  await page.getByRole('link', { name: 'Failed' }).click();
  await until(async () => (await rows.count()) === 1);
  assert.ok(page.url().endsWith('#/decisions?decision=price&failed=yes'));
  assert.match(await saved(page, 'Save as CSV'), /,price,Price,1,FAILED,.*No amount/);
  await rows.getByRole('link', { name: 'Price' }).click();
  await page.locator('.problem', { hasText: 'No amount' }).waitFor();
  await shape(page, 'Price').and(page.locator('.is-incident')).waitFor();

  await page.goto(`${skep.broker.url}#/decisions?instance=${processInstanceKey}`);
  await until(async () => (await rows.getByRole('link', { name: processInstanceKey }).count()) === 2);
  assert.equal(await rows.count(), 2);
  await page.getByLabel('Instance key').fill('');
  await page.keyboard.press('Enter');
  await until(async () => (await rows.count()) === 4);
});

test('should mark and link the decisions of an evaluation, and the rules that matched', async () => {
  const { evaluatedDecisions } = await evaluate('price', MEMBER);
  const page = await skep.open(`#/decision/${evaluatedDecisions[1].decisionEvaluationInstanceKey}`);

  await page.locator('.decision-logic').getByText('assert(amount - discount, amount > 0').waitFor();
  await until(async () => String(await page.locator('.decision-badge').allTextContents()) === '20,180');
  assert.deepEqual(await page.locator('.djs-shape.is-completed').allTextContents(), ['Discount', 'Price']);
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await page.getByText('Result copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), '180');
  await expectAccessible(page);
  await screenshots(page, 'decision-expression');
  await shape(page, 'Discount').click();

  await heading(page, 'Discount').waitFor();
  await page.locator('.rule-matched').waitFor();
  const matched = await page.locator('.rule-matched td').allTextContents();
  assert.deepEqual(matched, ['2 matched', '>= 100', '"member"', 'amount * 0.120', 'members']);
  assert.deepEqual(await page.locator('th .rule-value').allTextContents(), ['200', '"member"']);
  await page.getByText('small <b>orders</b>').waitFor();
  await page.getByText('Rule 2: off').waitFor();
  const width = async () => (await shape(page, 'Price').boundingBox()).width;
  await page.getByRole('button', { name: 'Fit' }).click();
  const fitted = await width();
  await page.getByRole('button', { name: 'Zoom in' }).click();
  assert.ok((await width()) > fitted);
  await page.getByRole('button', { name: 'Fit' }).click();
  await page.getByRole('button', { name: 'Zoom out' }).click();
  assert.ok((await width()) < fitted);
  await page.getByRole('button', { name: 'Fit' }).click();
  await expectAccessible(page);
  await screenshots(page, 'decision-table');
  await page.locator('.decision-logic').getByTitle('Powered by bpmn.io').click();
  await page.locator('.bjs-powered-by-lightbox .backdrop').click({ position: { x: 5, y: 5 } });
  await page.setViewportSize({ width: 390, height: 844 });
  await until(() => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.getByRole('navigation', { name: 'Decisions in this evaluation' }).getByText('Price').click();
  await heading(page, 'Price').waitFor();
  await shape(page, 'Shipping').click();
  await heading(page, 'Shipping').waitFor();
  assert.match(page.url(), /#\/decision-definition\//);
});

test('should show a deployed decision in each version, and evaluate it', async () => {
  await deploy(skep.broker, { 'pricing.dmn': pricing('0.5') });
  const page = await skep.open('#/decisions?show=deployed');
  await page.getByRole('link', { name: 'Discount' }).click();

  await page.getByText('amount * 0.5').waitFor();
  await page.getByLabel('Version').selectOption('Version 1');
  await page.getByText('amount * 0.1').waitFor();
  assert.equal(await saved(page, 'Download'), pricing());
  await page.getByRole('navigation', { name: 'In this file' }).getByText('Price').click();
  await heading(page, 'Price').waitFor();
  await page.getByRole('button', { name: 'Evaluate' }).click();
  const dialog = page.getByRole('dialog');
  const variables = dialog.getByLabel('Variables');
  assert.deepEqual(JSON.parse(await variables.inputValue()), { amount: 0, customer: { kind: '' } });
  await variables.fill('{"amount": 1,\n}');
  await dialog.getByRole('button', { name: 'Evaluate' }).click();
  await dialog.getByText(/line 2, column 1/i).waitFor();
  await expectAccessible(page);
  await variables.fill(JSON.stringify({ ...MEMBER, amount: 300 }));
  await dialog.getByRole('button', { name: 'Evaluate' }).click();

  await page.locator('.decision-result', { hasText: '270' }).waitFor();
});

test('should draw a file without a diagram, and boxed expressions', async () => {
  const { decisionDefinitionKey } = await evaluate('größe', { size: 3 });
  const page = await skep.open(`#/decision-definition/${decisionDefinitionKey}`);

  await page.getByText('The file has no diagram').waitFor();
  await page.getByRole('button', { name: 'Fit' }).waitFor();
  const [parcel, size] = await Promise.all(['Parcel', 'Size'].map((name) => shape(page, name).boundingBox()));
  assert.ok(parcel.y + parcel.height < size.y);
  assert.equal(await page.locator('.djs-connection').count(), 2);
  for (const text of ['size + 1', '"inland"', '"light"']) await page.getByText(text).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'decision-definition');
  await shape(page, 'twice').click();
  await page.getByText('n * 2').waitFor();
});

test("should show the decision that the Modeler's link names", async () => {
  const page = await skep.open(`operate/decisions?name=${encodeURIComponent('größe')}&version=1`);
  await page.getByText('size + 1').waitFor();

  await page.goto(`${skep.broker.url}operate/decisions?name=shipping&version=99`);
  await page.getByText('It may have been deleted.').waitFor();
});

test('should say what is not there, and show values without their model', async () => {
  const { decisionEvaluationKey } = await evaluate('shipping', {});
  const page = await skep.open(`#/decision/${decisionEvaluationKey}-9`);
  await page.getByText('It may have been removed from the history.').waitFor();
  await page.goto(`${skep.broker.url}#/decision-definition/nothing`);
  await page.getByText('It may have been deleted.').waitFor();

  await page.route('**/xml', (route) => route.fulfill({ status: 404, json: {} }));
  await page.goto(`${skep.broker.url}#/decision/${decisionEvaluationKey}-1`);

  await page.getByText('The model is no longer available').waitFor();
  await page.locator('.decision-result', { hasText: '7' }).waitFor();
});

test('should show earlier rules, and the ID of a decision with a blank name', async () => {
  await deploy(skep.broker, {
    'earlier.dmn': `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="earlier" name="Earlier" namespace="test">
      <extensionElements xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
        <zeebe:properties><zeebe:property name="skep.rules" value="0.5"/></zeebe:properties>
      </extensionElements>
      <decision id="blank" name=" "><literalExpression><text>1</text></literalExpression></decision>
    </definitions>`,
  });
  const page = await skep.open('#/decisions?show=deployed');
  const marked = page.getByRole('row').filter({ hasText: 'Rules of' });

  await marked.getByRole('link', { name: 'blank' }).click();

  await heading(page, 'blank').waitFor();
  assert.equal(await page.getByText(/^Rules of/).textContent(), 'Rules of 0.5');
});
