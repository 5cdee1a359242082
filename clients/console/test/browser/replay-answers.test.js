// The replay of ordinary changes in the editor: new tasks, tasks that are already live, rollbacks and forms.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { showPanel, useEditor } from '../support/editor.js';
import { bpmn, part, service } from '../support/models.js';

const LOG = 'Activity_0k3x9ab';
const FORM = (key) =>
  JSON.stringify({ id: 'review', type: 'default', components: [{ id: 'ok', type: 'checkbox', key, label: 'OK' }] });

function order({ id = 'order', limit = 800, logs = false } = {}) {
  return bpmn(
    id,
    'Order',
    [
      part('start', 'Ordered', 'startEvent', 100, 100),
      ...(logs ? [service(LOG, 'Log order', 220, 100)] : []),
      part('large', 'Large?', 'exclusiveGateway', 380, 100),
      part('review', 'Review', 'userTask', 520, 220, '', '<zeebe:userTask/><zeebe:formDefinition formId="review"/>'),
      part('end', 'Done', 'endEvent', 680, 100),
    ],
    [
      ...(logs ? [{ from: LOG, to: 'large' }] : []),
      { from: 'start', to: logs ? LOG : 'large' },
      { from: 'large', to: 'end', condition: `=amount <= ${limit}` },
      { from: 'large', to: 'review', condition: `=amount > ${limit}` },
      { from: 'review', to: 'end' },
    ],
  );
}

const skep = useEditor({
  async prepare(broker) {
    await deploy(broker, { 'review.form': FORM('approved') });
    for (const id of ['order', 'live', 'undone']) {
      await deploy(broker, { [`${id}.bpmn`]: order({ id }) });
      if (id === 'undone') continue;
      for (const amount of [10, 850, 950]) await start(broker, id, amount);
    }
    const open = () => broker.api('POST', 'user-tasks/search', { filter: { state: 'CREATED' } });
    await until(async () => (await open()).items.length === 4);
    for (const { userTaskKey } of (await open()).items)
      await broker.api('POST', `user-tasks/${userTaskKey}/completion`, { variables: { approved: true } });
    await deploy(broker, { 'live.bpmn': order({ id: 'live', logs: true }) });
    for (const id of ['order', 'live']) await hasEnded(broker, id, 3);
  },
});

const start = (broker, processDefinitionId, amount) =>
  broker.api('POST', 'process-instances', { processDefinitionId, variables: { amount } });

const hasEnded = (broker, processDefinitionId, count) =>
  until(async () => {
    const { items } = await broker.api('POST', 'process-instances/search', {
      filter: { processDefinitionId, state: 'COMPLETED' },
    });
    return items.length === count;
  });

async function openReplay(page) {
  await (await showPanel(page, 'Changes')).getByRole('button', { name: 'Replay recent instances' }).click();
  return page.getByRole('dialog', { name: 'Replay', exact: true });
}

async function replayFile(name, content, processId) {
  const page = await skep.open('#/replay');
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(content) };
  await page.getByLabel('Changed BPMN, DMN and form files').setInputFiles(file);
  await page.getByLabel('Process ID').fill(processId);
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await page.getByText(new RegExp(`instances? of ${processId}\\.`)).waitFor();
  return page;
}

const row = (scope, name) => scope.getByRole('row', { name });

test('should let the user answer a new task, and keep the answer', async () => {
  const page = await skep.edit('order.bpmn', order({ limit: 900, logs: true }));
  const dialog = await openReplay(page);
  await row(dialog, /Needs an input.* 3 Waits at 'Log order' for a job result/).waitFor();
  await dialog.getByRole('list', { name: 'Untested changes' }).getByText('Flow changed: Large? → Review').waitFor();
  await screenshots(page, 'replay-unanswered');

  await row(dialog, /Log order A job result 3 The replay stops here/)
    .getByRole('button', { name: 'Answer' })
    .click();
  const question = page.getByRole('dialog', { name: 'Answer “Log order”' });
  await question.getByLabel('Variables').fill('{"logId": ');
  await question.getByRole('button', { name: 'Replay again' }).click();
  await question.getByRole('alert').waitFor();
  await question.getByLabel('Variables').fill('{"logId": 12345678901234567890}');
  await expectAccessible(page);
  await screenshots(page, 'replay-answer');
  await question.getByRole('button', { name: 'Replay again' }).click();

  const behind = row(dialog, /Different path 1 From 'Large\?', goes to 'Done' instead of 'Review'/);
  await behind.waitFor();
  await expectAccessible(page);
  await screenshots(page, 'replay-answered');
  await page.reload();
  await openReplay(page);
  await behind.waitFor();
  await row(dialog, /3 Your answer: completes with \{"logId":12345678901234567890\}/).waitFor();

  await dialog.getByRole('button', { name: 'Change answer' }).click();
  await question.getByLabel('Error code').fill('full');
  await question.getByRole('button', { name: 'Replay again' }).click();
  await row(dialog, /New incident 3 Raises the incident UNHANDLED_ERROR_EVENT at 'Log order'/).waitFor();
  await dialog.getByRole('button', { name: 'Remove answer' }).click();
  await row(dialog, /Needs an input.* 3 Waits at 'Log order'/).waitFor();
});

test('should show the change behind a task that is already live', async () => {
  const page = await skep.edit('live.bpmn', order({ id: 'live', limit: 900, logs: true }));

  const dialog = await openReplay(page);

  await dialog.getByText('1 difference in 1 instance').waitFor();
  await row(dialog, /Different path 1 From 'Large\?', goes to 'Done' instead of 'Review'/).waitFor();
  await row(dialog, /Log order A job result 3 Assumed: completes without variables/).waitFor();
  await screenshots(page, 'replay-assumed');
});

test('should say where a named flow starts', async () => {
  const named = order({ limit: 900 }).replace('id="large-review" name=""', 'id="large-review" name="Yes"');

  const page = await replayFile('order.bpmn', named, 'order');

  await row(page, /Flow changed Yes \(from Large\?\)/).waitFor();
});

test('should find no difference in a new label after a rollback', async () => {
  const { broker } = skep;
  await deploy(broker, { 'undone.bpmn': order({ id: 'undone', limit: 900 }) });
  for (const amount of [10, 850]) await start(broker, 'undone', amount);
  await hasEnded(broker, 'undone', 2);
  await broker.api('POST', 'rollouts/undone/rollback', { version: 1 });

  const page = await replayFile('undone.bpmn', order({ id: 'undone' }).replace('Ordered', 'Placed'), 'undone');

  await row(page, /Same outcome 2/).waitFor();
  await row(page, /Review A user 1 Assumed/).waitFor();
});

test('should not call a renamed key of a form the same outcome', async () => {
  const reached = await replayFile('review.form', FORM('accepted'), 'order');
  await row(reached, /Different result 2 The form field 'approved' of 'Review' differs/).waitFor();
  await reached.getByText("The fields of the form 'review' have changed.").waitFor();
  await screenshots(reached, 'replay-form');

  await deploy(skep.broker, { 'small.bpmn': order({ id: 'small' }) });
  await start(skep.broker, 'small', 10);
  await hasEnded(skep.broker, 'small', 1);
  const missed = await replayFile('review.form', FORM('accepted'), 'small');
  await missed.getByRole('list', { name: 'Untested changes' }).getByText('Form changed: review').waitFor();
  assert.equal(await missed.getByText('Same outcome').count(), 0);
});

test('should offer each process that uses the open form', async () => {
  const dialog = await openReplay(await skep.edit('review.form', FORM('accepted')));

  for (const id of ['live', 'order']) {
    await dialog.getByLabel('Instances of').selectOption(id);
    await row(dialog, new RegExp(`Different result 2 .* ${id}/review/form-field/approved`)).waitFor();
  }
  await expectAccessible(dialog.page());
});

test('should reject malformed answers', async () => {
  const files = [{ name: 'order.bpmn', content: Buffer.from(order()).toString('base64') }];
  const answer = { processDefinitionId: 'order', elementId: LOG, kind: 'JOB' };
  for (const [answers, message] of [
    [[{ ...answer, kind: 'TIMER' }], /kind.*JOB, LISTENER/],
    [[{ ...answer, kind: 'MESSAGE', errorCode: 'a' }], /errorCode.*only for the kind JOB/],
    [[{ ...answer, variable: {} }], /variable/],
    [[answer, answer], /one answer for each element/],
  ])
    await assert.rejects(skep.broker.api('POST', 'process-instances/replay', { files, answers }), message);
});
