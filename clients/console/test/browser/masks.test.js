import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { form, INPUTS, list, withoutForm, withTask } from '../support/forms.js';

const SECRETS = {
  name: 'Ada',
  price: 5000,
  remark: 'Secret',
  total: 1,
  greeting: 'Hello',
  reason: 'Because',
  day: '1815-12-10',
  hour: '09:00',
  meeting: '2030-01-01T09:00Z',
  urgent: true,
  extras: ['box'],
  size: 'large',
  colour: 'red',
  country: 'Chile',
  tags: ['two'],
  receipt: [{ documentId: 'kept' }],
  customer: { city: 'London', iban: 'GB1', address: { zip: 'W1' } },
  lines: [{ what: 'Engine', cost: 9 }],
  fixed: 'Fixed',
  email: 'ada@example.com',
};
const MASKS = `--skep.personalData.variables=${Object.keys(SECRETS)},*Iban`;
const NOTE = { type: 'textfield', key: 'note', label: 'Note' };
const EMAIL = {
  type: 'textfield',
  key: 'email',
  label: 'Email',
  validate: { required: true, validationType: 'email' },
};

/** The clerk's page of a task, with this form unless `components` is null. */
async function openTask(skep, id, components, variables = SECRETS) {
  const { api } = skep.broker;
  const files = components ? { [`${id}.form`]: form(id, components) } : {};
  await deploy(skep.broker, { ...files, [`${id}.bpmn`]: components ? withTask(id) : withoutForm(id) });
  const { processInstanceKey } = await api('POST', 'process-instances', { processDefinitionId: id, variables });
  const filter = { processInstanceKey };
  const { userTaskKey } = await until(async () => (await api('POST', 'user-tasks/search', { filter })).items[0]);
  const page = await skep.open(`#/tasks?who=all&task=${userTaskKey}`, { user: 'clerk' });
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  async function stored() {
    const { items } = await api('POST', 'variables/search', { filter });
    return Object.fromEntries(items.map(({ name, value }) => [name, JSON.parse(value)]));
  }
  async function complete(button = 'Complete task') {
    await press(button);
    await until(async () => (await api('GET', `user-tasks/${userTaskKey}`)).state === 'COMPLETED');
    return stored();
  }
  const set = (variables) => api('PUT', `element-instances/${processInstanceKey}/variables`, { variables });
  const field = (name) => page.getByRole('textbox', { name });
  return { page, view: page.locator('.form-view'), press, field, stored, complete, set, processInstanceKey };
}

describe('a user with masks', () => {
  const skep = useConsole({ users: { clerk: 'operate' }, settings: [MASKS] });

  test('should keep the value of each type of field that is not replaced', async () => {
    const defaults = INPUTS.map((one) => (one.type === 'number' ? { ...one, defaultValue: 7 } : one));
    const given = { ...SECRETS, countries: ['Chile'], quantity: 2 };
    const { page, view, press, field, complete } = await openTask(skep, 'all', [...defaults, EMAIL, NOTE], given);

    await field('Note').fill('Seen');
    await press('Replace: Name');
    await press('Replace: lines');
    await press('Replace: Email');
    await field('Email').fill('no address');
    await press('Keep hidden value: Email');
    await expectAccessible(page);
    await screenshots(page, 'form-masked');

    assert.deepEqual(await complete(), { ...given, note: 'Seen' });
    await page.getByText('Variables at completion').waitFor();
    await view.getByRole('group', { name: 'Price, masked' }).getByText('Hidden').waitFor();
    assert.equal(await view.getByRole('button', { name: /^Replace/ }).count(), 0);
  });

  test('should validate and send new values, also from a draft, and keep the other members', async () => {
    const fields = [
      EMAIL,
      { type: 'checkbox', key: 'urgent', label: 'Urgent' },
      { type: 'textfield', key: 'customer.address.street', label: 'Street' },
      { type: 'group', path: 'customer', components: ['city', 'iban'].map((key) => ({ ...NOTE, key, label: key })) },
      list('lines', [{ ...NOTE, key: 'what', label: 'What' }]),
      { type: 'filepicker', key: 'receipt', label: 'Receipt' },
      { ...NOTE, key: 'newIban', label: 'New account' },
      NOTE,
    ];
    const { page, view, press, field, complete, set } = await openTask(skep, 'replaced', fields);

    for (const name of ['Email', 'Urgent', 'Street', 'city', 'lines']) await press(`Replace: ${name}`);
    await view.getByRole('button', { name: 'Add new' }).click();
    const typed = { What: 'Loom', Street: 'Main', city: 'Bern', 'New account': 'CH1', Email: 'wrong' };
    for (const [name, text] of Object.entries(typed)) await field(name).fill(text);
    await press('Complete task');
    await view.getByText('Field must be a valid email').waitFor();
    await page.reload();
    await field('Email').fill('new@example.com');
    await press('Replace: Receipt');
    await view
      .locator('input[type=file]')
      .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('A') });

    await set({ note: 'Changed' });
    await press('Complete task');

    const after = await complete('Complete with these values');
    assert.equal(after.receipt[0].metadata.fileName, 'a.txt');
    assert.deepEqual(after, {
      ...SECRETS,
      email: 'new@example.com',
      urgent: false,
      customer: { city: 'Bern', iban: 'GB1', address: { zip: 'W1', street: 'Main' } },
      lines: [{ what: 'Loom' }],
      newIban: 'CH1',
      note: 'Changed',
      receipt: after.receipt,
    });
  });

  const DEPENDENT = [
    { type: 'number', key: 'price', label: 'Price' },
    { type: 'text', text: 'From {{customer.city}}, {{#if price > 9}}dear{{/if}}, {{count}} times' },
    { type: 'table', label: 'Rows', dataSource: '=lines', columns: [{ key: 'what', label: 'What' }] },
    { type: 'expression', key: 'bonus', expression: '=this.price / 10', computeOn: 'change' },
    { type: 'expression', key: 'double', expression: '=bonus * 2', computeOn: 'presubmit' },
    { type: 'expression', key: 'next', expression: '=count + 1', computeOn: 'change' },
    { type: 'expression', key: 'total', expression: '=count * 100', computeOn: 'change' },
    { type: 'select', key: 'choice', label: 'Choice', valuesKey: 'tags' },
    { type: 'number', key: 'count', label: 'Count', validate: { max: '=price' } },
    { ...NOTE, key: 'why', label: 'Why', validate: { required: true }, conditional: { hide: '=price < 9000' } },
    { ...NOTE, conditional: { hide: '=not(urgent)' } },
    list('items', [{ type: 'expression', key: 'share', expression: '=this.part * parent.price', computeOn: 'change' }]),
  ];
  const KNOWN = { ...SECRETS, bonus: 500, double: 1000, choice: 'two', count: 3, items: [{ part: 2, share: 10_000 }] };

  test('should store nothing that a form derives from a masked value', async () => {
    const { page, view, field, complete } = await openTask(skep, 'derived', DEPENDENT, KNOWN);

    await view.getByText('From [masked], [masked], 3 times').waitFor();
    await view.getByText('Not shown: it depends on a hidden value').waitFor();
    await field('Note').fill('Seen');
    await screenshots(page, 'form-derived');

    assert.deepEqual(await complete(), { ...KNOWN, next: 4, note: 'Seen' });
  });

  test('should calculate with a value that the user has replaced', async () => {
    const { view, press, field, complete } = await openTask(skep, 'computed', DEPENDENT, KNOWN);

    await press('Replace: total');
    await press('Replace: Price');
    await field('Price').fill('80');
    await view.getByText('From [masked], dear, 3 times').waitFor();

    const computed = { bonus: 8, double: 16, next: 4, total: 300, items: [{ part: 2, share: 160 }] };
    assert.deepEqual(await complete(), { ...KNOWN, price: 80, ...computed });
  });

  test('should edit variables without a form, and ask if one has changed', async () => {
    const given = { email: SECRETS.email, price: 5000, amount: 250 };
    const { page, press, field, complete, set } = await openTask(skep, 'plain', null, given);

    assert.equal(await field('email').inputValue(), '');
    await field('price').fill('6000');
    await set({ amount: 300 });
    await press('Complete task');
    await page.getByRole('dialog').getByRole('row', { name: 'amount 250 300' }).waitFor();

    assert.deepEqual(await complete('Complete with these values'), { ...given, price: 6000, amount: 300 });
  });

  test('should replace a variable of an instance, and learn why a search finds nothing', async () => {
    const { page, press, field, stored, processInstanceKey } = await openTask(skep, 'edited', null, { price: 1 });

    await page.goto(`${skep.broker.url}#/instance/${processInstanceKey}`);
    await press('Edit price');
    assert.equal(await field('Value').inputValue(), '');
    await field('Value').fill('2');
    await press('Save');
    await until(async () => (await stored()).price === 2);

    await page.goto(`${skep.broker.url}#/instances?variable=customer.city%3DBern`);
    await page.getByText('The variable “customer” is masked for you').waitFor();
    await screenshots(page, 'search-masked');
    await page.goto(`${skep.broker.url}#/tasks?var=payerIban%3DCH1`);
    await page.getByText('The variable “payerIban” is masked for you').waitFor();
  });
});

describe('a user who may not overwrite masked values', () => {
  const settings = [MASKS, '--skep.personalData.overwrite=reject', '--zeebe.broker.cluster.partitionsCount=1'];
  const skep = useConsole({ users: { clerk: 'work' }, settings });

  test('should complete a form that has them', async () => {
    const fields = [EMAIL, NOTE, { ...NOTE, key: 'newIban', label: 'New account' }];
    const { view, field, complete } = await openTask(skep, 'locked', fields);

    await field('Note').fill('Seen');

    assert.equal(await view.getByText('Hidden', { exact: true }).count(), 2);
    assert.equal(await view.getByRole('button').count(), 0);
    assert.deepEqual(await complete(), { ...SECRETS, note: 'Seen' });
  });
});
