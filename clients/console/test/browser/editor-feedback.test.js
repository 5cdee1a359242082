// The Problems, Values and Changes tabs of the editor.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, work } from '../support/console.js';
import { choose, property, shape, tool } from '../support/drawing.js';
import { openFile, showPanel, useEditor } from '../support/editor.js';
import { bpmn, part, PAYOUT, service } from '../support/models.js';

const escaped = (text) => text.replaceAll('<', '&lt;').replaceAll('"', '&quot;');
const mappings = (direction, sources) =>
  Object.entries(sources)
    .map(([target, source]) => `<zeebe:${direction} source="${escaped(source)}" target="${target}"/>`)
    .join('');

function order({
  limit = 1000,
  inputs = { amount: '=amount + 1' },
  outputs = { count: '=count + 1', paid: '=receipt.sum' },
  type = 'pay',
} = {}) {
  const settings = `<zeebe:taskDefinition type="${escaped(type)}"/><zeebe:ioMapping>${mappings('input', inputs)}${mappings('output', outputs)}</zeebe:ioMapping>`;
  return bpmn(
    'order',
    'Order',
    [
      part('start', 'Ordered', 'startEvent', 100, 100),
      part('pay', 'Pay', 'serviceTask', 240, 100, '', settings),
      { ...part('large', 'Large?', 'exclusiveGateway', 380, 100), attributes: 'default="large-end"' },
      part(
        'review',
        'Review',
        'userTask',
        520,
        220,
        '',
        '<zeebe:userTask/><zeebe:formDefinition formId="review"/><zeebe:assignmentDefinition assignee="=customer.name"/>',
      ),
      part('end', 'Done', 'endEvent', 680, 100),
    ],
    [
      { from: 'start', to: 'pay' },
      { from: 'pay', to: 'large' },
      { from: 'large', to: 'end' },
      { from: 'large', to: 'review', condition: `=amount > ${limit}` },
      { from: 'review', to: 'end' },
    ],
  );
}

const REVIEW = JSON.stringify({
  id: 'review',
  type: 'default',
  components: [{ id: 'verdict', type: 'textfield', key: 'verdictText', label: 'Verdict' }],
});

const stuck = (more = []) =>
  bpmn(
    'stuck',
    'Stuck',
    [
      part('start', 'Ordered', 'startEvent', 100, 100),
      { ...part('split', 'In stock?', 'exclusiveGateway', 220, 100), attributes: 'default="split-reorder"' },
      service('pack', 'Pack', 380, 100),
      service('reorder', 'Reorder', 380, 220),
      part('join', 'Ready', 'parallelGateway', 540, 100),
      part('end', 'Done', 'endEvent', 660, 100),
      ...more,
    ],
    [
      { from: 'start', to: 'split' },
      { from: 'split', to: 'pack', condition: '=inStock' },
      { from: 'split', to: 'reorder' },
      { from: 'pack', to: 'join' },
      { from: 'reorder', to: 'join' },
      { from: 'join', to: 'end' },
    ],
  );

const variablesOf = (amount) => ({
  amount,
  count: 1,
  customer: { name: 'Ada', address: { town: 'Bern' } },
  due: '2030-01-01',
});
const keys = [];

const skep = useEditor({
  async prepare(broker) {
    await deploy(broker, { 'order.bpmn': order({ limit: 5000 }), 'review.form': REVIEW });
    await deploy(broker, { 'order.bpmn': order() });
    for (const amount of [10, 600]) {
      keys.push(
        (
          await broker.api('POST', 'process-instances', {
            processDefinitionId: 'order',
            variables: variablesOf(amount),
          })
        ).processInstanceKey,
      );
      await work(broker, 'pay', 1, (job) =>
        broker.api('POST', `jobs/${job.jobKey}/completion`, { variables: { receipt: { sum: amount } } }),
      );
    }
  },
});

const tab = (page, name) => page.getByRole('tab', { name });
const row = (panel, name) => panel.getByRole('group', { name, exact: true });
const result = (panel, name, text) => row(panel, name).getByText(text).filter({ visible: true }).waitFor();

test('should show a deadlock with its path, and remove it when it is fixed', async () => {
  const page = await skep.edit('stuck.bpmn', stuck([part('loose', 'Loose', 'task', 660, 220)]));
  await page.locator('[data-container-id="join"] .finding-badge.warning').waitFor();
  await page.locator('[data-container-id="loose"] .finding-badge.unfinished').waitFor();

  const panel = await showPanel(page, 'Problems');
  await panel.getByRole('button', { name: /Warning Ready .*can wait forever/ }).click();

  await page.locator('.djs-shape.selected[data-element-id="join"]').waitFor();
  assert.match(
    await panel.getByRole('list', { name: 'Path' }).innerText(),
    /1 start at 'Ordered'\s+2 'In stock\?' takes the flow to 'Pack'\s+3 complete 'Pack'/,
  );
  for (const [at, id] of ['start', 'split-pack', 'pack'].entries())
    await page
      .locator(`[data-container-id="${id}"] .finding-badge.numbered`)
      .getByText(String(at + 1))
      .waitFor();
  await panel.locator('[aria-busy="false"]').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-problems');

  await page.locator('.djs-context-pad [data-action=replace]').click();
  await page.locator('.djs-popup .entry', { hasText: 'Exclusive gateway' }).click();
  await tab(page, 'Problems 1').waitFor();
  assert.equal(await page.locator('.finding-badge:is(.numbered, .warning), .is-on-path').count(), 0);
  await panel.getByRole('button', { name: /To do Loose/ }).click();
  await page.locator('.djs-context-pad [data-action="delete"]').click();
  await panel.getByText('No problems found.').waitFor();
});

test('should never report a failed, incomplete or outdated check as clean', async () => {
  const page = await skep.open('#/editor');
  const held = [];
  await page.route('**/v2/drafts/check', (route) => void held.push(route));
  await openFile(page, 'order.bpmn', order());
  const panel = await showPanel(page, 'Problems');
  const answer = (search) => ({
    json: {
      files: [],
      errors: 0,
      warnings: 0,
      findings: [],
      searches: [{ file: 'order.bpmn', processId: 'order', states: 1, ...search }],
    },
  });
  /** Answers the requests until the text appears. An earlier one may have been canceled. */
  const respond = (response, text) =>
    until(async () => {
      await held.shift()?.fulfill(response);
      return panel.getByText(text).isVisible();
    });

  await respond({ status: 500, json: { detail: 'Broken' } }, 'The check has failed. Broken');
  await tab(page, 'Problems failed').waitFor();
  await panel.getByRole('button', { name: 'Try again' }).click();
  await respond(answer({ complete: false, reason: 'it was late' }), 'may have missed problems, because it was late');
  await tab(page, 'Problems incomplete').waitFor();

  await shape(page, 'end').click();
  await choose(page, 'replace', 'Terminate end event');
  const requestWith = (part) =>
    until(() => held.find((one) => atob(one.request().postDataJSON().files[0].content).includes(part)));
  const outdated = await requestWith('terminateEventDefinition');
  await shape(page, 'pay').click();
  await choose(page, 'replace', 'Receive task');
  const current = await requestWith('receiveTask');
  await current.continue();
  await panel
    .getByRole('button', { name: /(To do|Error) Pay/ })
    .first()
    .waitFor();
  await outdated.fulfill(answer({ complete: true, reason: null })).catch(() => {});
  await panel.getByText('The search for deadlocks starts when the process can be deployed.').waitFor();
});

test('should give the results that the engine gives for the draft', async () => {
  const inputs = {
    amount: '=amount * 2',
    gross: '=amount + 5',
    day: '=date(due)',
    year: '=day.year',
    town: '=customer.adress.town',
  };
  const draft = order({
    inputs,
    type: '="pay-" + string(gross) + "-" + day',
    outputs: { count: '=count + 2', paid: '=receipt.sum * 3' },
  });
  const page = await skep.edit('order.bpmn', draft);
  const panel = await showPanel(page, 'Values');
  await panel.getByText('Select an element').waitFor();

  await shape(page, 'pay').click();

  const mapped = { amount: 1200, gross: 1205, year: 2030 };
  for (const [name, value] of Object.entries(mapped))
    await result(panel, `Input mapping “${name}”`, `Result: ${value}`);
  await result(panel, 'Input mapping “town”', 'customer.adress is missing. Did you mean customer.address?');
  await result(panel, 'Job type', 'Result: "pay-1205-2030-01-01"');
  await result(panel, 'Input mapping “gross”', 'It reads amount as the draft sets it');
  await result(panel, 'Output mapping “paid”', 'Result: 1800');
  await result(panel, 'Output mapping “count”', 'It depends on “count”, which the instance overwrote');
  await panel.getByText('Values when “Pay” started').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-values');
  await deploy(skep.broker, { 'copy.bpmn': draft.replaceAll('"order"', '"copy"') });
  await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'copy', variables: variablesOf(600) });
  let real;
  await work(skep.broker, 'pay-1205-2030-01-01', 1, (job) => (real = job.variables));
  assert.deepEqual({ ...real, ...mapped }, real);

  await tool(page, 'Fit').click();
  await panel.getByLabel('Instance', { exact: true }).selectOption(keys[0]);
  await result(panel, 'Input mapping “gross”', 'Result: 25');
  await shape(page, 'review').click();
  await result(panel, 'Assignee', 'Result: "Ada"');
  await panel.getByText('Values when “Large?” ended, because the instance has not been at “Review”').waitFor();
  await panel.getByLabel('Key of another instance').fill('1');
  await panel.getByText('has no instance with this key').waitFor();
});

test('should use the scope of a sub-process only while the draft defines it as the instance did', async () => {
  const model = (
    rate,
  ) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
    <process id="nested" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="sub"/>
      <subProcess id="sub"><extensionElements><zeebe:ioMapping>${mappings('input', { rate })}</zeebe:ioMapping></extensionElements>
        <startEvent id="t"/><sequenceFlow id="g" sourceRef="t" targetRef="each"/>
        <serviceTask id="each"><extensionElements><zeebe:taskDefinition type="each"/><zeebe:ioMapping>${mappings('input', { fee: '=item * rate' })}</zeebe:ioMapping></extensionElements>
          <multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection="=items" inputElement="item"/></extensionElements></multiInstanceLoopCharacteristics>
        </serviceTask></subProcess></process></definitions>`;
  await deploy(skep.broker, { 'nested.bpmn': model('=2') });
  await skep.broker.api('POST', 'process-instances', {
    processDefinitionId: 'nested',
    variables: { items: [7, 8], rate: 100 },
  });

  for (const [rate, expected] of [
    ['=2', 'Result: 14'],
    ['=3', 'It depends on “rate”, which is local to “sub”'],
  ]) {
    const page = await skep.edit('nested.bpmn', model(rate));
    const panel = await showPanel(page, 'Values');
    await shape(page, 'each').click();
    await result(panel, 'Input mapping “fee”', expected);
    await panel.getByText('Values when “each” started, for the first item').waitFor();
  }
});

test('should list the problems of a decision and the changes of a form', async () => {
  const decision = await skep.edit('payout.dmn', PAYOUT.replace('<text>damage</text>', '<text>damage +</text>'));
  await (
    await showPanel(decision, 'Problems')
  )
    .getByRole('button', { name: /^Error/ })
    .first()
    .click();

  const form = await skep.edit('review.form', REVIEW.replace('"Verdict"', '"Result"'));
  await (await showPanel(form, 'Changes')).getByRole('row', { name: /Label Verdict Result/ }).waitFor();
  await tab(form, 'Problems 0').waitFor();
});

test('should complete names of the instance and of linked forms, and evaluate while typing', async () => {
  const page = await skep.edit('order.bpmn', order());
  const panel = await showPanel(page, 'Values');
  await shape(page, 'large').click();
  await result(panel, 'Condition of “Large? → Review”', 'Result: false');
  const editor = property(page, 'conditionExpression').locator('.cm-content');
  async function type(text) {
    await shape(page, 'start').click();
    await page.locator('.djs-connection[data-element-id="large-review"] .djs-hit').dispatchEvent('click');
    await editor.click();
    await page.keyboard.press('Control+a');
    await page.keyboard.type(text);
  }

  for (const [typed, offered] of [
    ['verd', 'verdictText'],
    ['customer.address.to', 'town'],
  ])
    await until(async () => {
      await type(typed);
      await page.getByRole('option', { name: offered }).waitFor({ timeout: 3000 });
      return true;
    });

  await page.keyboard.type('wn');
  await result(panel, 'Condition', 'The result must be true or false');
  await page.keyboard.type(' != null');
  await result(panel, 'Condition', 'Result: true');
});

test('should compare the draft with a deployed version, and replay instances against it', async () => {
  const page = await skep.edit('order.bpmn', order({ limit: 500 }));
  const panel = await showPanel(page, 'Changes');

  await panel.getByText('Version 2 and the draft. 1 difference: 1 changed.').waitFor();
  assert.match(
    await panel.getByRole('row').last().innerText(),
    /Large\? → Review[^]*Condition\s+=amount > 1000\s+=amount > 500/,
  );
  await panel.getByRole('button', { name: 'Large? → Review' }).click();
  await page.locator('.djs-element.is-changed.selected[data-element-id="large-review"]').waitFor({ state: 'attached' });
  await panel.getByLabel('Compare with').selectOption({ index: 2 });
  await panel.getByText('=amount > 5000').waitFor();

  await panel.getByRole('button', { name: 'Replay recent instances' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('2 instances of order.').waitFor();
  await dialog.getByRole('row', { name: /Different path.*goes to 'Review' instead of 'Done'/ }).waitFor();
  await dialog.locator('.is-running[data-element-id="review"]').waitFor();
  await screenshots(page, 'editor-replay');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.route('**/v2/process-instances/replay', () => {});
  await panel.getByRole('button', { name: 'Replay recent instances' }).click();
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await dialog.getByText('The replay was stopped').waitFor();
  await dialog.getByRole('button', { name: 'Close' }).click();

  await tool(page, 'Fit').click();
  await shape(page, 'review').click();
  await page.locator('.djs-context-pad [data-action="delete"]').click();
  await shape(page, 'pay').click();
  await choose(page, 'append', 'End event');
  await panel.getByText(/2 added, \d removed/).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-changes');
  await panel.getByRole('button', { name: 'Side by side' }).click();
  await dialog.getByRole('group', { name: 'Before' }).locator('.is-removed[data-element-id="review"]').waitFor();
  await dialog.getByRole('group', { name: 'After' }).locator('.djs-shape.is-added').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-difference');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await showPanel(page, 'Problems');
  await page.locator('.is-added').first().waitFor({ state: 'detached' });
});

test('should show the same difference in the migration dialog, and load it only then', async () => {
  const { processInstanceKey } = await skep.broker.api('POST', 'process-instances', {
    processDefinitionId: 'order',
    variables: variablesOf(1),
  });
  const page = await skep.open(`#/instance/${processInstanceKey}`);
  await page.getByRole('button', { name: 'Migrate' }).click();
  const summary = page.getByText('Changes between the versions');
  await summary.waitFor();
  assert.equal(await page.evaluate(() => document.adoptedStyleSheets.length), 0);

  await summary.click();

  await page.getByRole('row', { name: /Condition =amount > 1000 =amount > 5000/ }).waitFor();
  await page
    .getByRole('group', { name: 'After' })
    .locator('.is-changed[data-element-id="large-review"]')
    .waitFor({ state: 'attached' });
  await expectAccessible(page);
  await screenshots(page, 'migration-difference');
});
