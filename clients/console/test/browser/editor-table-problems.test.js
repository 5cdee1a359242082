// The Problems tab for decision tables and forms.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expectAccessible, screenshots } from '../support/console.js';
import { showPanel, useEditor } from '../support/editor.js';
import { bpmn, part } from '../support/models.js';

const row = ([input, output], at) =>
  `<rule id="r${at}"><inputEntry id="i${at}"><text>${input}</text></inputEntry><outputEntry id="o${at}"><text>${output}</text></outputEntry></rule>`;

const discount = (...rows) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="discounts" name="Discounts" namespace="test">
  <decision id="limit" name="Limit"><literalExpression id="five"><text>5</text></literalExpression></decision>
  <decision id="discount" name="Discount">
    <decisionTable id="table">
      <input id="in" label="Tier"><inputExpression id="tier" typeRef="string"><text>tier</text></inputExpression></input>
      <output id="out" name="rate" typeRef="number"/>
      ${rows.map(row).join('')}
    </decisionTable>
  </decision>
</definitions>`;

const ORDER = bpmn(
  'order',
  'Order',
  [
    part('start', 'Ordered', 'startEvent', 100, 100),
    part('review', 'Review', 'userTask', 240, 100, '', '<zeebe:userTask/><zeebe:formDefinition formId="review"/>'),
    { ...part('choice', 'Approved?', 'exclusiveGateway', 380, 100), attributes: 'default="choice-rejected"' },
    part('paid', 'Paid', 'endEvent', 520, 100),
    part('rejected', 'Rejected', 'endEvent', 520, 220),
  ],
  [
    { from: 'start', to: 'review' },
    { from: 'review', to: 'choice' },
    { from: 'choice', to: 'paid', condition: '=approved = true' },
    { from: 'choice', to: 'rejected' },
  ],
);

const REVIEW = JSON.stringify({
  id: 'review',
  type: 'default',
  components: [{ id: 'Field_1', type: 'checkbox', key: 'accepted', label: 'Approved' }],
});

const skep = useEditor({ folder: { 'order.bpmn': ORDER, 'review.form': REVIEW } });

test('should report a renamed field in the process and in the form', async () => {
  for (const name of ['order.bpmn', 'review.form']) {
    const page = await skep.edit(name);
    const finding = (await showPanel(page, 'Problems')).getByRole('button', { name: /reads 'approved'.*'accepted'/ });
    assert.doesNotMatch(await finding.innerText(), /Field_1/);
    await finding.click();
    await screenshots(page, `problems-${name.replace('.', '-')}`);
  }
});

test('should name the row and column of a fault, and lead to its cell', async () => {
  const rows = [
    ['"gold"', '0.1'],
    ['"gold"', '0.2'],
    ['silver', '0.05'],
    ['"basic"', '"none"'],
    ['"new"', '0.1 *'],
  ];
  const page = await skep.edit('discount.dmn', discount(...rows));
  const panel = await showPanel(page, 'Problems');

  for (const [name, cell] of [
    [/^Warning Table 'Discount', row 3, column 'Tier': silver is read as a variable/, 'i2'],
    [/^Warning Table 'Discount', row 2: Rows 1 and 2 both match tier = "gold"/, 'i1'],
    [/^Error Table 'Discount', row 5, column 'rate': .*a value is missing after '\*'/, 'o4'],
    [/^Warning Table 'Discount', row 4, column 'rate': "none" is a string/, 'o3'],
  ]) {
    await panel.getByRole('button', { name }).click();
    await page.locator(`td[data-element-id="${cell}"]:focus-within`).waitFor();
  }
  await screenshots(page, 'problems-table');
  await expectAccessible(page);
});
