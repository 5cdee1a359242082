import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, PASSWORD, screenshots, until, useConsole } from '../support/console.js';
import {
  form,
  INPUTS,
  KEPT,
  PIXEL,
  RULES,
  SHOWN,
  withEmbeddedStartForm,
  withoutForm,
  withStartForm,
  withTask,
} from '../support/forms.js';

const skep = useConsole({ users: { ada: 'operate' }, settings: ['--skep.gateway.formHosts=allowed.example.com'] });
/** A number with more digits than one of JavaScript has, for `openTask`. */
const long = (digits) => `long:${digits}`;
const headers = { authorization: `Basic ${btoa(`ada:${PASSWORD}`)}` };
const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const DOT = Buffer.from(PIXEL.split(',')[1], 'base64');

/** Ada's page of a task with this form. `sent` gives the variables as JSON texts once it is completed. */
async function openTask(id, components, variables = {}, model = withTask(id)) {
  const { api } = skep.broker;
  await deploy(skep.broker, { [`${id}.form`]: form(id, components), [`${id}.bpmn`]: model });
  const started = await fetch(`${skep.broker.url}v2/process-instances`, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify({ processDefinitionId: id, variables }).replace(/"long:([\d.]+)"/g, '$1'),
  });
  const { processInstanceKey } = await started.json();
  const filter = { processInstanceKey };
  const { userTaskKey } = await until(async () => (await api('POST', 'user-tasks/search', { filter })).items[0]);
  await api('POST', `user-tasks/${userTaskKey}/assignment`, { assignee: 'ada' });
  const page = await skep.open(null, { user: 'ada', timezoneId: 'Asia/Kolkata' });
  await page.route('https://allowed.example.com/dot.png', (route) => route.fulfill({ body: DOT }));
  await page.route('https://allowed.example.com/page', (route) =>
    route.fulfill({ contentType: 'text/html', body: 'Framed' }),
  );
  await page.goto(`${skep.broker.url}#/tasks?who=all&task=${userTaskKey}`);
  const state = async () => (await api('GET', `user-tasks/${userTaskKey}`)).state;
  async function sent() {
    await until(async () => (await state()) === 'COMPLETED');
    const { items } = await api('POST', 'variables/search?truncateValues=false', { filter });
    return Object.fromEntries(items.map(({ name, value }) => [name, value]));
  }
  const complete = () => page.getByRole('button', { name: 'Complete task' }).click();
  const set = (variables) => api('PUT', `element-instances/${processInstanceKey}/variables`, { variables });
  return { page, view: page.locator('.form-view'), state, sent, complete, set };
}

const parsed = (texts) => Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, JSON.parse(text)]));
const hasFocus = (control) => until(() => control.evaluate((element) => element === document.activeElement));

function store(name, type, content) {
  const body = new FormData();
  body.append('file', new Blob([content], { type }), name);
  return skep.broker.api('POST', 'documents', body);
}

async function enter(control, text) {
  await control.fill(text);
  await control.blur();
}

test('should send what is filled into each type of field', async () => {
  const given = { quantity: 2, countries: ['Chile', 'Denmark'], tags: ['two'], customer: { since: 1843 }, fixed: 7 };
  const { page, view, sent } = await openTask('inputs', INPUTS, given);
  const choose = (text) => view.locator('.fjs-dropdownlist').getByText(text).click();

  await view.getByLabel('Price').fill('99');
  await view.getByLabel('Why').waitFor();
  await view.getByRole('button', { name: 'Begin again' }).click();
  await until(async () => (await view.getByLabel('Price').inputValue()) === '');
  await view.getByLabel('Name').fill('Ada <ada@example.com>');
  await view.getByLabel('Price').fill('10.5');
  await view.getByText('Total: 21').waitFor();
  await view.getByLabel('Remark').fill('One\nTwo');
  await enter(view.getByLabel('Day', { exact: true }), '01/03/2031');
  await enter(view.getByLabel('Hour'), '09:30');
  await enter(view.getByLabel('Meeting on'), '02/03/2031');
  await enter(view.getByLabel('Meeting at'), '12:00');
  await view.getByLabel('Urgent').check();
  await view.getByLabel('CARD').check();
  await view.getByLabel('LARGE').check();
  await view.getByLabel('Colour').focus();
  await choose('GREEN');
  await view.getByLabel('Country').pressSequentially('den');
  await view.getByText('Chile').waitFor({ state: 'detached' });
  await choose('Denmark');
  await view.getByLabel('Tags', { exact: true }).focus();
  await choose('THREE');
  await view.getByLabel('Tags', { exact: true }).blur();
  await view.getByLabel('Receipt').setInputFiles([file('a.txt', 'Paid'), file('ü.txt', 'Twice')]);
  await view.getByLabel('City').fill('Bern');
  await view.getByLabel('What').fill('pen');
  await view.getByRole('button', { name: 'Add new' }).click();
  await view.getByLabel('What').nth(1).fill('ink');
  await view.getByText('thousand').waitFor();
  const [name, price] = await Promise.all(['Name', 'Price'].map((label) => view.getByLabel(label).boundingBox()));
  assert.ok(price.x > name.x + name.width, 'side by side');
  await expectAccessible(page);
  await screenshots(page, 'form-inputs');
  await view.getByRole('button', { name: 'Send' }).click();

  const { receipt, ...rest } = parsed(await sent());
  assert.deepEqual(rest, {
    ...given,
    name: 'Ada <ada@example.com>',
    price: 10.5,
    remark: 'One\nTwo',
    total: 21,
    greeting: 'Dear Ada <ada@example.com>',
    day: '2031-03-01',
    hour: '09:30',
    meeting: '2031-03-02T12:00+05:30',
    urgent: true,
    extras: ['card'],
    size: 'large',
    colour: 'green',
    country: 'Denmark',
    tags: ['two', 'three'],
    customer: { since: 1843, city: 'Bern' },
    lines: [{ what: 'pen' }, { what: 'ink' }],
  });
  assert.deepEqual(
    receipt.map(({ metadata }) => metadata.fileName),
    ['a.txt', 'ü.txt'],
  );
  const { documentId, contentHash } = receipt[0];
  const stored = await fetch(`${skep.broker.url}v2/documents/${documentId}?contentHash=${contentHash}`, { headers });
  assert.equal(await stored.text(), 'Paid');
});

test('should show all of a text, values as they are, documents, and what is blocked', async () => {
  const note = 'size < 5 and weight > 2, a*b*c <i>x</i> <boss@example.com> &amp; [a](b)\n# next';
  const invoice = [await store('invoice.txt', 'text/plain', 'Pay 9'), await store('scan.png', 'image/png', DOT)];
  const items = [
    { name: 'pen', number: long('9007199254740993') },
    { name: 'ink', number: 7 },
  ];
  const gone = { documentId: 'gone', metadata: { fileName: 'gone.txt' } };
  const { page, view } = await openTask('shown', SHOWN, {
    id: 7,
    note,
    urgent: true,
    items,
    invoice: [...invoice, gone],
  });

  await view.getByRole('heading', { name: 'Order' }).waitFor();
  await view.getByRole('heading', { name: 'Dear pen' }).waitFor();
  await view.getByText('Amounts < 100 need no approval, amounts > 5000 need two. A List<String> is fine.').waitFor();
  assert.deepEqual(await view.getByRole('listitem').allTextContents(), ['Ask boss@example.com', 'Read the rules']);
  assert.equal(await view.getByRole('link', { name: 'rules' }).getAttribute('href'), 'https://example.com/rules/7');
  for (const text of ['Urgent!', 'pen; ink;', '9007199254740993', 'Pay 9']) await view.getByText(text).waitFor();
  assert.equal(await view.getByText('Customer wrote').textContent(), `Customer wrote: ${note}`);
  const quoted = view.getByText('Quoted:');
  assert.equal(await quoted.textContent(), `Quoted: ${note}`);
  const look = (element) => [getComputedStyle(element).color, getComputedStyle(element).fontWeight];
  assert.deepEqual(await quoted.evaluate(look), ['rgb(0, 90, 0)', '700']);
  assert.equal((await view.getByText('Urgent!').evaluate(look))[1], '400');
  for (const name of ['Logo', 'Seal', 'Photo', 'Map']) {
    await view.getByText(new RegExp(`“${name}” from https://\\w+.example.com .* skep.gateway.formHosts`)).waitFor();
  }
  for (const name of ['Dot', 'Allowed dot', 'scan.png']) {
    await until(() => view.getByRole('img', { name, exact: true }).evaluate((image) => image.naturalWidth === 1));
  }
  await view.frameLocator('[title="Allowed page"]').getByText('Framed').waitFor();
  await view.locator('.document', { hasText: 'gone.txt' }).locator('.problem').waitFor();
  await view.getByTitle('Powered by bpmn.io').waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    view.getByRole('button', { name: 'Download invoice.txt' }).click(),
  ]);
  assert.equal(download.suggestedFilename(), 'invoice.txt');
  assert.equal(await readFile(await download.path(), 'utf8'), 'Pay 9');
  await expectAccessible(page, { exclude: ['.fjs-iframe'] });
  await screenshots(page, 'form-shown');
});

test('should refuse what the form does not allow, and lead to the first such field', async () => {
  const { page, view, state, sent, complete } = await openTask('rules', RULES, { lines: [{ what: 'pen' }, {}] });
  async function expectRefusal(control, message) {
    await complete();
    await hasFocus(control);
    assert.equal(await control.getAttribute('aria-invalid'), 'true');
    await view.getByText(message).first().waitFor();
    assert.equal(await state(), 'CREATED');
  }

  await enter(view.getByLabel('Until'), '01/01/2001');
  await view.getByLabel('Code').fill('abc');
  await view.getByLabel('Amount').fill('7');
  await expectRefusal(view.getByLabel('Until'), '“01/01/2001” is in the past');
  await view.locator('.flatpickr-calendar.open').waitFor({ state: 'detached' });
  await expectAccessible(page);
  await screenshots(page, 'form-refused');
  await enter(view.getByLabel('Until'), '01/01/2999');
  await page.keyboard.press('Escape');
  await expectRefusal(view.getByLabel('Code'), 'Two capitals');
  await view.getByLabel('Code').fill('AB');
  await expectRefusal(view.getByLabel('Amount'), 'the two nearest valid values are 5 and 10');
  await view.getByLabel('Amount').fill('10');
  await expectRefusal(view.locator('.fjs-filepicker-button'), 'Field is required.');
  await view.getByLabel('Receipt').setInputFiles(file('a.txt', 'Paid'));
  await expectRefusal(view.getByLabel('What').nth(1), 'Field is required.');
  await view.getByLabel('What').nth(1).fill('ink');
  await page.route('**/v2/documents', (route) => route.fulfill({ status: 507, json: { detail: 'No room' } }), {
    times: 1,
  });
  await complete();
  await page.getByText('a.txt was not uploaded. No room').waitFor();
  assert.equal(await state(), 'CREATED');
  await complete();

  const { until: day, receipt } = parsed(await sent());
  assert.deepEqual([day, receipt[0].metadata.size], ['2999-01-01', 4]);
});

test('should take a click on a button that moves while it is pressed, but none that is drawn away', async () => {
  const { page, view, sent } = await openTask('moving', RULES.slice(1, 2));
  const button = page.getByRole('button', { name: 'Complete task' });
  await button.evaluate((element) => element.addEventListener('click', () => (element.dataset.clicked = 'yes')));
  await view.getByLabel('Code').fill('AB');
  await button.hover();
  await page.mouse.down();
  await page.mouse.move(5, 5, { steps: 2 });
  await page.mouse.up();
  assert.equal(await button.getAttribute('data-clicked'), null);

  await button.hover();
  await page.mouse.down();
  await view.evaluate((element) => (element.style.paddingBottom = '60px'));
  await page.mouse.up();

  assert.deepEqual(parsed(await sent()), { code: 'AB' });
});

test('should keep long numbers, earlier files, and what rows do not show', async () => {
  const receipt = [await store('earlier.txt', 'text/plain', 'Paid')];
  const lines = ['3', '5'].map((last) => ({ id: long(`1234567890123456789${last}`), what: `line ${last}` }));
  const given = { account: long('9007199254740993'), share: 0.1 + 0.2, receipt, lines };
  const { page, view, sent, complete } = await openTask('kept', KEPT, { ...given, notes: [{ note: 'old' }] });

  assert.equal(await view.getByLabel('Account').inputValue(), '9007199254740993');
  await view.getByText('earlier.txt').waitFor();
  await view.getByLabel('Typed').fill('18446744073709551615');
  await view.getByRole('button', { name: 'Remove list item 1' }).last().click();
  await view.getByLabel('Note', { exact: true }).waitFor({ state: 'detached' });
  await view.getByRole('button', { name: 'Remove list item 1' }).click();
  // The draft has to know which row is left.
  await page.reload();
  await until(async () => (await view.getByLabel('What').inputValue()) === 'line 5');
  await complete();

  const got = await sent();
  assert.deepEqual(JSON.parse(got.receipt), receipt);
  assert.deepEqual(
    [got.account, got.share, got.typed, got.lines, got.notes],
    [
      '9007199254740993',
      '0.30000000000000004',
      '18446744073709551615',
      '[{"id":12345678901234567895,"what":"line 5"}]',
      '[]',
    ],
  );
});

test('should show dates as the engine writes them, and keep those that nobody changes', async () => {
  const date = (key, subtype) => ({
    type: 'datetime',
    subtype,
    key,
    dateLabel: `Day ${key}`,
    timeLabel: `Time ${key}`,
    timeInterval: 15,
    timeSerializingFormat: 'utc_offset',
  });
  const given = {
    zoned: '2026-03-01T10:00+01:00[Europe/Berlin]',
    exact: '2026-03-02T09:56:11.460Z',
    day: '2026-03-03T10:00:00Z',
    bare: '2026-03-04',
    clock: '23:56:11Z',
    moved: '2026-03-05T10:00:00Z',
    shown: 42,
  };
  const fields = [
    ...['zoned', 'exact', 'bare'].map((key) => date(key, 'datetime')),
    ...['day', 'moved'].map((key) => date(key, 'date')),
    date('clock', 'time'),
    { type: 'textfield', key: 'shown', readonly: true },
  ];
  const { view, sent, complete } = await openTask('dates', fields, given);

  await until(async () => (await view.getByLabel('Day zoned').inputValue()) === '01/03/2026');
  await until(async () => (await view.getByLabel('Day moved').inputValue()) === '05/03/2026');
  await enter(view.getByLabel('Day moved'), '06/03/2026');
  await complete();

  assert.deepEqual(parsed(await sent()), { ...given, moved: '2026-03-06' });
});

test('should ask before completing if a shown value has changed, and keep the values of the completion', async () => {
  const fields = [
    { type: 'text', text: 'Ada asks for {{order.amount}} EUR' },
    ...['kept', 'both', 'late', 'order.note'].map((key) => ({ type: 'textfield', key, label: key })),
    { type: 'expression', key: 'tax', expression: '=order.amount / 10', computeOn: 'change' },
    { type: 'filepicker', key: 'receipt', label: 'Receipt' },
  ];
  const given = { kept: 'old', both: 'old', order: { amount: 250, note: '' }, unused: 1 };
  const next = '<sequenceFlow id="on" sourceRef="task" targetRef="pay"/><userTask id="pay"/></process>';
  const model = withTask('meanwhile').replace('</process>', next);
  const { page, view, state, sent, complete, set } = await openTask('meanwhile', fields, given, model);
  const dialog = page.getByRole('dialog', { name: 'Values have changed' });
  const rows = () =>
    dialog.locator('tbody tr').evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));

  await enter(view.getByLabel('both'), 'mine');
  await enter(view.getByLabel('order.note'), 'fine');
  await view.locator('input[type=file]').setInputFiles(file('bill.txt', 'Bill'));
  await set({ kept: 'new', both: 'new', late: 'new', order: { amount: 25000, note: '' }, unused: 2 });
  await complete();

  await dialog.waitFor();
  assert.deepEqual(await rows(), [
    ['both', '"old"', '"new"Your input replaces this value'],
    ['kept', '"old"', '"new"'],
    ['order.amount', '250', '25000'],
    ['late', 'not set', '"new"'],
  ]);
  await expectAccessible(page);
  await screenshots(page, 'form-changed');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await view.getByText('Ada asks for 25000 EUR').waitFor();
  assert.equal(await state(), 'CREATED');

  await set({ order: { amount: 300, note: '' } });
  await complete();
  await dialog.getByRole('button', { name: 'Complete with these values' }).click();

  const { receipt, ...rest } = parsed(await sent());
  const order = { amount: 300, note: 'fine' };
  assert.deepEqual(rest, { kept: 'new', both: 'mine', late: 'new', order, tax: 30, unused: 2 });
  assert.equal(receipt[0].metadata.fileName, 'bill.txt');

  await set({ order: { amount: 1 }, unused: 3 });
  await page.reload();
  await view.getByText('Ada asks for 300 EUR').waitFor();
  await page.getByText('Variables at completion').click();
  await page.locator('details[open] dl > div', { hasText: 'unused' }).getByText('2', { exact: true }).waitFor();
});

test('should not lose a confirmation of changed values while the page is refreshed', async () => {
  const { page, view, sent, complete, set } = await openTask('slow', [{ type: 'text', text: 'For {{a}}' }], { a: 1 });
  const confirm = page.getByRole('button', { name: 'Complete with these values' });
  await view.getByText('For 1').waitFor();
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route('**/v2/tasks/search', (route) => held.then(() => route.fallback()));
  await set({ a: 2 });
  await complete();

  await confirm.click({ force: true });
  release();
  await confirm.click();

  assert.deepEqual(await sent(), { a: '2' });
});

test('should show the current values beside those of a draft', async () => {
  const fields = [
    { type: 'text', text: 'Ada asks for {{order.amount}} EUR' },
    { type: 'textfield', key: 'order.note', label: 'Note' },
    { type: 'number', key: 'order.tax', label: 'Tax', readonly: true },
  ];
  const { page, view, set } = await openTask('drafted', fields, { order: { amount: 250, tax: 25 } });
  await enter(view.getByLabel('Note'), 'fine');
  await page.getByText('Draft saved in this browser').waitFor();

  await set({ order: { amount: 900, tax: 90 } });
  await page.reload();

  await view.getByText('Ada asks for 900 EUR').waitFor();
  assert.equal(await view.getByLabel('Tax').inputValue(), '90');
  assert.equal(await view.getByLabel('Note').inputValue(), 'fine');
});

test('should say why a form cannot be shown', async () => {
  const { view } = await openTask('unknown', [{ type: 'signature', key: 'signed' }]);

  await view.getByText(/This form cannot be shown: .*signature/).waitFor();
});

/** The dialogue that starts a process. `started` gives the instance and its variables once the page has led to it. */
async function openStart(id, files) {
  await deploy(skep.broker, files);
  const page = await skep.open('#/processes', { user: 'ada' });
  await page.getByRole('row', { name: id }).getByRole('button', { name: 'Start' }).click();
  const dialog = page.getByRole('dialog');
  async function started() {
    await page.waitForURL(/#\/instance\/\d+/);
    const [processInstanceKey] = /\d+$/.exec(page.url());
    const { items } = await skep.broker.api('POST', 'variables/search', { filter: { processInstanceKey } });
    const variables = Object.fromEntries(items.map(({ name, value }) => [name, value]));
    return { ...(await skep.broker.api('GET', `process-instances/${processInstanceKey}`)), variables };
  }
  return { page, dialog, started, start: () => dialog.getByRole('button', { name: 'Start' }).click() };
}

test('should start an instance by its form', async () => {
  const fields = [...INPUTS.slice(0, 2), { type: 'number', key: 'days', label: 'Days', defaultValue: 5 }];
  const files = { 'leave.form': form('leave', fields), 'leave.bpmn': withStartForm('leave') };
  const { page, dialog, start, started } = await openStart('leave', files);

  await dialog.getByLabel('Business ID').fill('L-1');
  await dialog.getByLabel('Tags').fill('trial, region:eu');
  await start();
  await hasFocus(dialog.getByLabel('Name'));
  await expectAccessible(page);
  await screenshots(page, 'form-start');
  await dialog.getByLabel('Name').fill('Ada');
  await start();

  const { businessId, tags, variables } = await started();
  assert.deepEqual([businessId, tags.sort()], ['L-1', ['region:eu', 'trial']]);
  assert.deepEqual(variables, { name: '"Ada"', price: 'null', days: '5' });
});

test('should start by a form in the model, and stay open when Escape closes its calendar', async () => {
  const schema = form('own', [INPUTS[0], { type: 'datetime', subtype: 'date', key: 'day', dateLabel: 'Day' }]);
  const { page, dialog, start, started } = await openStart('old', { 'old.bpmn': withEmbeddedStartForm('old', schema) });

  await dialog.getByLabel('Name').fill('Ada');
  await dialog.getByLabel('Day', { exact: true }).click();
  await dialog.locator('.flatpickr-calendar.open').waitFor();
  await page.keyboard.press('Escape');
  await start();

  assert.deepEqual((await started()).variables, { name: '"Ada"', day: 'null' });
});

test('should start an instance with variables, and refuse broken JSON with its place', async () => {
  const { dialog, start, started } = await openStart('plain', { 'plain.bpmn': withoutForm('plain') });

  await dialog.getByLabel('Variables').fill('{"a": 1,\n}');
  await start();
  await dialog.getByText(/line 2, column 1/i).waitFor();
  await dialog.getByLabel('Variables').fill('{"a": 9007199254740993}');
  await start();

  assert.deepEqual((await started()).variables, { a: '9007199254740993' });
});
