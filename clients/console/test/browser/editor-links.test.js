// Linking files and pasting between them, on a cluster with tenants.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { pricing } from '../support/decisions.js';
import { choose, draftWith, property, shape, tool } from '../support/drawing.js';
import { draftText, newFile, opened, openFile, useEditor } from '../support/editor.js';
import { form } from '../support/forms.js';
import { bpmn, part } from '../support/models.js';

const TENANT = 'blue';
const NOTE = [{ type: 'number', key: 'amount', label: 'Amount' }];
const ORDER = bpmn(
  'order',
  'Order',
  [
    part('start', '', 'startEvent', 100, 100),
    part('review', 'Review', 'userTask', 240, 100, '', '<zeebe:userTask/><zeebe:formDefinition formId="note"/>'),
    part(
      'rate',
      'Rate order',
      'businessRuleTask',
      400,
      100,
      '',
      '<zeebe:calledDecision decisionId="=which" resultVariable="r"/>',
    ),
    part('bill', 'Bill', 'callActivity', 560, 100, '', '<zeebe:calledElement processId="billing"/>'),
  ],
  [
    { from: 'start', to: 'review' },
    { from: 'review', to: 'rate' },
    { from: 'rate', to: 'bill' },
  ],
);
let orderKey;

const skep = useEditor({
  users: { ada: 'operate' },
  settings: ['--zeebe.broker.cluster.partitionsCount=1', '--zeebe.gateway.multiTenancy.enabled=true'],
  async prepare(broker) {
    await deploy(broker, { 'foreign.form': form('foreign', NOTE) });
    const files = { 'note.form': form('note', NOTE), 'r.form': form('review', NOTE), 'pricing.dmn': pricing() };
    await deploy(broker, files, TENANT);
    const { deployments } = await deploy(broker, { 'order.bpmn': ORDER }, TENANT);
    orderKey = deployments[0].processDefinition.processDefinitionKey;
  },
});

const ADA = { user: 'ada' };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const choice = (page, noun) => page.locator('.linker[aria-busy=false]').getByLabel(`Choose a ${noun}`);
const notice = (page, text) => page.getByText(text).first().waitFor();

async function select(page, id) {
  await tool(page, 'Fit').click();
  if (!(await shape(page, id).and(page.locator('.selected')).count())) await shape(page, id).click();
}

async function back(page, id) {
  await page.goBack();
  await opened(page, 'order.bpmn');
  await select(page, id);
}

async function paste(page, text) {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+v');
}

test("should list, open and create the forms of the file's tenant", async () => {
  const page = await skep.open(`#/editor?process=${orderKey}`, ADA);
  await select(page, 'review');
  assert.equal(await choice(page, 'form').inputValue(), 'note');
  assert.deepEqual(await choice(page, 'form').locator('optgroup option').allTextContents(), ['note', 'review']);
  await expectAccessible(page);
  await screenshots(page, 'editor-links');
  await button(page, 'Open form').click();
  await opened(page, 'note.form');

  await back(page, 'review');
  await button(page, 'Create form').click();
  // `review` would replace the deployed form.
  await opened(page, 'review-2.form');
  await back(page, 'review');
  await draftWith(page, 'formId="review-2"');
  await choice(page, 'form')
    .locator('optgroup[label=Drafts] option', { hasText: 'review-2' })
    .waitFor({ state: 'attached' });

  await select(page, 'start');
  await until(async () => (await property(page, 'id').locator('input').inputValue()) === 'start');
  await choice(page, 'form').selectOption('review-2');
  await until(async () => (await draftText(page)).split('formId="review-2"').length === 3);
  await tool(page, 'Undo').click();
  await until(async () => (await draftText(page)).split('formId="review-2"').length === 2);
});

test('should keep an expression and a result variable, open a table, and create a typed ID', async () => {
  const page = await skep.open(`#/editor?process=${orderKey}`, ADA);
  await select(page, 'rate');
  await choice(page, 'decision').waitFor();
  assert.match(await button(page, 'Open decision').getAttribute('title'), /An expression chooses the decision/);
  await choice(page, 'decision').selectOption('discount');
  await draftWith(page, 'decisionId="discount" resultVariable="r"');
  await button(page, 'Open decision').click();
  await page.locator('.dmn-id').getByRole('button', { name: 'discount' }).click();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'discount');

  await back(page, 'bill');
  await property(page, 'calledElementLink').getByText('No process with the ID billing was found.').waitFor();
  await button(page, 'Create process').click();
  await opened(page, 'billing.bpmn');
  assert.match(await draftText(page), /process id="billing" name="Bill"/);
});

test('should give a new task a job type, and leave it alone when the task is renamed later', async () => {
  const page = await skep.open('#/editor', ADA);
  await newFile(page, 'bpmn', 'Jobs');
  await choose(page, 'append', 'Service task');
  await property(page, 'taskDefinitionType').waitFor();
  const name = property(page, 'name').locator('textarea');
  await name.fill('Ship');
  await draftWith(page, 'type="ship"');
  await name.fill('Ship order');
  await draftWith(page, 'type="ship-order"');

  await select(page, 'StartEvent_1');
  await property(page, 'formLink').waitFor();
  await page.locator('.djs-shape', { hasText: 'Ship order' }).click();
  await property(page, 'taskDefinitionType').waitFor();
  await name.fill('Send parcel');
  assert.match(await draftWith(page, 'Send parcel'), /type="ship-order"/);
});

test('should paste elements with their messages, forms and foreign settings into another file', async () => {
  const message = (name) =>
    `<bpmn:message id="message" name="${name}"><bpmn:extensionElements><zeebe:subscription correlationKey="=${name}Id"/></bpmn:extensionElements></bpmn:message>`;
  const waits = (id, x) => ({ ...part(id, id, 'receiveTask', x, 100), attributes: 'messageRef="message"' });
  const settings =
    '<zeebe:taskDefinition type="charge" retries="7"/><zeebe:ioMapping><zeebe:input source="=a" target="b"/></zeebe:ioMapping><x:note>kept</x:note>';
  const parts = [
    { ...part('charge', 'Charge', 'serviceTask', 100, 100, '', settings), attributes: 'x:cost="3"' },
    waits('first', 220),
    waits('second', 340),
    part('ask', 'Ask', 'userTask', 460, 100, '', '<zeebe:formDefinition formKey="camunda-forms:bpmn:embedded"/>'),
  ];
  const source = bpmn('source', 'Source', parts, [], message('paid'))
    .replace('xmlns:di=', 'xmlns:x="urn:x" xmlns:di=')
    .replace(
      'isExecutable="true">',
      '$&<bpmn:extensionElements><zeebe:userTaskForm id="embedded">{"id":"inside"}</zeebe:userTaskForm></bpmn:extensionElements>',
    );
  const page = await skep.edit('source.bpmn', source, ADA);
  await select(page, 'charge');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+c');
  await page.getByRole('link', { name: 'All files' }).click();
  await openFile(page, 'target.bpmn', bpmn('target', 'Target', [waits('own', 100)], [], message('other')));
  await select(page, 'own');
  const { x, y } = await shape(page, 'own').boundingBox();
  await page.keyboard.press('ControlOrMeta+v');
  await page.mouse.move(x + 300, y + 190, { steps: 3 });
  await page.mouse.click(x + 300, y + 200);

  const text = await draftWith(page, 'Charge');
  const found = await page.evaluate((xml) => {
    const model = new DOMParser().parseFromString(xml, 'text/xml');
    const all = (name) => [...model.getElementsByTagNameNS('*', name)];
    const byId = (name, id) => all(name).find((one) => one.id === id);
    return {
      messages: all('receiveTask').map((one) => byId('message', one.getAttribute('messageRef')).getAttribute('name')),
      keys: all('subscription').map((one) => one.getAttribute('correlationKey')),
      form: byId('userTaskForm', all('formDefinition')[0].getAttribute('formKey').split(':')[2]).textContent,
      foreign: [all('serviceTask')[0].getAttributeNS('urn:x', 'cost'), all('note')[0].namespaceURI],
    };
  }, text);
  assert.deepEqual(found, {
    messages: ['other', 'paid', 'paid'],
    keys: ['=otherId', '=paidId'],
    form: '{"id":"inside"}',
    foreign: ['3', 'urn:x'],
  });
  assert.match(text, /type="charge" retries="7".*source="=a" target="b"/s);
  await tool(page, 'Undo').click();
  await until(async () => !/Charge|paid|inside/.test(await draftText(page)));
});

test('should paste rows of a spreadsheet into a table in one step', async () => {
  const page = await skep.open('#/editor', ADA);
  await newFile(page, 'dmn', 'Fees');
  await page.locator('td.add-rule-add').waitFor();
  const cells = async () =>
    [...(await draftText(page)).matchAll(/<(?:text|description)>([^<]+)</g)].map(([, text]) => text).slice(1);
  await paste(page, 'gold\tfree\r\n"a","b"\t"5"" disk"\r\n');
  await notice(page, 'Pasted 2 rows: 0 into existing rules, 2 as new rules.');
  const first = ['"gold"', '"free"', '"a","b"', '"5\\" disk"'];
  assert.deepEqual(await cells(), first);

  await page.locator('tbody td.output-cell').last().click();
  await paste(page, 'x\ty\tz');
  await notice(page, 'Nothing was pasted. Row 1 has 3 columns, but only 2 fit from here on: result, Annotations.');
  await paste(page, 'low\tSince May\nhigh\t');
  await notice(page, 'Pasted 2 rows: 1 into existing rules, 1 as new rules.');
  await page.locator('tbody td.output-cell').nth(1).getByText('"low"').first().waitFor();
  assert.deepEqual(await cells(), ['"gold"', '"free"', 'Since May', '"a","b"', '"low"', '"high"']);
  await expectAccessible(page);
  await screenshots(page, 'editor-pasted-rows');
  await button(page, 'Undo').click();
  assert.deepEqual(await cells(), first);
});

test('should paste components within and between forms, with keys that are free', async () => {
  const group = { type: 'group', label: 'Address', components: [{ type: 'textfield', key: 'town', label: 'Town' }] };
  const page = await skep.edit('one.form', form('one', [...NOTE, group]), ADA);
  const keys = async () => [...(await draftText(page)).matchAll(/"key": ?"(\w+)"/g)].map(([, key]) => key);
  const field = (type) => page.locator(`.fjs-element[data-field-type=${type}]`).filter({ visible: true });
  await field('group').click({ position: { x: 200, y: 8 } });
  await page.keyboard.press('ControlOrMeta+c');
  await page.keyboard.press('ControlOrMeta+v');
  assert.deepEqual(await keys(), ['amount', 'town', 'town2']);
  await button(page, 'Undo').click();
  assert.deepEqual(await keys(), ['amount', 'town']);
  await field('number').click();
  await page.keyboard.press('ControlOrMeta+v');
  assert.deepEqual(await keys(), ['amount', 'town2', 'town']);

  // Moving a group keeps its keys.
  await field('group')
    .last()
    .click({ position: { x: 200, y: 8 } });
  await page.keyboard.press('ControlOrMeta+x');
  assert.deepEqual(await keys(), ['amount', 'town2']);
  await page.keyboard.press('ControlOrMeta+v');
  assert.deepEqual(await keys(), ['amount', 'town2', 'town']);

  await field('number').click();
  await page.keyboard.press('ControlOrMeta+x');
  assert.deepEqual(await keys(), ['town2', 'town']);
  await newFile(page, 'form', 'Two');
  await field('text').click();
  await page.keyboard.press('ControlOrMeta+v');
  await page.keyboard.press('ControlOrMeta+v');
  assert.deepEqual(await keys(), ['amount', 'amount2']);
  await paste(page, 'some text');
  await notice(page, 'Nothing was pasted. Select a component of a form, and copy it first.');
});
