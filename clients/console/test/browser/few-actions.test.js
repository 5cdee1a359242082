// How much work a first process is. Each click, drag, key and text typed into one field counts as one action.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { HOME } from '../support/broker.js';
import { screenshots, until } from '../support/console.js';
import { draftWith, shape } from '../support/drawing.js';
import { hasStatus, opened, useEditor } from '../support/editor.js';
import { bpmn, part } from '../support/models.js';

const MOST_ACTIONS = 35;

const skep = useEditor({ folder: {} });

const button = (within, name) => within.getByRole('button', { name, exact: true });

/** All that the user does goes through this. A text goes to the field that has the focus, so a click into it counts too. */
function userOf(page) {
  const actions = [];
  const counted =
    (name, act) =>
    (...given) => (actions.push(`${name} ${given[0]}`), act(...given));
  return {
    actions,
    click: counted('click', (target) => target.click()),
    press: counted('press', (key) => page.keyboard.press(key)),
    back: counted('back', () => page.goBack()),
    type: counted('type', async (text, field) => {
      await field.and(page.locator(':focus')).waitFor();
      await page.keyboard.type(text);
    }),
    drag: counted('drag', async (source, below) => {
      const { x, y, height } = await below.boundingBox();
      await source.hover();
      await page.mouse.down();
      await page.mouse.move(x + 200, y + height + 40, { steps: 5 });
      await page.mouse.up();
    }),
  };
}

test(`should draw, run and test a process with a form, a decision and a job in ${MOST_ACTIONS} actions`, async (t) => {
  const page = await skep.open('#/editor');
  const { actions, click, press, back, type, drag } = userOf(page);
  const dialog = page.getByRole('dialog');
  const pad = (action) => page.locator(`.djs-context-pad [data-action="${action}"]`);
  async function append(kind, name) {
    await click(pad('append'));
    await click(page.locator('.djs-popup .entry', { hasText: kind }).first());
    await type(name, page.locator('.djs-direct-editing-content'));
  }
  async function save(name, part) {
    await press('Control+s');
    await until(async () => (await skep.read(name)).includes(part));
    await hasStatus(page, 'Saved and deployed');
  }

  await click(page.getByRole('link', { name: 'New process' }));
  await type('Order', dialog.getByLabel('Name'));
  await press('Enter');

  await append('User task', 'Enter customer');
  await click(button(page, 'Create form'));
  await opened(page, 'enter-customer.form');
  await drag(
    page.locator('.fjs-palette-field[data-field-type=textfield]'),
    page.locator('[data-field-type=text].fjs-element'),
  );
  await type('Tier', page.locator('[data-entry-id=label] .cm-content'));
  await save('enter-customer.form', '"key": "tier"');
  await back();

  await append('Business rule task', 'Shipping');
  await click(button(page, 'Create decision'));
  await click(page.locator('tfoot td.input-cell'));
  await type('"gold"', page.locator('tbody td.input-cell .cm-content'));
  await click(page.locator('tbody td.output-cell'));
  await type('"free"', page.locator('tbody td.output-cell .cm-content'));
  await save('shipping.dmn', 'free');
  await back();

  await append('Service task', 'Ship order');
  await click(pad('append.end-event'));
  await save('order.bpmn', 'endEvent');

  await click(page.getByRole('tab', { name: 'Run' }));
  const run = page.getByRole('tabpanel', { name: 'Run', exact: true });
  await click(button(run, 'Start'));
  await click(button(run, 'Open form'));
  await type('gold', dialog.getByLabel('Tier'));
  await click(button(dialog, 'Complete'));
  await click(button(run.getByRole('group', { name: 'Ship order' }), 'Complete'));
  await run.getByRole('status').getByText('Completed').waitFor();
  await screenshots(page, 'few-actions');
  await click(button(run, 'Save as test'));
  await type('gold', dialog.getByLabel('Name'));
  await press('Enter');
  await dialog.waitFor({ state: 'detached' });

  assert.match(await skep.read('order.bpmn'), /formId="enter-customer".*resultVariable="shipping".*type="ship-order"/s);
  assert.match(await skep.read('gold.test.yaml'), /shipping: "?free/);
  const { stdout } = await promisify(execFile)(join(HOME, 'bin/skep'), ['test', skep.broker.folder]);
  assert.match(stdout, /\b1 passed/);
  t.diagnostic(`${actions.length} actions`);
  assert.ok(actions.length <= MOST_ACTIONS, `${actions.length} actions:\n${actions.join('\n')}`);
});

test('should create a decision beside its process, and open it again', async () => {
  const task = part('rate', 'Rate order', 'businessRuleTask', 100, 100, '', '<zeebe:calledDecision/>');
  const page = await skep.edit('sales/offer.bpmn', bpmn('offer', 'Offer', [task], []));
  await shape(page, 'rate').click();
  await button(page, 'Create decision').click();
  await opened(page, 'sales/rate-order.dmn');
  assert.match(await skep.read('sales/rate-order.dmn'), /decision id="rate-order" name="Rate order"/);
  await page.goBack();
  await opened(page, 'sales/offer.bpmn');
  await draftWith(page, 'decisionId="rate-order" resultVariable="rateOrder"');
  await button(page, 'Open decision').click();
  await opened(page, 'sales/rate-order.dmn');
});
