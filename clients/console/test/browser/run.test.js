// The editor's tabs Run and Tests.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { pricing } from '../support/decisions.js';
import { openGroup, property, shape } from '../support/drawing.js';
import { showPanel, useEditor } from '../support/editor.js';
import { bpmn, part, service } from '../support/models.js';

const linked = (formId) => `<zeebe:formDefinition formId="${formId}"/>`;
const form = (id, ...components) => JSON.stringify({ id, type: 'default', schemaVersion: 18, components });
const AMOUNT = form('amount', { id: 'a', type: 'number', key: 'amount', label: 'Amount' });
const REVIEW = form(
  'review',
  { id: 'a', type: 'text', text: 'The amount is {{amount}}' },
  { id: 'b', type: 'textfield', key: 'remark', label: 'Remark', validate: { required: true } },
  { id: 'c', type: 'filepicker', key: 'offer', label: 'Offer' },
);
const TIMER = '<bpmn:timerEventDefinition><bpmn:timeDuration>PT36H</bpmn:timeDuration></bpmn:timerEventDefinition>';

const ORDER = bpmn(
  'order',
  'Order',
  [
    part('start', 'Ordered', 'startEvent', 160, 120, '', linked('amount')),
    part('large', 'Large?', 'exclusiveGateway', 270, 120),
    part('review', 'Review order', 'userTask', 400, 240, '', `<zeebe:userTask/>${linked('review')}`),
    service('charge', 'Charge card', 560, 120),
    {
      ...part('declined', 'Declined', 'boundaryEvent', 600, 160, '<bpmn:errorEventDefinition errorRef="e"/>'),
      host: 'charge',
    },
    part('pause', 'Cool off', 'intermediateCatchEvent', 720, 120, TIMER),
    part('end', 'Done', 'endEvent', 840, 120),
    part('lost', 'Lost', 'endEvent', 840, 240),
  ],
  [
    { from: 'start', to: 'large' },
    { from: 'large', to: 'charge', condition: '=amount <= 100' },
    { from: 'large', to: 'review', condition: '=amount > 100' },
    { from: 'review', to: 'charge' },
    { from: 'charge', to: 'pause' },
    { from: 'pause', to: 'end' },
    { from: 'declined', to: 'lost' },
  ],
  '<bpmn:error id="e" errorCode="DECLINED"/>',
);

const SCENARIOS = `process: order
workers: {charge: complete}
scenarios:
  - {name: A small order is charged, variables: {amount: 5}, expect: {waitsAt: pause}}
  - {name: A medium order is charged, variables: {amount: 500}, expect: {waitsAt: pause}}
`;

const click = (within, name) => within.getByRole('button', { name, exact: true }).click();
const step = (panel, element, name) => click(panel.getByRole('group', { name: element, exact: true }), name);
const settled = (panel) => panel.locator('[aria-busy=false]').waitFor();
const reaches = (panel, state) => panel.getByRole('status').getByText(state).waitFor();

async function expectMarked(page, look, ids) {
  const marked = () =>
    page.locator(`.djs-element.run-${look}`).evaluateAll((all) => all.map((one) => one.dataset.elementId).sort());
  await until(async () => String(await marked()) === String(ids.toSorted())).catch(() => {});
  assert.deepEqual(await marked(), ids.toSorted());
}

async function start(page, variables) {
  await shape(page, 'start').waitFor();
  const panel = await showPanel(page, 'Run');
  await panel.getByLabel('Start variables').fill(variables);
  await click(panel, 'Start');
  await settled(panel);
  return panel;
}

async function renameElement(page, id, newId) {
  await shape(page, id).click({ position: { x: 20, y: 20 } });
  await openGroup(page, 'General');
  await property(page, 'id').locator('input').fill(newId);
  await page.keyboard.press('Tab');
}

describe('in skep dev', () => {
  const skep = useEditor({
    folder: { 'order.bpmn': ORDER, 'amount.form': AMOUNT, 'forms/review.form': REVIEW, 'order.test.yaml': SCENARIOS },
  });

  test('should show the results and the coverage of the scenarios for the draft', async () => {
    const page = await skep.edit('order.bpmn');
    await shape(page, 'start').waitFor();
    const panel = await showPanel(page, 'Tests');

    await reaches(panel, '1 passed, 1 failed');

    await panel.getByText('order: 5 of 8 elements, 4 of 7 sequence flows').waitFor();
    await panel.getByText("order.test.yaml:5: Expected the instance to wait at 'Cool off'").waitFor();
    await expectMarked(page, 'missed', ['declined', 'declined-lost', 'end', 'lost', 'pause-end', 'review-charge']);
    await expectAccessible(page);
    await screenshots(page, 'editor-tests');
    await click(panel, 'A medium order is charged');
    await expectMarked(page, 'passed', ['start', 'start-large', 'large', 'large-review', 'review']);
    await expectMarked(page, 'missed', []);

    await skep.write('order.test.yaml', SCENARIOS.replace('500', '50'));
    await click(panel, 'Run again');
    await reaches(panel, '2 passed, 0 failed');
    await renameElement(page, 'pause', 'rest');
    await reaches(panel, '0 passed, 2 failed');
    assert.equal(await skep.read('order.bpmn'), ORDER);
    await click(page, 'Hide panel');
    await expectMarked(page, 'passed', []);
  });

  test('should step through forms, jobs and timers, and save a test that passes', async () => {
    const page = await skep.edit('order.bpmn');
    const uploads = [];
    page.on(
      'request',
      (request) => request.url().includes('/documents') && request.method() === 'POST' && uploads.push(request.url()),
    );
    const dialog = page.getByRole('dialog');
    await shape(page, 'start').waitFor();
    const panel = await showPanel(page, 'Run');
    await panel.getByLabel('Start variables').fill('{"id": 9007199254740993}');
    await screenshots(page, 'editor-run-start');

    await click(panel, 'Open start form');
    await dialog.getByLabel('Amount').fill('250');
    await click(dialog, 'Start');
    await expectMarked(page, 'active', ['review']);
    await step(panel, 'Review order', 'Open form');
    await dialog.getByText('The amount is 250').waitFor();
    await dialog.getByLabel('Remark').fill('No: "fine"');
    await dialog
      .locator('input[type=file]')
      .setInputFiles({ name: 'offer.txt', mimeType: 'text/plain', buffer: Buffer.from('x') });
    await screenshots(page, 'editor-run-form');
    await click(dialog, 'Complete');
    await expectMarked(page, 'active', ['charge']);
    await expectMarked(page, 'passed', ['start', 'start-large', 'large', 'large-review', 'review', 'review-charge']);
    await expectAccessible(page);
    await screenshots(page, 'editor-run');
    await step(panel, 'Charge card', 'With variables');
    await dialog.getByRole('textbox').fill('{"paid": true}');
    await click(dialog, 'Complete');
    await panel.getByText('Timer, due in 1 d 12 h').waitFor();
    await step(panel, 'Cool off', 'Fire');
    await reaches(panel, 'Completed');
    await click(panel, 'Save as test');
    await dialog.getByLabel('Name').fill('A large order');
    assert.equal(await dialog.locator('.problem').count(), 0);
    await click(dialog, 'Create file');

    await page.getByText('Created a-large-order.test.yaml.').waitFor();
    const saved = await skep.read('a-large-order.test.yaml');
    assert.match(saved, /variables: \{id: 9007199254740993, amount: 250\}/);
    assert.match(saved, /path: \[start, large, review, charge, pause, end\]/);
    await until(() => skep.broker.log.join('').includes('ok    A large order'));
    assert.deepEqual(uploads, []);
    assert.deepEqual((await skep.broker.api('POST', 'process-instances/search', {})).items, []);

    await renameElement(page, 'end', 'finish');
    await expectMarked(page, 'active', []);
    await shape(page, 'finish').and(page.locator('.run-passed')).waitFor();
    await click(panel, 'Save as test');
    await dialog.getByText('Save order.bpmn too.').waitFor();
    await dialog.getByLabel('Name').fill('A large order');
    await click(dialog, 'Create file');
    await dialog.getByText('already has').waitFor();
    assert.equal(await skep.read('a-large-order.test.yaml'), saved);
  });
});

describe('on a cluster', () => {
  const skep = useEditor({ prepare: (broker) => deploy(broker, { 'review.form': REVIEW }) });

  test('should repair incidents, go back, and say where the steps stop fitting', async () => {
    const page = await skep.edit('order.bpmn', ORDER);
    const dialog = page.getByRole('dialog');
    const panel = await start(page, '');
    await reaches(panel, 'Incident');
    await expectMarked(page, 'incident', ['large']);
    await step(panel, 'Large?', 'Fix variables');
    await dialog.getByRole('textbox').fill('{"amount": 5}');
    await click(dialog, 'Set variables');
    await settled(panel);
    await step(panel, 'Large?', 'Retry');
    await step(panel, 'Charge card', 'Throw DECLINED');
    await reaches(panel, 'Completed');
    await click(panel, 'Back');
    await step(panel, 'Charge card', 'Complete');
    await step(panel, 'Cool off', 'Fire');
    await reaches(panel, 'Completed');

    await renameElement(page, 'pause', 'rest');

    assert.match(await panel.getByRole('alert').innerText(), /^Step 4 does not fit\. Expected a timer for 'pause'/);
    await expectMarked(page, 'active', ['rest']);
    await expectAccessible(page);
    await screenshots(page, 'editor-run-misfit');
    await step(panel, 'Cool off', 'Fire');
    await reaches(panel, 'Completed');
    assert.equal(await panel.locator('.run-steps li').count(), 4);
  });

  test('should show a deployed form, and download the test', async () => {
    const page = await skep.edit('order.bpmn', ORDER);
    const dialog = page.getByRole('dialog');
    const panel = await start(page, '{"amount": 500}');
    await click(panel, 'Restart');
    assert.match(await panel.getByLabel('Start variables').inputValue(), /"amount": 500/);
    await click(panel, 'Start');
    await settled(panel);
    await click(panel, 'Set variables');
    await dialog.getByRole('textbox').fill('{"amount": 600}');
    await click(dialog, 'Set variables');
    await panel.getByRole('definition').getByText('600').waitFor();
    await step(panel, 'Review order', 'Open form');
    await dialog.getByText('The amount is 600').waitFor();
    await click(dialog, 'Cancel');

    await click(panel, 'Save as test');
    await dialog.getByLabel('Name').fill('Größer: 600');
    await dialog.getByText('Put it next to order.bpmn, review.form.').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), click(dialog, 'Download')]);

    assert.equal(download.suggestedFilename(), 'gro-er-600.test.yaml');
    assert.match(await readFile(await download.path(), 'utf8'), /\nname: "Größer: 600"\n/);
    await (await showPanel(page, 'Tests')).getByText('run skep dev in the folder of your models').waitFor();
    await expectMarked(page, 'active', []);
  });

  test('should keep the text of a required field if another field changes right after typing', async () => {
    const page = await skep.edit('order.bpmn', ORDER);
    await step(await start(page, '{"amount": 500}'), 'Review order', 'Open form');

    // In one script, so that no time passes between the two changes.
    const remark = await page.getByLabel('Remark').evaluate(async (input) => {
      const picker = input.form.querySelector('input[type=file]');
      const picked = new DataTransfer();
      picked.items.add(new File(['x'], 'offer.txt'));
      input.focus();
      input.value = 'Fine';
      input.dispatchEvent(new Event('input', { bubbles: true }));
      picker.files = picked.files;
      for (const type of ['input', 'change']) picker.dispatchEvent(new Event(type, { bubbles: true }));
      while (!input.form.textContent.includes('offer.txt')) await new Promise(requestAnimationFrame);
      input.blur();
      await new Promise(requestAnimationFrame);
      return { value: input.value, isInvalid: input.closest('.fjs-has-errors') !== null };
    });

    assert.deepEqual(remark, { value: 'Fine', isInvalid: false });
  });

  test('should evaluate a decision', async () => {
    const page = await skep.edit('pricing.dmn', pricing());
    const panel = await showPanel(page, 'Run');
    await click(panel, 'Evaluate');
    await panel.getByRole('alert').getByText('No amount').waitFor();

    await panel.getByLabel('Variables').fill('{"amount": 200, "customer": {"kind": "member"}}');
    await click(panel, 'Evaluate');

    await panel.getByText('rule 2').waitFor();
    assert.match(await panel.locator('dl').innerText(), /^Discount\s+20 rule 2\s+Price\s+180\s*$/);
    await screenshots(page, 'editor-run-decision');
  });

  test('should refuse a step with a property that it does not use', async () => {
    const files = [{ name: 'order.bpmn', content: Buffer.from(ORDER).toString('base64') }];
    const run = (one) =>
      skep.broker.api('POST', 'drafts/run', {
        files,
        processDefinitionId: 'order',
        time: '2026-01-05T09:00:00Z',
        steps: [one],
      });

    await assert.rejects(run({ action: 'COMPLETE', target: 'charge', errorCode: 'X' }), /steps\[0\]\.errorCode/);
    await assert.rejects(run({ action: 'THROW', target: 'charge' }), /steps\[0\]\.errorCode/);
    await assert.rejects(run({ action: 'SKIP', target: 'charge' }), /steps\[0\]\.action/);
  });
});
