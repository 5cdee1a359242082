// New elements get their IDs from their first names.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../support/console.js';
import { choose, draftWith, property, shape, tool } from '../support/drawing.js';
import { newFile, useEditor } from '../support/editor.js';
import { bpmn, part } from '../support/models.js';

const skep = useEditor();
const OLD = 'Event_0k3x9ab';
const FILE = bpmn('order', 'Order', [part(OLD, '', 'startEvent', 100, 100)], []);

const selectedId = (page) => page.locator('.bpmn-editor .djs-shape.selected').getAttribute('data-element-id');
const hasId = (page, pattern) => until(async () => pattern.test(await selectedId(page)));

async function label(page, name) {
  await page.locator('.bpmn-editor .djs-container > svg').focus();
  await page.keyboard.press('e');
  await page.locator('.djs-direct-editing-content').fill(name);
  await page.keyboard.press('Enter');
  await draftWith(page, `name="${name}"`);
}

async function withNew(type) {
  const page = await skep.edit('order.bpmn', FILE);
  // The only element of a file is selected when it opens.
  await choose(page, 'append', type);
  return page;
}

test('should name the start event of a new process without a click', async () => {
  const page = await skep.open('#/editor');

  // The first dialog opens from the start page, and the second from the bar of the first file.
  for (const name of ['First', 'Second']) {
    await newFile(page, 'bpmn', name);
    await page.locator('.bpmn-editor[aria-busy=false] .djs-shape.selected').waitFor();
    await page.keyboard.press('e');
    await page.locator('.djs-direct-editing-content').fill(`${name} placed`);
    await page.keyboard.press('Enter');

    await draftWith(page, `name="${name} placed"`);
  }
});

test('should take the ID from the first name, in one undo step', async () => {
  const page = await withNew('Service task');

  await label(page, 'Log order');
  await draftWith(page, 'targetRef="log-order"');
  await tool(page, 'Undo').click();
  await hasId(page, /^Activity_/);
  assert.equal(await property(page, 'name').locator('textarea').inputValue(), '');
  await tool(page, 'Redo').click();
  await label(page, 'Store order');
  assert.equal(await selectedId(page), 'log-order');

  await choose(page, 'append', 'Exclusive gateway');
  await label(page, 'Order?');
  await draftWith(page, 'exclusiveGateway id="order-2"');

  await choose(page, 'append', 'Sub-process (collapsed)');
  await choose(page, 'replace', 'Ad-hoc sub-process');
  await label(page, '检查');
  assert.match(await selectedId(page), /^Activity_/);
  await label(page, 'Größe');
  await draftWith(page, 'bpmnElement="grosse"');
});

test('should follow a name that is typed slowly in the properties panel', async () => {
  const page = await withNew('User task');
  const name = property(page, 'name').locator('textarea');

  await name.pressSequentially('Re');
  await hasId(page, /^re$/);
  await page.keyboard.type('view order');
  await property(page, 'id').locator('input').click();
  await hasId(page, /^review-order$/);
  await name.fill('Approve');

  assert.match(await draftWith(page, 'name="Approve"'), /userTask id="review-order"/);
});

test('should keep the IDs of the opened file, and those that the user has set', async () => {
  const page = await withNew('Service task');
  await property(page, 'id').locator('input').fill('Activity_0000001');
  await hasId(page, /^Activity_0000001$/);

  await label(page, 'Log order');
  await shape(page, OLD).click();
  await label(page, 'Ordered');

  await draftWith(page, `sourceRef="${OLD}" targetRef="Activity_0000001"`);
});
