// What the instance page shows at a glance, at a past step, and in its diagram.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole, work } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const svg = (content) =>
  `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 18 18">${content}</svg>`)}`;
const ICON = svg('<script>console.error("ran")</script><circle cx="9" cy="9" r="7"/>');
const withIcon = (one, icon) => ({ ...one, attributes: `zeebe:modelerTemplateIcon="${icon}"` });
const INPUTS = Object.entries({ account: 'customer.iban', sum: 'amount', reference: 'id', unit: 'currency' })
  .map(([target, source]) => `<zeebe:input source="=${source}" target="${target}"/>`)
  .join('');
const PAY = `<zeebe:taskDefinition type="pay"/><zeebe:ioMapping>${INPUTS}</zeebe:ioMapping>`;
const EXPENSE = bpmn(
  'expense',
  'Expense report',
  [
    part('start', 'Submitted', 'startEvent', 60, 100),
    part('Gateway_0z4dryr', '', 'exclusiveGateway', 200, 100),
    withIcon(part('pay', 'Pay out', 'serviceTask', 380, 100, '', PAY), ICON),
    withIcon(service('review', 'Review', 380, 220), 'https://icons.example/review.svg'),
    withIcon(part('end', 'Settled', 'endEvent', 560, 100), ICON),
  ],
  [
    { from: 'start', to: 'Gateway_0z4dryr' },
    { from: 'Gateway_0z4dryr', to: 'pay', condition: '=amount <= limit' },
    { from: 'Gateway_0z4dryr', to: 'review', condition: '=amount > limit' },
    { from: 'pay', to: 'end' },
    { from: 'review', to: 'end' },
  ],
  // Narrower than the word in any font.
).replace(
  /(bpmnElement="start"><dc:Bounds[^>]*>)/,
  '$1<bpmndi:BPMNLabel><dc:Bounds x="40" y="125" width="40" height="14"/></bpmndi:BPMNLabel>',
);

const VARIABLES = {
  approver: 'grace',
  costCenter: 'CC-4711',
  currency: 'EUR',
  customer: {
    name: 'Ada Lovelace',
    iban: 'CH93 0076 2011 6238 5295 7',
    street: '12 St James’s Square',
    city: 'London',
  },
  id: 'EXP-2001',
  limit: 100,
  purpose: 'Conference in Bern',
  receipts: ['train.pdf', 'hotel.pdf'],
  urgent: false,
};
const FAILURE =
  'The bank refused the transfer with status 422: the account was closed on 1 March, and has no successor.';

const skep = useConsole({
  settings: ['--zeebe.broker.cluster.partitionsCount=1'],
  prepare: (broker) => deploy(broker, { 'expense.bpmn': EXPENSE }),
});

const api = (...call) => skep.broker.api(...call);
const start = async (more) =>
  (await api('POST', 'process-instances', { processDefinitionId: 'expense', variables: { ...VARIABLES, ...more } }))
    .processInstanceKey;
const set = (key, variables) => api('PUT', `element-instances/${key}/variables`, { variables });
const button = (within, name) => within.getByRole('button', { name, exact: true });
const drawn = (page) => page.locator('.diagram[aria-busy=false]').waitFor();
const opacity = (row) => row.locator('.variable-actions').evaluate((one) => getComputedStyle(one).opacity);

async function startAndFail() {
  const key = await start({ amount: 60 });
  await work(skep.broker, 'pay', 1, (job) =>
    api('POST', `jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: FAILURE }),
  );
  return key;
}

/** Fails unless the diagram, the whole incident and eight one-line variables are in the window, and nothing is cut off. */
async function expectAllInView(page) {
  await drawn(page);
  await page.locator('[aria-label="Instance variables"] li').nth(7).waitFor();
  const seen = await page.evaluate(() => {
    const isWhole = (element) => {
      const { top, bottom, height } = element.getBoundingClientRect();
      for (let outer = element; outer.tagName !== 'MAIN'; outer = outer.parentElement)
        if (getComputedStyle(outer).overflowY !== 'visible' && outer.scrollHeight > outer.clientHeight + 1)
          return false;
      return height > 0 && top >= 0 && bottom <= innerHeight;
    };
    const diagram = document.querySelector('.diagram');
    const rows = [...document.querySelectorAll('[aria-label="Instance variables"] li')];
    return {
      scrolled: scrollY,
      diagram: isWhole(diagram) && diagram.clientHeight >= 300,
      cause: [...document.querySelectorAll('.reason.incident, .reason.incident > *')].every(isWhole),
      variables: rows.filter((row) => isWhole(row) && row.offsetHeight <= 30).length >= 8,
    };
  });
  assert.deepEqual(seen, { scrolled: 0, diagram: true, cause: true, variables: true });
}

test('should lead the cause at a gateway with its variable, and show it with diagram and variables', async () => {
  const key = await start({ amount: 'sixty' });
  const page = await skep.open(`#/instance/${key}`);
  const incident = page.locator('.incident.reason');

  await incident
    .getByText(
      /^amount is the text "sixty", not a number, so Skep cannot evaluate the condition of the flow to 'Review'\.$/,
    )
    .waitFor();
  await expectAllInView(page);
  await page.locator('.is-faulty').waitFor({ state: 'attached' });
  assert.equal(await page.locator('.is-faulty').getAttribute('data-element-id'), 'Gateway_0z4dryr-review');
  assert.doesNotMatch(await page.locator('.instance-panels > .stack').first().innerText(), /Gateway_|null|Expected/i);
  await expectAccessible(page);
  await screenshots(page, 'instance-gateway');
  await button(page, 'View message').click();
  await page.getByRole('dialog').getByText('Expected result of the expression').waitFor();
  await button(page, 'Close').click();

  // A link from a search selects the element.
  await page.locator('.now').getByRole('link', { name: 'Exclusive gateway' }).click();
  await page.getByRole('region', { name: 'Selected element' }).getByText('amount is the text').waitFor();
  assert.equal(await incident.count(), 1);
  await expectAllInView(page);
  await screenshots(page, 'instance-gateway-selected');
});

test('should show a failed job with its inputs, the diagram and the variables, also in narrow windows', async () => {
  const key = await startAndFail();
  await set(key, { currency: 'CHF' });
  const page = await skep.open(`#/instance/${key}`);

  await button(page, 'Retry with current inputs').waitFor();
  await page.getByText(FAILURE).waitFor();
  assert.equal(await page.getByRole('list', { name: 'Inputs of the next attempt' }).locator('li').count(), 4);
  await expectAllInView(page);
  await expectAccessible(page);
  await screenshots(page, 'instance-job');

  for (const width of [900, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await until(() => page.evaluate((most) => document.documentElement.scrollWidth <= most, width));
    const heights = await page.locator('.variable-list li').evaluateAll((rows) => rows.map((row) => row.offsetHeight));
    assert.ok(Math.max(...heights) <= 30, `${width}: ${heights}`);
  }
});

test('should offer the actions of a variable on hover, on focus and after a tap', async () => {
  const address = `#/instance/${await start({ amount: 500 })}`;
  const page = await skep.open(address);
  const row = (within) => within.locator('.variable-list li', { hasText: 'purpose' });

  assert.equal(await opacity(row(page)), '0');
  await row(page).hover();
  assert.equal(await opacity(row(page)), '1');
  await page.mouse.move(0, 0);
  await button(page, 'Edit limit').focus();
  await page.keyboard.press('Tab');
  assert.equal(await opacity(row(page)), '1');

  const phone = await skep.open(address, { width: 390, hasTouch: true });
  await drawn(phone);
  const { width, height } = await row(phone).boundingBox();
  await row(phone).tap({ position: { x: width - 20, y: height / 2 } });
  await until(async () => (await opacity(row(phone))) === '1');
  assert.equal(await phone.getByRole('dialog').count(), 0);
  await button(phone, 'Edit purpose').tap();
  await phone.getByRole('dialog', { name: 'Edit purpose' }).waitFor();
});

test('should show the moment of a step in every panel, and offer no command', async () => {
  const key = await startAndFail();
  const [{ incidentKey }] = (await api('POST', 'incidents/search', { filter: { processInstanceKey: key } })).items;
  await api('POST', `incidents/${incidentKey}/resolution`, { withCurrentInputs: true });
  await set(key, { approver: 'linus' });
  await api('POST', `process-instances/${key}/cancellation`);
  const page = await skep.open(`#/instance/${key}`);
  const details = page.getByRole('region', { name: 'Selected element' });
  const expectTexts = (selector, ...patterns) =>
    until(async () => {
      const texts = await page.locator(selector).allTextContents();
      return texts.length === patterns.length && patterns.every((pattern, at) => pattern.test(texts[at]));
    });
  await drawn(page);
  await button(page, 'Pay out, 1 canceled').click();
  await details.getByText('Job “pay”').waitFor();

  await button(page, 'Step through').click();
  await details.getByText('This element had not started yet.').waitFor();
  await expectTexts('h1', /Running at step 1$/);
  await expectTexts('.tree-row');

  await page.getByRole('slider', { name: 'Step' }).fill('7');
  await button(page, 'Previous step').click();
  await expectTexts('h1', /Incident at step 7$/);
  await expectTexts('.tree-row', /Submitted.*Completed/, /Exclusive gateway.*Completed/, /Pay out.*Incident/);
  await expectTexts('.now-title a', /Pay out/);
  await details.getByRole('heading', { name: /Pay out Incident/ }).waitFor();
  await details.getByText(FAILURE).waitFor();
  assert.equal(await details.getByText('Job “pay”').count(), 0);
  await page.locator('.variable-list li', { hasText: /approver"grace"/ }).waitFor();
  const commands = /^(Retry|Suspend|Modify|Migrate|Cancel|Delete|Restart|Edit|Add|Set ID|Complete|Save)/;
  assert.equal(await page.getByRole('button', { name: commands }).count(), 0);
  await expectAccessible(page);
  await screenshots(page, 'instance-stepping');
  await button(page, 'View customer').click();
  await page.getByRole('dialog').getByText('Step 1: The instance started').waitFor();
  await button(page, 'Close').click();

  await page.getByRole('link', { name: 'Timeline' }).click();
  await expectTexts('.step-notes li', /^Incident at (?!.*resolved)/);
  await button(page, 'Next step').click();
  await expectTexts('h1', /Running at step 8$/);
  await expectTexts('.step-notes li', /^Incident at .*, resolved/);
  await expectTexts('.now-list .reason', /^Waiting for job pay, which has failed once; last error: The bank refused/);
  await page.locator('.variable-list li.changed', { hasText: /approver"linus"/ }).waitFor();

  await button(page, 'Back to the present').click();
  await expectTexts('h1', /Canceled$/);
  await button(page, 'Delete').waitFor();
});

test('should draw embedded icons only, and keep the words of labels whole', async () => {
  const page = await skep.open(`#/instance/${await start({ amount: 500 })}`);
  await drawn(page);

  const parts = (id) =>
    page.locator(`[data-element-id="${id}"] > .djs-visual > *`).evaluateAll((all) => all.map((one) => one.tagName));
  assert.deepEqual(await parts('pay'), ['rect', 'text', 'image']);
  assert.deepEqual(await parts('end'), ['circle', 'image']);
  assert.ok(!(await parts('review')).includes('image'));
  assert.equal(await page.locator('[data-element-id="pay"] image').getAttribute('href'), ICON);
  assert.deepEqual(await page.locator('[data-element-id="start_label"] tspan').allTextContents(), ['Submitted']);
});

test('should open a tall model with all of it in view', async () => {
  const parts = [
    part('start', 'Start', 'startEvent', 60, 100),
    service('top', 'Top', 220, 100),
    service('low', 'Low', 220, 1100),
  ];
  const flows = [
    { from: 'start', to: 'top' },
    { from: 'top', to: 'low' },
  ];
  await deploy(skep.broker, { 'tall.bpmn': bpmn('tall', 'Tall', parts, flows) });
  const { processInstanceKey } = await api('POST', 'process-instances', { processDefinitionId: 'tall' });

  const page = await skep.open(`#/instance/${processInstanceKey}`);

  await drawn(page);
  await until(async () => {
    const [frame, low] = await Promise.all(
      ['.diagram', '[data-element-id=low]'].map((one) => page.locator(one).boundingBox()),
    );
    return low.y + low.height <= Math.min(frame.y + frame.height, 900);
  });
  await screenshots(page, 'instance-tall');
});
