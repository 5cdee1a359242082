// Run across files, with real data, and what it says about faults.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { shape } from '../support/drawing.js';
import { opened, showPanel, useEditor } from '../support/editor.js';
import { bpmn, part, service } from '../support/models.js';

const REVIEW = JSON.stringify({
  id: 'review',
  type: 'default',
  schemaVersion: 18,
  components: [
    { id: 'a', type: 'text', text: 'The amount is {{amount}}' },
    { id: 'b', type: 'checkbox', key: 'approved', label: 'Approved' },
  ],
});
const approver = (output) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="approvers" name="Approvers" namespace="https://skep.io/test">
<decision id="approver" name="Approver"><decisionTable id="table"><input id="i" label="Tier"><inputExpression id="e" typeRef="string"><text>customer.tier</text></inputExpression></input>
<output id="o" name="role"/><rule id="r"><inputEntry id="ri"><text>-</text></inputEntry><outputEntry id="ro"><text>${output}</text></outputEntry></rule>
</decisionTable></decision></definitions>`;
const DECIDE = '<zeebe:calledDecision decisionId="approver" resultVariable="role"/>';
const TASK = `<zeebe:userTask/><zeebe:formDefinition formId="review"/>
  <zeebe:properties><zeebe:property name="skep.summary" value='=string(amount) + " EUR"'/></zeebe:properties>`;
const ORDER = bpmn(
  'order',
  'Order',
  [
    part('start', 'Ordered', 'startEvent', 160, 120),
    part('decide', 'Find approver', 'businessRuleTask', 290, 120, '', DECIDE),
    part('review', 'Review order', 'userTask', 450, 120, '', TASK),
    part('fine', 'Fine?', 'exclusiveGateway', 580, 120),
    service('charge', 'Charge card', 720, 120),
    part('end', 'Paid', 'endEvent', 850, 120),
  ],
  [
    { from: 'start', to: 'decide' },
    { from: 'decide', to: 'review' },
    { from: 'review', to: 'fine' },
    { from: 'fine', to: 'charge', condition: '=approved and role != "" and amount > 0 and now().year > 2000' },
    { from: 'charge', to: 'end' },
  ],
);
const FILES = { 'order.bpmn': ORDER, 'approver.dmn': approver('"director"'), 'review.form': REVIEW };

const click = (within, name) => within.getByRole('button', { name, exact: true }).click();
const step = (panel, element, name) => click(panel.getByRole('group', { name: element, exact: true }), name);
const valuesIn = async (box) => JSON.parse((await box.inputValue()) || '{}');

/** Without loading the page again. */
async function switchTo(page, name) {
  await page.evaluate((file) => (location.hash = `#/editor?file=${file}`), name);
  await opened(page, name);
}

describe('in skep dev', () => {
  const skep = useEditor({ folder: { ...FILES, 'approver.dmn': approver('director') } });

  test('should keep the run while a decision and a form are changed, and show the failed test', async () => {
    const page = await skep.edit('order.bpmn');
    const dialog = page.getByRole('dialog');
    const run = await showPanel(page, 'Run');
    const box = run.getByLabel('Start variables');
    assert.deepEqual(await valuesIn(box), { amount: 0, customer: { tier: '' } });
    await box.fill('{"amount": 250, "customer": {"tier": "gold"}}');
    await click(run, 'Start');
    await run.getByRole('list', { name: 'Warnings' }).getByText('write "director" with quotes').waitFor();
    await step(run, 'Review order', 'Open form');
    await click(dialog, 'Complete');
    await run.getByText(/approved is false.*so no condition of 'Fine\?' is true/).waitFor();
    await expectAccessible(page);
    await screenshots(page, 'editor-run-explained');
    await click(run, 'Back');
    await step(run, 'Review order', 'Open form');
    await dialog.getByLabel('Approved').check();
    await click(dialog, 'Complete');
    await step(run, 'Charge card', 'Complete');
    await run.getByRole('status').getByText('Completed').waitFor();

    await switchTo(page, 'approver.dmn');
    await click(run, 'Evaluate');
    await run.getByText('write "director" with quotes').waitFor();
    await screenshots(page, 'editor-run-null');
    await skep.write('approver.dmn', approver('"director"'));
    await run.getByText('rule 1').locator('..').getByText('"director"').waitFor();
    await switchTo(page, 'order.bpmn');

    await run.getByRole('definition').getByText('"director"').waitFor();
    assert.equal(await run.locator('.run-steps li').count(), 2);
    assert.equal(await run.getByRole('list', { name: 'Warnings' }).count(), 0);
    await click(run, 'Save as test');
    await click(dialog, 'Create file');
    await page.getByText('Created order-ends-at-paid.test.yaml.').waitFor();
    assert.match(await skep.read('order-ends-at-paid.test.yaml'), /formFields: \[approved\]/);

    await switchTo(page, 'review.form');
    await page.getByText('Preview', { exact: true }).click();
    await page.getByText('The amount is 250').waitFor();
    const sample = await showPanel(page, 'Variables');
    await sample.getByLabel('Variables of the preview').fill('{"amount": 3}');
    await page.getByText('The amount is 3').waitFor();
    await click(sample, 'Copy from the run of order.bpmn');
    await page.getByText('The amount is 250').waitFor();
    await expectAccessible(page);
    await screenshots(page, 'editor-form-sample');

    await skep.write('review.form', REVIEW.replace('"approved"', '"accepted"'));
    const failure = page.locator('.editor-bar').getByRole('button', { name: 'Tests: 1 failed' });
    await failure.waitFor();
    await switchTo(page, 'order.bpmn');
    await failure.waitFor();
    await showPanel(page, 'Run');
    await run.getByText(/Step 1 does not fit.*field 'approved', but it has 'accepted'/).waitFor();
  });
});

describe('with real instances', () => {
  const given = { amount: 40, customer: { tier: 'gold' }, email: 'ada@example.com', remark: 'x'.repeat(20_000) };
  let key;
  const skep = useEditor({
    users: { clerk: 'operate' },
    settings: ['--skep.personalData.variables=email'],
    async prepare(broker) {
      await deploy(broker, FILES);
      const { api } = broker;
      await api('POST', 'decision-definitions/evaluation', {
        decisionDefinitionId: 'approver',
        variables: { customer: { tier: 'basic' } },
      });
      key = (await api('POST', 'process-instances', { processDefinitionId: 'order', variables: given }))
        .processInstanceKey;
      const variables = { amount: 41, customer: { tier: 'none' }, remark: `${given.remark}y` };
      await api('PUT', `element-instances/${key}/variables`, { variables });
      await until(async () => (await api('POST', 'variable-values/search', {})).items.length === 3);
      await until(async () => (await api('POST', 'decision-instances/search', {})).items.length === 2);
    },
  });

  test('should start with the first values of an instance, and leave out the masked ones', async () => {
    const page = await skep.edit('order.bpmn', ORDER, { user: 'clerk' });
    const run = await showPanel(page, 'Run');
    await run.getByLabel('Key of an instance').fill('12');
    await click(run, 'Copy');
    await run.getByText('No instance that you may read has the key 12.').waitFor();

    await run.getByLabel('Copy from an instance').selectOption(key);

    await run.getByText(`From instance ${key}, at its start.`).waitFor();
    const { amount, customer, remark } = given;
    assert.deepEqual(await valuesIn(run.getByLabel('Start variables')), { amount, customer, remark });
    await expectAccessible(page);
    await screenshots(page, 'editor-run-real');
    await click(run, 'Start');
    await run.getByRole('group', { name: 'Review order' }).waitFor();
    await run.getByText('Left out: email (masked for you).').waitFor();

    const values = await showPanel(page, 'Values');
    await shape(page, 'review').click({ position: { x: 20, y: 20 } });
    await values.getByRole('group', { name: 'Summary' }).getByText('"40 EUR"').waitFor();
  });

  test('should evaluate a decision with the values of an instance or of a direct call', async () => {
    const page = await skep.edit('approver.dmn', approver('upper case(customer.tier)'), { user: 'clerk' });
    const run = await showPanel(page, 'Run');

    await run.getByLabel('Key of an instance').fill(key);
    await page.keyboard.press('Enter');
    await run.getByText('"GOLD"').waitFor();
    assert.deepEqual(await valuesIn(run.getByLabel('Variables')), { customer: { tier: 'gold' } });

    const direct = await run.getByRole('option', { name: /^Direct call/ }).getAttribute('value');
    await run.getByLabel('Copy from an instance').selectOption(direct);
    await run.getByText('"BASIC"').waitFor();
    await expectAccessible(page);
  });

  test('should preview a form with the values of an instance', async () => {
    const page = await skep.edit('review.form', REVIEW, { user: 'clerk' });
    await page.getByText('Preview', { exact: true }).click();

    await (await showPanel(page, 'Variables')).getByLabel('Copy from an instance').selectOption(key);

    const preview = page.getByRole('region', { name: 'Preview' });
    await preview.getByText(/The amount is 4[01]/).waitFor();
    await preview.getByText('Left out: email (masked for you).').waitFor();
  });
});
