// From an empty folder to a tested process, with the mouse and the keyboard only.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { HOME } from '../support/broker.js';
import { picture, screenshots, until } from '../support/console.js';
import { choose, openGroup, property, shape, tool } from '../support/drawing.js';
import { hasStatus, newFile, showPanel, useEditor } from '../support/editor.js';

const skep = useEditor({ folder: {} });

const button = (within, name) => within.getByRole('button', { name, exact: true });

async function type(page, field, text) {
  await field.click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

const setProperty = (page, id, text) => type(page, property(page, id).locator('input, textarea, .cm-content'), text);

async function typeExpression(page, cell, text) {
  await cell.click();
  await type(page, cell.locator('.cm-content'), text);
}

/** Saves the open file, and waits until it has this part and is deployed. */
async function save(page, name, part) {
  await page.keyboard.press('Control+s');
  await until(async () => (await skep.read(name)).includes(part));
  await hasStatus(page, 'Saved and deployed');
}

async function createForm(page) {
  await newFile(page, 'form', 'Customer');
  const heading = await page.locator('.fjs-element[data-field-type=text]').boundingBox();
  await page.locator('.fjs-palette-field[data-field-type=textfield]').hover();
  await page.mouse.down();
  await page.mouse.move(heading.x + 200, heading.y + heading.height + 40, { steps: 5 });
  await page.mouse.up();
  await type(page, page.locator('[data-entry-id=key] input'), 'tier');
  await save(page, 'customer.form', '"key": "tier"');
}

async function createDecision(page) {
  await newFile(page, 'dmn', 'Shipping');
  await page.locator('td.add-rule-add').click();
  await page.locator('th.input-cell').dblclick();
  await typeExpression(page, page.locator('.context-menu .literal-expression'), 'tier');
  await page.locator('.editor-bar h1').click();
  await typeExpression(page, page.locator('tbody td.input-cell'), '"gold"');
  await typeExpression(page, page.locator('tbody td.output-cell'), '"free"');
  await save(page, 'shipping.dmn', 'free');
}

async function select(page, id) {
  await tool(page, 'Fit').click();
  if (!(await shape(page, id).and(page.locator('.selected')).count())) await shape(page, id).click();
}

const showsProperties = (page, id) =>
  until(async () => (await property(page, 'id').locator('input').inputValue()) === id);

/** Appends an element to the selected one, and gives its ID. */
async function append(page, kind, name) {
  const selected = page.locator('.bpmn-editor .djs-shape.selected');
  const before = await selected.getAttribute('data-element-id');
  await choose(page, 'append', kind);
  const id = await until(async () => [await selected.getAttribute('data-element-id')].find((one) => one !== before));
  await showsProperties(page, id);
  await setProperty(page, 'name', name);
  const readableId = name.toLowerCase().replace('?', '').replaceAll(' ', '-');
  await showsProperties(page, readableId);
  return readableId;
}

/** Clicks the flow just before it reaches the left side of this task. */
async function setCondition(page, taskId, condition) {
  await tool(page, 'Fit').click();
  const { x, y, height } = await shape(page, taskId).locator('.djs-hit').boundingBox();
  const selectedFlow = () =>
    page.evaluate(() => document.querySelector('.bpmn-editor .djs-connection.selected')?.dataset.elementId);
  const before = await selectedFlow();
  // The modeler ignores a click that closely follows the end of a drag.
  const id = await until(async () => {
    await page.mouse.click(x - 14, y + height / 2);
    return [await selectedFlow()].find((one) => one !== before);
  });
  await showsProperties(page, id);
  await setProperty(page, 'conditionExpression', condition);
}

/** Draws an exclusive split whose branches end in a parallel join. Gives the join's ID. */
async function drawProcess(page) {
  await newFile(page, 'bpmn', 'Order');
  await select(page, 'StartEvent_1');
  await append(page, 'User task', 'Enter customer');
  await property(page, 'formType').locator('select').selectOption('camunda-form-linked');
  await setProperty(page, 'formId', 'customer');
  await append(page, 'Business rule task', 'Decide shipping');
  await openGroup(page, 'Implementation');
  await property(page, 'businessRuleImplementation').locator('select').selectOption('dmn');
  await setProperty(page, 'decisionId', 'shipping');
  await setProperty(page, 'resultVariable', 'shipping');
  const split = await append(page, 'Exclusive gateway', 'Free?');
  const ship = await append(page, 'Service task', 'Ship');
  await setProperty(page, 'taskDefinitionType', 'ship');
  const merge = await append(page, 'Parallel gateway', 'Ready');
  await append(page, 'End event', 'Done');
  await select(page, split);
  const charge = await append(page, 'Service task', 'Charge');
  await setProperty(page, 'taskDefinitionType', 'charge');
  await select(page, charge);
  await page.locator('.djs-context-pad [data-action=connect]').click();
  await shape(page, merge).hover();
  await shape(page, merge).click();
  await setCondition(page, ship, 'shipping = "free"');
  await setCondition(page, charge, 'shipping != "free"');
  return merge;
}

test('should draw a process, be warned of its deadlock, fix it, run it, and save a test that passes', async () => {
  const page = await skep.open('#/editor');
  await createForm(page);
  await createDecision(page);
  const merge = await drawProcess(page);

  const problems = await showPanel(page, 'Problems');
  await problems
    .getByRole('button', { name: /Warning Ready .*can wait forever/ })
    .first()
    .click();
  await problems.getByRole('list', { name: 'Path' }).getByText("'Free?' takes the flow").waitFor();
  await picture(page, 'editor-problems');
  await screenshots(page, 'first-process-deadlock');
  await select(page, merge);
  await page.locator('.djs-context-pad [data-action=replace]').click();
  await page.locator('.djs-popup .entry', { hasText: 'Exclusive gateway' }).click();
  await problems.getByText('No problems found.').waitFor();
  await save(page, 'order.bpmn', `exclusiveGateway id="${merge}"`);

  const run = await showPanel(page, 'Run');
  await button(run, 'Start').click();
  await button(run.getByRole('group', { name: 'Enter customer' }), 'Open form').click();
  await type(page, page.getByRole('dialog').getByRole('textbox'), 'gold');
  await button(page.getByRole('dialog'), 'Complete').click();
  await button(run.getByRole('group', { name: 'Ship', exact: true }), 'Complete').click();
  await run.getByRole('status').getByText('Completed').waitFor();
  await screenshots(page, 'first-process-run');
  await button(run, 'Save as test').click();
  await type(page, page.getByRole('dialog').getByLabel('Name'), 'gold');
  await button(page.getByRole('dialog'), 'Create file').click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  const { folder } = skep.broker;
  assert.deepEqual((await readdir(folder)).sort(), ['customer.form', 'gold.test.yaml', 'order.bpmn', 'shipping.dmn']);
  const { stdout } = await promisify(execFile)(join(HOME, 'bin/skep'), ['test', folder]);
  assert.match(stdout, /\b1 passed/);
});
