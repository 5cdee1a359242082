// The global search and the filter bar.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const REVIEW = `<zeebe:userTask/><zeebe:taskSchedule dueDate="=due"/>
  <zeebe:properties><zeebe:property name="skep.summary" value="=supplier"/></zeebe:properties>`;
const EXPENSE = bpmn(
  'expense',
  'Expense report',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    part('fork', '', 'parallelGateway', 160, 100),
    service('book', 'Book the costs', 300, 100),
    part('review', 'Review the receipt', 'userTask', 300, 220, '', REVIEW),
  ],
  [
    { from: 'start', to: 'fork' },
    { from: 'fork', to: 'book' },
    { from: 'fork', to: 'review' },
  ],
);
const MANY = bpmn(
  'many',
  'Many items',
  [
    part('start', 'Start', 'startEvent', 60, 100),
    service(
      'each',
      'Handle an item',
      200,
      100,
      `<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements><zeebe:loopCharacteristics inputCollection="=for i in 1..320 return i"/></bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics>`,
    ),
  ],
  [{ from: 'start', to: 'each' }],
);
const [PAST, FUTURE] = ['2020-01-01T10:00:00Z', '2999-01-01T10:00:00Z'];
const CASES = {
  'EXP-2001': { customer: { name: 'Ada MÜLLER' }, iban: 'CH93-secret', supplier: 'Acme Ltd', due: PAST },
  'EXP-2002': { note: '50%_off*' },
  'EXP-2003': { note: '50 cents off' },
  'EXP-2004': {},
  'EXP-2005': {},
  'Doe, Jane': {},
  'OLD-1': { customer: { name: 'Ada Byron' } },
};
const keys = {};

const skep = useConsole({
  settings: ['--skep.personalData.variables=iban'],
  users: { ola: 'operate' },
  async prepare(broker) {
    const { api } = broker;
    await deploy(broker, { 'expense.bpmn': EXPENSE, 'many.bpmn': MANY });
    await api('POST', 'process-instances', { processDefinitionId: 'many' });
    for (const [businessId, own] of Object.entries(CASES)) {
      const variables = { supplier: 'Globex', due: FUTURE, ...own };
      const started = await api('POST', 'process-instances', { processDefinitionId: 'expense', businessId, variables });
      keys[businessId] = started.processInstanceKey;
      if (businessId === 'EXP-2001')
        await work(broker, 'book', 1, ({ jobKey }) =>
          api('POST', `jobs/${jobKey}/failure`, { retries: 0, errorMessage: 'The Ledger is CLOSED' }),
        );
    }
    await api('POST', `process-instances/${keys['OLD-1']}/cancellation`, {});
    const total = async (entity, filter) => (await api('POST', `${entity}/search`, { filter })).page.totalItems;
    await until(async () => (await total('process-instances', { state: 'TERMINATED' })) === 1);
    await until(async () => (await total('tasks', { state: 'CREATED' })) === 6 && (await total('incidents', {})) === 1);
  },
});

const open = (address, options) => skep.open(address, { user: 'ola', ...options });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page) => page.getByRole('dialog').getByRole('combobox');
const options = (page) => page.getByRole('dialog').getByRole('option');
const hashOf = (page) => new URL(page.url()).hash;
const expectRows = (page, count) => until(async () => (await page.locator('tbody tr').count()) === count);

/** The options once all sources have answered. */
async function resultsFor(page, text) {
  await field(page).fill(text);
  await page.getByText(/^(\d+ results?|No results)\./).waitFor();
  return (await options(page).allTextContents()).map((one) => one.replace(/\s+/g, ' '));
}

async function paste(page, input, text) {
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await input.press('Control+v');
}

test('should find values, business IDs, errors and tasks in any case, but no masked value', async () => {
  const page = await open('#/operations');
  await button(page, 'Search').click();

  assert.deepEqual(await resultsFor(page, 'ada'), [
    'customer.name: Ada MÜLLER EXP-2001 · Expense report Variable',
    'customer.name: Ada Byron OLD-1 · Expense report · ended Variable',
  ]);
  assert.deepEqual(await page.locator('dialog mark').allTextContents(), ['Ada', 'Ada']);
  assert.equal((await resultsFor(page, 'müller')).length, 1);
  assert.deepEqual(await resultsFor(page, '0%_off*'), ['note: 50%_off* EXP-2002 · Expense report Variable']);
  assert.deepEqual(await resultsFor(page, 'ch93-secret'), []);
  assert.deepEqual(await resultsFor(page, 'ledger is closed'), ['The Ledger is CLOSED expense Incident']);
  assert.equal((await resultsFor(page, 'acme'))[0], 'Review the receipt EXP-2001 · Acme Ltd · Expense report Task');
  assert.equal((await resultsFor(page, 'exp-2001'))[0], 'EXP-2001 Expense report Instance');
  await field(page).press('Enter');
  await until(() => hashOf(page) === `#/instance/${keys['EXP-2001']}`);

  for (const [text, option, count] of [
    ['the RECEIPT', 'Show all matching tasks (All open)', 6],
    ['exp-', 'this text in the business ID', 5],
    ['globex', 'this text in a variable', 6],
  ]) {
    await button(page, 'Search').click();
    await resultsFor(page, text);
    if (text === 'globex') {
      await expectAccessible(page);
      await screenshots(page, 'find-text');
    }
    await options(page).filter({ hasText: option }).click();
    await page.getByRole('list', { name: 'Active filters' }).getByText(text).waitFor();
    await expectRows(page, count);
  }
});

test('should find notes, words in another order, and names without their accents', async () => {
  await skep.broker.api('POST', `process-instances/${keys['EXP-2003']}/notes`, { text: 'Ticket 4711 is pending' });
  const page = await open('#/operations');
  await button(page, 'Search').click();

  for (const text of ['muller', 'MULLER ada'])
    assert.deepEqual(await resultsFor(page, text), ['customer.name: Ada MÜLLER EXP-2001 · Expense report Variable']);
  assert.deepEqual(await resultsFor(page, 'closed ledger'), ['The Ledger is CLOSED expense Incident']);
  assert.match((await resultsFor(page, 'pending ticket'))[0], /^Ticket 4711 is pending .* Note$/);
  await screenshots(page, 'find-note');
  await field(page).press('Enter');
  await until(() => hashOf(page) === `#/instance/${keys['EXP-2003']}`);
});

test('should still find a text while the server cannot search for words', async () => {
  const page = await open('#/operations');
  await page.route('**/search', (route) =>
    route.request().postData().includes('$containsWords')
      ? route.fulfill({ status: 501, json: { title: 'Not implemented' } })
      : route.fallback(),
  );
  await button(page, 'Search').click();

  assert.deepEqual(await resultsFor(page, 'muller'), []);

  assert.deepEqual(await resultsFor(page, 'müller'), ['customer.name: Ada MÜLLER EXP-2001 · Expense report Variable']);
  assert.equal(await page.getByRole('alert').count(), 0);
});

test('should show what is found while a source is slow, and never take a failure for no results', async () => {
  const page = await open('#/operations');
  let answer;
  const timedOut = new Promise((resolve) => (answer = resolve));
  await page.route('**/v2/process-instances/search', async (route) => {
    const { filter } = route.request().postDataJSON();
    if (!filter.variableValue || !filter.state.$in.includes('COMPLETED')) return route.fallback();
    await timedOut;
    await route.fulfill({ status: 504, json: { title: 'Timeout', detail: 'The search took too long.' } });
  });
  await button(page, 'Search').click();

  await field(page).fill('ada');
  await options(page).getByText('MÜLLER').waitFor();
  await page.getByText('Still searching variables of ended instances…').waitFor();
  answer();
  await page.getByRole('alert').getByText('variables of ended instances. The search took too long.').waitFor();

  await field(page).fill('byron');
  await options(page).waitFor({ state: 'detached' });
  await page.getByRole('alert').getByText('variables of ended instances').waitFor();
  await page.getByText(/^(Still s|S)earching/).waitFor({ state: 'detached' });
  assert.equal(await page.getByText('No results').count(), 0);
});

test('should take a pasted list, and name the entries that it does not find', async () => {
  const page = await open('#/instances?state=completed');
  const filter = { processInstanceKey: keys['EXP-2004'] };
  const [{ userTaskKey }] = (await skep.broker.api('POST', 'tasks/search', { filter })).items;
  const list = `${keys['EXP-2001']}\r\nexp-2002\nDoe, Jane\nEXP 9\n`;

  await button(page, 'Search').click();
  await paste(page, field(page), list + userTaskKey);
  await page.getByText('Not found (1 of 5): “EXP 9”').waitFor();
  assert.deepEqual(await page.locator('.search-kind').allTextContents(), [
    'List',
    'Instance',
    'Instance',
    'Instance',
    'Task',
  ]);
  await screenshots(page, 'find-list');
  await field(page).press('Enter');
  await expectRows(page, 3);
  const pasted = hashOf(page);

  const search = page.getByLabel('Find instances');
  await search.fill('exp-2003, exp-2004');
  await search.press('Enter');
  await expectRows(page, 2);
  await paste(page, search, list);
  await search.press('Enter');
  await page.getByText('Not found (1 of 4): “EXP 9”').waitFor();
  assert.equal(hashOf(page), pasted);
  await expectAccessible(page);
});

test('should show where each instance waits', async () => {
  const page = await open('#/instances?sort=startDate');

  await until(async () => {
    const waits = await page.locator('td.waits').allTextContents();
    const both = 'Book the costs, Review the receipt';
    return (
      String(waits.map((one) => one.split(', ').sort().join(', '))) ===
      String(['Handle an item', ...Array(6).fill(both), ''])
    );
  });
});

test('should keep a period relative, and run a batch operation on what was confirmed', async () => {
  const page = await open(null);
  const now = Date.now();
  await page.clock.setFixedTime(now);
  await page.goto(`${skep.broker.url}#/instances?business=EXP-2005`);
  await page.getByLabel('Period').selectOption('Started: Last hour');
  assert.equal(hashOf(page), '#/instances?business=EXP-2005&period=1h');
  await page.getByLabel('Process', { exact: true }).selectOption('Expense report');
  await page.getByRole('link', { name: 'Remove Business ID' }).click();
  await expectRows(page, 7);
  await page
    .getByRole('checkbox', { name: /^Select \d/ })
    .first()
    .check();
  await page.getByRole('button', { name: /^Select all/ }).click();
  await button(page, 'Suspend').click();
  await page.getByText(`start time is at or after ${new Date(now - 3_600_000).toISOString()}`).waitFor();

  await page.clock.setFixedTime(now + 7_200_000);
  await button(page, 'Suspend 6 instances').click();

  await page.getByText('6 of 6 done').waitFor();
  await page.getByText('No instance matches').waitFor();
  await page.getByLabel('Period').selectOption('Custom range');
  assert.equal(await page.getByLabel('From').inputValue(), '1h');
  await page.getByLabel('From').fill('5h');
  await page.keyboard.press('Enter');
  await expectRows(page, 7);
  assert.equal(hashOf(page), '#/instances?process=expense&from=5h');
  await expectAccessible(page);
  await screenshots(page, 'find-period');
  await button(page, 'Choose the last day').click();
  await page.keyboard.press('Escape');
  await page.locator('input[type="date"]').last().fill('2020-01-01');
  await page.getByRole('alert').getByText('“From” is after “Until”').waitFor();
});

test('should list overdue tasks, in German', async () => {
  const page = await open('#/tasks', { locale: 'de-DE' });
  await expectRows(page, 6);

  await page.getByLabel('Zeitraum').selectOption('Überfällig');

  await expectRows(page, 1);
  assert.equal(hashOf(page), '#/tasks?period=overdue');
  await page.getByLabel('Zeitraum').selectOption('Fällig: Heute');
  await page.getByText('Keine passende Aufgabe').waitFor();
});

test('should report a value in the address that a list cannot use', async () => {
  const page = await open(null);
  for (const [address, text] of [
    ['instances?period=soon', '“soon” is not a period'],
    ['tasks?who=nobody', '“nobody” is not a value for “who”'],
    ['timers?from=2026-02-30', '“2026-02-30” is not a time'],
    ['analysis?view=other', '“other” is not a value for “view”'],
    ['audit?actor=a&actor=b', 'several values for “actor”'],
    ['decisions?failed=no', '“no” is not a value for “failed”'],
    ['messages?state=LOST', '“LOST” is not a value for “state”'],
    ['operations?key=x', '“x” is not a key'],
  ]) {
    await page.goto(`${skep.broker.url}#/${address}`);
    await page.getByRole('region', { name: 'Filters' }).getByRole('alert').getByText(text).waitFor();
    assert.equal(await page.locator('tbody tr').count(), 0, address);
  }
});
