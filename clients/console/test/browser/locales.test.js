import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { form, list, withStartForm, withTask } from '../support/forms.js';

const number = (key, more) => ({ type: 'number', key, label: key, ...more });
const date = (key, more) => ({ type: 'datetime', subtype: 'date', key, dateLabel: key, ...more });
const FIELDS = [
  { type: 'text', text: 'Total: {{given}} EUR' },
  number('typed'),
  number('pasted', { decimalDigits: 2 }),
  number('text', { serializeToString: true }),
  number('given', { increment: '0.25' }),
  date('day'),
  date('copied'),
  date('picked'),
  date('call', { subtype: 'datetime', timeLabel: 'at', timeInterval: 15, timeSerializingFormat: 'utc_offset' }),
  list('lines', [number('cost')]),
];

const skep = useConsole({
  users: { ada: 'operate' },
  prepare: (broker) =>
    deploy(broker, {
      'pay.form': form('pay', FIELDS),
      'pay.bpmn': withTask('pay'),
      'ask.form': form('ask', [number('amount'), date('day')]),
      'ask.bpmn': withStartForm('ask'),
    }),
});

/** `numbers` are 1250, 1234567.5 and 1250.75, `day` is 4 March 2027, and `time` is 14:30. */
const LOCALES = {
  'en-US': {
    numbers: ['1,250', '1,234,567.50', '1,250.75'],
    day: '03/04/2027',
    time: '2:30 PM',
    calendar: ['March', 'Sun'],
    wrong: ['1,25', '1.250,75', '25/03/2027', '2:30'],
  },
  'en-GB': {
    numbers: ['1,250', '1,234,567.50', '1,250.75'],
    day: '04/03/2027',
    time: '14:30',
    calendar: ['March', 'Mon'],
    wrong: ['0,250', '£12', '03/25/2027', '14:37'],
  },
  'de-DE': {
    numbers: ['1.250', '1.234.567,50', '1.250,75'],
    day: '04.03.2027',
    time: '14:30',
    calendar: ['März', 'Mo'],
    wrong: ['1.25', '1,250.75', '31.02.2027', '24:30'],
  },
  'fr-FR': {
    numbers: ['1 250', '1\u00a0234\u00a0567,50', '1\u202f250,75'],
    day: '04/03/2027',
    time: '14h30',
    calendar: ['mars', 'lun.'],
    wrong: ['1.250', '12 50', '29/02/2027', '14'],
  },
  'de-CH': {
    numbers: ["1'250", '1’234’567.50', "1'250.75"],
    day: '04.03.2027',
    time: '14.30',
    calendar: ['März', 'Mo'],
    wrong: ['1,250', '1.250.000', '4.3.27', '14:30:15'],
  },
  'en-IN': {
    numbers: ['1,250', '12,34,567.50', '1,250.75'],
    day: '04/03/2027',
    time: '2:30 pm',
    calendar: ['March', 'Sun'],
    wrong: ['12,34', '1e3', '31/04/2027', '14:30 pm'],
  },
};

async function open(address, locale) {
  const page = await skep.open(address, { user: 'ada', locale, timezoneId: 'Europe/Berlin' });
  const field = (name, at = 0) => page.getByLabel(name, { exact: true }).nth(at);
  async function type(control, text) {
    await control.clear();
    await page.keyboard.type(text);
  }
  async function paste(control, text) {
    await control.clear();
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('ControlOrMeta+V');
  }
  const messages = () => page.locator('.fjs-form-field-error').allTextContents();
  return { page, field, type, paste, messages };
}

async function openTask(locale, variables) {
  const { api } = skep.broker;
  const { processInstanceKey } = await api('POST', 'process-instances', { processDefinitionId: 'pay', variables });
  const filter = { processInstanceKey };
  const { userTaskKey } = await until(async () => (await api('POST', 'tasks/search', { filter })).items[0]);
  const opened = await open(`#/tasks?who=all&task=${userTaskKey}`, locale);
  const task = () => api('GET', `tasks/${userTaskKey}`);
  const complete = () => opened.page.locator('.task-work > .actions .primary').click();
  return { ...opened, task, complete, stored: () => until(async () => (await task()).completionVariables) };
}

for (const [locale, { numbers, day, time, calendar, wrong }] of Object.entries(LOCALES)) {
  test(`should store what is typed and pasted in ${locale}, and refuse the rest`, async () => {
    const given = { given: 1250.75, picked: '2027-03-20' };
    const { page, field, type, paste, messages, task, complete, stored } = await openTask(locale, given);

    await type(field('typed'), wrong[0]);
    await paste(field('pasted'), wrong[1]);
    await type(field('day'), wrong[2]);
    await type(field('call'), day);
    await type(field('at'), wrong[3]);
    await complete();
    await page.locator('input[aria-invalid="true"]:focus').waitFor();
    const said = await messages();
    assert.deepEqual(
      said.map((message, at) => message.includes(wrong[at])),
      [true, true, true, true],
      String(said),
    );
    assert.ok(said[2].includes(await field('day').getAttribute('placeholder')), said[2]);
    assert.equal((await task()).state, 'CREATED');

    assert.equal((await field('given').inputValue()).replace('’', "'"), numbers[2]);
    await page.getByText(`Total: 1250${numbers[2].slice(-3)} EUR`).waitFor();
    await field('given').press('ArrowUp');
    await field('picked').click();
    const month = page.locator('.flatpickr-calendar.open');
    const names = ['option:checked', '.flatpickr-weekday'].map((part) => month.locator(part).first().textContent());
    assert.deepEqual(
      (await Promise.all(names)).map((name) => name.trim()),
      calendar,
    );
    await screenshots(page, `form-${locale}`);
    await month.locator('.flatpickr-day:not(.nextMonthDay)').getByText('4', { exact: true }).click();
    assert.equal(await field('picked').inputValue(), day);
    await type(field('typed'), numbers[0]);
    await paste(field('pasted'), ` ${numbers[1]} `);
    await paste(field('text'), numbers[1]);
    await type(field('day'), day);
    await paste(field('copied'), '2027-03-04');
    await type(field('at'), time);
    await type(field('cost'), numbers[2]);
    await complete();

    assert.deepEqual(await stored(), {
      typed: 1250,
      pasted: 1234567.5,
      text: '1234567.50',
      given: 1251,
      day: '2027-03-04',
      copied: '2027-03-04',
      picked: '2027-03-04',
      call: '2027-03-04T14:30+01:00',
      lines: [{ cost: 1250.75 }],
    });
  });
}

test('should keep a refused text in its row and in the draft', async () => {
  const { page, field, type, messages, complete, stored } = await openTask('de-DE', {
    lines: [{ cost: 1 }, { cost: 2 }],
  });
  await type(field('cost', 1), '2.5');
  await page.getByRole('button', { name: 'Remove list item 1' }).click();
  await type(field('call'), '4.3.2027');
  await page.reload();

  await complete();
  await page.locator('input[aria-invalid="true"]:focus').waitFor();
  assert.deepEqual(await messages(), [
    'Geben Sie Datum und Uhrzeit ein.',
    '„2.5“ ist keine Zahl in der Form 12.500,5.',
  ]);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Erhöhen' }).last().click();
  assert.equal(await field('cost').inputValue(), '2.5');
  await type(field('cost'), '2,5');
  await page.getByRole('button', { name: 'Verringern' }).last().click();
  await field('at').click();
  await page.locator('.fjs-dropdownlist').getByText('12:15').click();
  await field('call').press('ArrowDown');
  await page.locator('.flatpickr-day:focus').waitFor();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await complete();

  const { lines, call } = await stored();
  assert.deepEqual([lines, call], [[{ cost: 2 }], '2027-03-05T12:15+01:00']);
});

test('should not start an instance with a text that is still being typed and cannot be read', async () => {
  const { page, field, type } = await open('#/processes', 'de-DE');
  await page.getByRole('row', { name: 'ask' }).getByRole('button', { name: 'Start' }).click();
  const start = () => page.locator('dialog > form').evaluate((dialog) => dialog.requestSubmit());

  await type(field('amount'), '1.250');
  await type(field('day'), '31.02.2027');
  await start();
  await page.getByText('“31.02.2027” is not a valid date. Enter one in the format dd.mm.yyyy.').waitFor();
  await page.locator('input[aria-invalid="true"]:focus').waitFor();
  await type(field('day'), '28.2.2027');
  await until(async () => (await page.locator('dialog [aria-busy="true"]').count()) === 0);
  await start();

  await page.waitForURL(/#\/instance\/\d+/);
  const filter = { processInstanceKey: /\d+$/.exec(page.url())[0] };
  const { items } = await skep.broker.api('POST', 'variables/search', { filter });
  assert.deepEqual(Object.fromEntries(items.map(({ name, value }) => [name, value])), {
    amount: '1250',
    day: '"2027-02-28"',
  });
});

test('should refuse a priority or a due date that would be stored as another', async () => {
  const { page, field, type, task } = await openTask('en-US', {});
  const save = () => page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('button', { name: 'Dates and priority' }).click();

  await type(field('Priority'), '1,5');
  await save();
  await page.getByText('“Priority” cannot be “1,5”. Enter a whole number from 0 to 100.').waitFor();
  await type(field('Priority'), '15');
  await field('Due').fill('0027-03-28T12:00');
  assert.equal(await field('Due').evaluate((input) => input.checkValidity()), false);
  await field('Due').fill('2027-03-28T02:30');
  await save();
  await page.getByText('The time 02:30 does not exist on this day').waitFor();

  const { priority, dueDate } = await task();
  assert.deepEqual([priority, dueDate], [50, null]);
});

test('should not replace a variable that its field cannot hold with null', async () => {
  const { field, type, messages, task, complete, stored } = await openTask('de-DE', { typed: '12abc', day: '4. März' });

  await complete();

  await until(async () => (await messages()).length === 2);
  assert.equal(await field('typed').inputValue(), '12abc');
  assert.equal(await field('day').inputValue(), '4. März');
  assert.equal((await task()).state, 'CREATED');
  await type(field('typed'), '12');
  await type(field('day'), '04.03.2027');
  await complete();
  const { typed, day } = await stored();
  assert.deepEqual([typed, day], [12, '2027-03-04']);
});
