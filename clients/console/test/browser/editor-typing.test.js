// In `skep dev`, what was typed last is never lost, and the panels follow what other programs do.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { until } from '../support/console.js';
import { draftWith, property, shape } from '../support/drawing.js';
import { draftText, hasStatus, opened, showPanel, useEditor } from '../support/editor.js';

const example = (name) => readFile(join(HOME, 'examples/expense', name), 'utf8');
const PROCESS = await example('expense.bpmn');
const SCENARIOS = await example('expense.test.yaml');

const skep = useEditor({ folder: { 'expense.bpmn': PROCESS, 'Approval.FORM': await example('approval.form') } });

/** A page with a copy of the process, in which the task `pay-out` is selected. */
async function editCopy(id) {
  const page = await skep.edit(`${id}.bpmn`, PROCESS.replaceAll('"expense"', `"${id}"`));
  await page.locator('.bpmn-editor[aria-busy="false"]').waitFor();
  await shape(page, 'pay-out').click();
  await property(page, 'taskDefinitionType').waitFor();
  return page;
}

async function typeAtEnd(page, field, text) {
  await field.click();
  await page.keyboard.press('End');
  await page.keyboard.type(text);
}

async function typeInLabel(page, text) {
  await page.keyboard.press('e');
  await page.locator('.djs-direct-editing-content').waitFor();
  await page.keyboard.type(text);
}

test('should keep what was typed just before the page is left', async () => {
  const page = await editCopy('left');
  await showPanel(page, 'Run');
  await page.getByLabel('Start variables').fill('{"amount": 1}');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.run-active').waitFor();

  await typeAtEnd(page, property(page, 'name').locator('textarea'), ' now');
  await page.evaluate(() => (location.hash = '#/editor'));

  await page.getByRole('link', { name: 'left.bpmn' }).click();
  await opened(page, 'left.bpmn');
  await draftWith(page, 'name="Pay out now"');
});

test('should not call a file saved while a label has typed text', async () => {
  const page = await editCopy('labelled');
  await hasStatus(page, 'Saved and deployed');

  await typeInLabel(page, 'Later');

  await page.locator('.editor-status').getByText('Unsaved changes').waitFor();
  await page.keyboard.press('Escape');
  await hasStatus(page, 'Saved and deployed');
});

test('should ask before a reload while a label is being typed', async () => {
  const page = await editCopy('reloaded');
  await typeInLabel(page, 'Later');

  const asked = page.waitForEvent('dialog').then((dialog) => dialog.dismiss());
  await page.evaluate(() => void setTimeout(() => location.reload()));

  await asked;
  await hasStatus(page, 'Unsaved changes');
  await draftWith(page, 'Later');
});

test('should keep a label that is being typed when the file is changed outside', async () => {
  const page = await editCopy('both');
  await typeInLabel(page, 'Mi');

  const read = page.waitForResponse(async (response) => {
    return (
      response.url().includes('dev/file?name=both.bpmn') && atob((await response.json()).content).includes('Theirs')
    );
  });
  await skep.write('both.bpmn', (await skep.read('both.bpmn')).replace('name="Paid"', 'name="Theirs"'));
  await read;
  await page.waitForResponse('**/v2/dev/files');
  await page.keyboard.type('ne\n');

  await page.getByText('both.bpmn was changed outside the editor').waitFor();
  assert.match(await draftText(page), /Mine/);
});

test('should save what was typed in the large expression editor', async () => {
  const page = await editCopy('popup');
  const entry = property(page, 'taskDefinitionType');
  await entry.hover();
  await entry.locator('.bio-properties-panel-feel-icon').click();
  await entry.locator('.cm-content').hover();
  await entry.locator('.bio-properties-panel-open-feel-popup').click();
  const popup = page.locator('.bio-properties-panel-popup .cm-content');

  await typeAtEnd(page, popup, '1');
  await page.keyboard.press('Control+s');
  await until(async () => (await skep.read('popup.bpmn')).includes('type="=pay-out1"'));
  await hasStatus(page, 'Saved and deployed');
  await page.keyboard.press('Backspace');

  await hasStatus(page, 'Unsaved changes');
  await popup.waitFor();
});

test('should keep the focus in a property of a form component that has no row', async () => {
  const page = await skep.edit('Approval.FORM');
  await page.locator('.fjs-element[data-field-type=textarea]').click();
  const key = page.locator('[data-entry-id=key] input');
  await until(async () => (await key.inputValue()) === 'comment');

  await typeAtEnd(page, key, 's');
  await hasStatus(page, 'Unsaved changes');
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.keyboard.type('2');

  const expected = JSON.parse(await example('approval.form'));
  expected.components.at(-1).key = 'comments2';
  assert.deepEqual(JSON.parse(await draftText(page)), expected);
  await (await showPanel(page, 'Changes')).getByText('comments2').first().waitFor();
});

test('should save the row of a component that another one is dropped beside', async () => {
  const page = await skep.edit('Approval.FORM');
  const target = await page.locator('.fjs-element[data-field-type=textarea]').boundingBox();

  await page.locator('.fjs-palette-field[data-field-type=textfield]').hover();
  await page.mouse.down();
  await page.mouse.move(target.x + target.width - 20, target.y + target.height / 2, { steps: 5 });
  await page.mouse.up();

  const { components } = JSON.parse(await draftWith(page, 'textfield'));
  const rowOf = (type) => components.find((one) => one.type === type).layout?.row;
  assert.ok(rowOf('textfield'));
  assert.deepEqual([rowOf('textarea'), rowOf('checkbox')], [rowOf('textfield'), undefined]);
});

test('should run the scenarios again when one is changed outside', async () => {
  await skep.write('expense.test.yaml', SCENARIOS);
  const page = await skep.edit('expense.bpmn');
  const tests = await showPanel(page, 'Tests');
  await tests.getByText('4 passed, 0 failed').waitFor();

  await skep.write('expense.test.yaml', SCENARIOS.replace('amount: 250', 'amount: 25'));

  await tests.getByText('3 passed, 1 failed').waitFor();
});

test('should show the values of an instance that starts and continues elsewhere', async () => {
  const page = await editCopy('followed');
  await hasStatus(page, 'Saved and deployed');
  const values = await showPanel(page, 'Values');
  await shape(page, 'is-approved').click();
  await values.getByText('has no instance').waitFor();
  const other = await skep.open(null);
  const call = async (method, path, data) => other.request.fetch(`${skep.broker.url}v2/${path}`, { method, data });
  // Sooner than the poll that would find any change.
  const shows = (text) => values.getByText(text).first().waitFor({ timeout: 20_000 });

  const variables = { employee: 'Ada', amount: 250 };
  const started = await call('POST', 'process-instances', { processDefinitionId: 'followed', variables });
  await shows('approved is missing');
  const { processInstanceKey } = await started.json();
  await call('PUT', `element-instances/${processInstanceKey}/variables`, { variables: { approved: true } });

  await shows(/Result:\s*true/);
});

test('should name the element of an error in another file', async () => {
  const broken = PROCESS.replaceAll('"expense"', '"broken"').replace(/<zeebe:taskDefinition[^>]*>/, '');
  await skep.write('broken.bpmn', broken);

  const problems = await showPanel(await skep.edit('expense.bpmn'), 'Problems');

  await problems.getByRole('button', { name: 'Error broken.bpmn: pay-out' }).waitFor();
});
