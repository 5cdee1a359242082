// Replaying ended instances against a changed model.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, picture, screenshots, useConsole, work } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const order = (limit) =>
  bpmn(
    'order',
    'Order',
    [
      part('start', 'Ordered', 'startEvent', 100, 100),
      part('large', 'Large?', 'exclusiveGateway', 220, 100),
      service('review', 'Review', 380, 220),
      part('end', 'Done', 'endEvent', 540, 100),
    ],
    [
      { from: 'start', to: 'large' },
      { from: 'large', to: 'end', condition: `=amount <= ${limit}` },
      { from: 'large', to: 'review', condition: `=amount > ${limit}` },
      { from: 'review', to: 'end' },
    ],
  );

const skep = useConsole({
  async prepare(broker) {
    await deploy(broker, { 'order.bpmn': order(1000) });
    for (const amount of [10, 600, 700, 5000])
      await broker.api('POST', 'process-instances', { processDefinitionId: 'order', variables: { amount } });
    await work(broker, 'review', 1, (job) => broker.api('POST', `jobs/${job.jobKey}/completion`, {}));
  },
});

async function replay(page, xml) {
  const file = { name: 'order.bpmn', mimeType: 'text/xml', buffer: Buffer.from(xml) };
  await page.getByLabel('Changed BPMN, DMN and form files').setInputFiles(file);
  await page.waitForFunction(() => document.querySelector('.replay-form input:not([type])').value === 'order');
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
}

test('should group the instances, and show a difference on both diagrams', async () => {
  const page = await skep.open('#/processes');
  await page.getByRole('link', { name: 'Replay a change' }).click();

  await replay(page, order(500));

  await page.getByText('4 instances of order.').waitFor();
  assert.match(await page.getByRole('row', { name: /Needs an input/ }).innerText(), /2\s+Waits at 'Review'/);
  assert.match(
    await page.getByRole('row', { name: /Different path/ }).innerText(),
    /2\s+From 'Large\?', goes to 'Review' instead of 'Done'\.\s+order\/large\/to\/review\/instead-of\/end/,
  );
  const [recorded, replayed] = [0, 1].map((i) => page.locator('.replay-diagrams > div').nth(i));
  await recorded.locator('.is-taken[data-element-id="large-end"]').waitFor({ state: 'attached' });
  await replayed.locator('.is-taken[data-element-id="large-review"]').waitFor({ state: 'attached' });
  await replayed.locator('.is-running[data-element-id="review"]').waitFor();
  assert.equal(await recorded.locator('.is-taken[data-element-id="large-review"]').count(), 0);
  assert.equal(await page.getByRole('list', { name: 'Examples' }).getByRole('link').count(), 2);
  await expectAccessible(page);
  await picture(page, 'replay', 1260);
  await screenshots(page, 'replay');

  await page.getByRole('button', { name: 'Same outcome' }).click();
  await page.getByRole('heading', { name: 'Same outcome' }).waitFor();
  await replayed.locator('.is-running').waitFor({ state: 'detached' });
});

test('should show accepted differences, and the changes that no instance reached', async () => {
  const page = await skep.open('#/replay');
  await page.getByLabel('Accepted IDs').fill('order/large/*, order/gone');
  const unreached =
    '<bpmn:sequenceFlow id="never" sourceRef="large" targetRef="review"><bpmn:conditionExpression>=false</bpmn:conditionExpression></bpmn:sequenceFlow>';

  await replay(page, order(500).replace('</bpmn:process>', `${unreached}</bpmn:process>`));

  await page.getByText('Not tested: no instance reached 1 of 3 changes.').waitFor();
  await page.getByText('The accepted ID order/gone matches no difference.').waitFor();
  await page.getByRole('row', { name: /Different path.*\(accepted\)/ }).waitFor();
  await page.getByRole('row', { name: /Flow added Large\? → Review order\/never Not tested/ }).waitFor();
  await page.getByRole('row', { name: /Flow changed Large\? → Review order\/large-review 3/ }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'replay-untested');
});

test('should take the process ID from the files that were chosen last', async () => {
  const page = await skep.open('#/replay');

  for (const id of ['order', 'invoice']) {
    const buffer = Buffer.from(order(500).replaceAll('"order"', `"${id}"`));
    await page
      .getByLabel('Changed BPMN, DMN and form files')
      .setInputFiles({ name: 'a.bpmn', mimeType: 'text/xml', buffer });
    await page.waitForFunction((id) => document.querySelector('.replay-form input:not([type])').value === id, id);
  }
});

test('should add up pages until the user stops', async () => {
  const page = await skep.open('#/replay');
  let calls = 0;
  await page.route('**/v2/process-instances/replay', async (route) => {
    if (++calls > 2) return;
    const response = await route.fetch({ postData: { ...route.request().postDataJSON(), limit: 1 } });
    await route.fulfill({ response });
  });

  await replay(page, order(1000));
  await page.getByText('2 instances of order so far…').waitFor();
  await page.getByRole('button', { name: 'Stop' }).click();

  await page.getByText('2 instances of order. Older ones were not replayed.').waitFor();
  assert.match(await page.getByRole('row', { name: /Same outcome/ }).innerText(), /Same outcome\s+2/);
});
