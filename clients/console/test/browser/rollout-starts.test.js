// Start forms during a rollout.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, useConsole } from '../support/console.js';
import { bpmn, part, service } from '../support/models.js';

const skep = useConsole({ users: { ada: 'operate', wim: 'work' } });
const api = (...call) => skep.broker.api(...call);
const button = (scope, name) => scope.getByRole('button', { name, exact: true });

/** A process whose start form has one field. */
const filesOf = (id, taskName, field) => ({
  [`${id}.bpmn`]: bpmn(
    id,
    id,
    [
      part('start', 'Start', 'startEvent', 100, 100, '', `<zeebe:formDefinition formId="${id}-form"/>`),
      service('work', taskName, 240, 100),
    ],
    [{ from: 'start', to: 'work' }],
  ),
  [`${id}.form`]: JSON.stringify({
    id: `${id}-form`,
    type: 'default',
    components: [{ type: 'textfield', id: 'field', key: field, label: field }],
  }),
});

async function stage(files) {
  const form = new FormData();
  for (const [name, text] of Object.entries(files)) form.append('resources', new Blob([text]), name);
  form.append('staged', 'true');
  return api('POST', 'deployments', form);
}

/** Deploys version 1 with the field `country`, stages version 2, and returns the key of version 1. */
async function prepare(id, newField) {
  const { deployments } = await deploy(skep.broker, filesOf(id, 'Old', 'country'));
  await stage(filesOf(id, 'New', newField));
  return deployments.find((one) => one.processDefinition).processDefinition.processDefinitionKey;
}

async function openOnTasks(id) {
  const page = await skep.open('#/tasks', { user: 'wim' });
  await button(page, 'Start a process').click();
  await button(page, `Start ${id}`).click();
  return page;
}

async function openOnProcesses(id) {
  const page = await skep.open('#/processes', { user: 'ada' });
  await button(page.getByRole('row', { name: new RegExp(id) }).first(), 'Start').click();
  return page;
}

/** Fills in the field, submits the form, and returns the version that has started. */
async function submit(page, field, value) {
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(field).fill(value);
  const answer = page.waitForResponse((response) => response.url().endsWith('/v2/process-instances'));
  await button(dialog, 'Start').click();
  return (await (await answer).json()).processDefinitionVersion;
}

test('should let the condition decide after the submission of a form that both versions have', async () => {
  await prepare('same', 'country');
  await api('PATCH', 'rollouts/same', { condition: 'country = "CH"' });

  for (const open of [openOnTasks, openOnProcesses]) {
    assert.equal(await submit(await open('same'), 'country', 'CH'), 2);
    assert.equal(await submit(await open('same'), 'country', 'DE'), 1);
  }
});

test('should start the version whose form was shown, whatever the share is by then', async () => {
  await prepare('changed', 'region');
  await assert.rejects(api('PATCH', 'rollouts/changed', { condition: 'country = "CH"' }), /different start forms/);

  for (const open of [openOnTasks, openOnProcesses]) {
    for (const [percent, field, version] of [
      [100, 'region', 2],
      [0, 'country', 1],
    ]) {
      await api('PATCH', 'rollouts/changed', { percent });
      const page = await open('changed');
      await page.getByRole('dialog').getByLabel(field).waitFor();
      await api('PATCH', 'rollouts/changed', { percent: 100 - percent });

      assert.equal(await submit(page, field, 'x'), version);
    }
  }
});

test('should keep the version of the form if another form is deployed before the submission', async () => {
  await prepare('replaced', 'country');
  await api('PATCH', 'rollouts/replaced', { percent: 100 });
  const page = await openOnTasks('replaced');
  await page.getByRole('dialog').getByLabel('country').waitFor();

  await deploy(skep.broker, filesOf('replaced', 'Newest', 'region'));

  assert.equal(await submit(page, 'country', 'x'), 1);
});

test('should draw both versions by the share, each with its own form', async () => {
  const key = await prepare('drawn', 'region');
  await api('PATCH', 'rollouts/drawn', { percent: 50 });

  const seen = new Set();
  for (let i = 0; i < 40; i++) {
    const { processDefinitionVersion, startById, form } = await api('GET', `startable-processes/${key}/version`);
    seen.add(`${processDefinitionVersion} ${JSON.parse(form.schema).components[0].key} ${startById}`);
  }

  assert.deepEqual([...seen].sort(), ['1 country false', '2 region false']);
});

test('should show and start the form of a release, until it is rolled back', async () => {
  await deploy(skep.broker, filesOf('released', 'Same', 'country'));
  const { deploymentKey } = await stage(filesOf('released', 'Same', 'region'));

  await api('PATCH', `releases/${deploymentKey}/rollout`, { percent: 100 });
  assert.equal(await submit(await openOnTasks('released'), 'region', 'x'), 2);

  await api('POST', `releases/${deploymentKey}/rollback`, {});
  assert.equal(await submit(await openOnTasks('released'), 'country', 'x'), 1);
});
