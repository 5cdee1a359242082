// The worked cases of the guides print what the guides show.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { processModel } from '../connectors/support/models.js';
import {
  api,
  blocks,
  commandsIn,
  deploy,
  follow,
  guide,
  HOME,
  newFolder,
  patternOf,
  read,
  resultOf,
  run,
  serve,
  startInstance,
  write,
} from './support.mjs';

const session = (page, index = 0) => blocks(guide(page), 'console')[index];
const outputIn = (block) => block.replace(/^\$ .*\n/, '');
const expense = read(HOME, 'examples/expense/expense.bpmn');
const withCondition = (condition) => expense.replace('=amount &gt; 100', condition);
const element = (tag, id, xml, rest = '') =>
  `<${tag} id="${id}" name="${id[0].toUpperCase()}${id.slice(1)}"><extensionElements>${xml}</extensionElements>${rest}</${tag}>`;
const task = (id, rest) => element('serviceTask', id, `<zeebe:taskDefinition type="${id}"/>`, rest);
const callShipping = element('callActivity', 'ship', '<zeebe:calledElement processId="shipping"/>');

/** A process that runs its elements one after another. */
function sequence(id, ...elements) {
  const ids = ['start', ...elements.map((xml) => /id="(.*?)"/.exec(xml)[1])];
  const flows = ids.slice(1).map((to, at) => `<sequenceFlow id="to-${to}" sourceRef="${ids[at]}" targetRef="${to}"/>`);
  return processModel(id, `<startEvent id="start"/>${elements.join('')}${flows.join('')}`);
}

test('should print what the guides of skep dev show', async (t) => {
  const folder = newFolder();
  cpSync(join(HOME, 'examples/expense'), join(folder, 'expense'), { recursive: true });
  // The test changes the model, so it watches a copy.
  const inCopy = (text) => text.replaceAll('/home/ada/skep', folder).replaceAll('examples/expense', 'expense');
  const dev = await serve(t, inCopy(commandsIn(session('dev-mode'))), folder);
  const before = dev.output();
  // Netty first warns that a machine with only loopback has no hardware address.
  assert.match(before, patternOf(`...\n${inCopy(outputIn(session('dev-mode')))}`));

  write(folder, { 'expense/expense.bpmn': withCondition('=amount &gt; 500') });

  const after = () => dev.output().slice(before.length);
  await dev.until('the second run', () => after().includes('Waiting for changes'));
  for (const shown of [`${blocks(guide('editor'), 'text')[0]}...\n`, inCopy(blocks(guide('modeler'), 'text')[0])])
    assert.match(after().trimStart(), patternOf(shown));
});

test('should print the failure of a scenario', async () => {
  const folder = newFolder();
  write(join(folder, 'expense'), {
    'expense.bpmn': withCondition('=amount &gt;= 100'),
    'approval.form': read(HOME, 'examples/expense/approval.form'),
    'expense.test.yaml': blocks(guide('scenarios'), 'yaml')[0],
  });

  const output = await run(`! ${commandsIn(session('scenarios'))}`, join(folder, 'expense'));

  assert.equal(output, outputIn(session('scenarios')));
});

test('should pass the fragments of scenarios', async () => {
  const folder = newFolder();
  const [, where, formFields, workers, mocks] = blocks(guide('scenarios'), 'yaml');
  const forEachItem = `<multiInstanceLoopCharacteristics><extensionElements>
    <zeebe:loopCharacteristics inputCollection="=items" inputElement="item" outputCollection="boxes" outputElement="=box"/>
    </extensionElements></multiInstanceLoopCharacteristics>`;
  const risk = element('businessRuleTask', 'rate', '<zeebe:calledDecision decisionId="risk" resultVariable="risk"/>');
  const declined = '<boundaryEvent id="declined" attachedToRef="charge-card"><errorEventDefinition/></boundaryEvent>';
  const jobs = sequence('jobs', ...['check-stock', 'other', 'send-mail', 'charge-card'].map((id) => task(id)));
  write(join(folder, 'models'), {
    'expense.bpmn': expense,
    'approval.form': read(HOME, 'examples/expense/approval.form'),
    'form.test.yaml': `process: expense\nvariables: {amount: 250}\n${formFields}expect: {waitsAt: pay-out}`,
    'packing.bpmn': sequence('packing', task('pack', forEachItem)),
    'where.test.yaml': `process: packing\nvariables: {items: [pen, ink]}
steps:\n${where}- {complete: pack, variables: {box: 1}}\nexpect: {variables: {boxes: [1, 2]}}`,
    'jobs.bpmn': jobs.replace(
      '</process>',
      `${declined}${task('ship-parcel')}<sequenceFlow id="on" sourceRef="declined" targetRef="ship-parcel"/>$&`,
    ),
    'workers.test.yaml': `process: jobs\n${workers}steps: [{expect: {waitsAt: send-mail}}, {wait: 1m}]
expect: {waitsAt: ship-parcel, variables: {inStock: true}}`,
    'order.bpmn': sequence('order', risk, callShipping),
    'mocks.test.yaml': `process: order\n${mocks}expect: {state: completed, variables: {risk: high, trackingId: T-1}}`,
  });

  assert.match(await run('skep test --strict models', folder), /^4 passed, 0 failed$/m);
});

test('should print what the guides show against a broker', async (t) => {
  const folder = newFolder();
  const broker = await serve(t, blocks(guide('mcp'), 'sh')[0], folder);
  const activation = { type: 'pay-out', timeout: 60_000, maxJobsToActivate: 1, requestTimeout: 60_000 };
  const activate = async () => (await api('jobs/activation', activation)).jobs[0];

  await t.test('a deployment', () => follow(blocks(read(HOME, 'docs/migrate/compatibility.md'), 'console')[0], folder));

  await t.test('a user task, a completed instance and its scenario', async () => {
    await follow(session('tasks'), folder);
    const { jobKey, processInstanceKey } = await activate();
    await api(`jobs/${jobKey}/completion`, {});
    await follow(session('workers'), folder);
    const own = join(folder, 'own');
    cpSync(join(HOME, 'examples/expense'), join(own, 'examples/expense'), { recursive: true });
    await follow(session('scenarios', 1), own, processInstanceKey);
    assert.match(await run('skep test', own), /^5 passed, 0 failed$/m);
  });

  await t.test('a waiting job, its limit and its failures', async () => {
    await follow(session('mcp'), folder, await startInstance('expense', { employee: 'Ada', amount: 40 }));
    await follow(session('job-limits'), folder);
    await follow(session('retries'), folder);
    // The guide's backoff could end before a slow machine shows the job.
    await run('skep worker set-policy pay-out --backoff 1h');
    const { jobKey } = await activate();
    const fail = (retries) => api(`jobs/${jobKey}/failure`, { retries, errorMessage: 'The bank is closed' });
    await fail(2);
    await run(`skep job retry ${jobKey}`);
    await activate();
    await fail(1);
    await follow(session('retries', 1), folder, jobKey);
  });

  await t.test('a replay with a new task, and with a mistyped ID', async () => {
    const order = sequence('order', callShipping);
    await deploy({ 'order.bpmn': order, 'shipping.bpmn': sequence('shipping') });
    for (let count = 0; count < 3; count++) await resultOf(await startInstance('order'), broker);

    write(folder, {
      'order.bpmn': sequence('order', task('bill'), callShipping),
      'order.test.yaml': blocks(guide('replay-inputs'), 'yaml')[0],
    });
    await follow(blocks(guide('replay-inputs'), 'console').join(''), folder);

    write(folder, { 'order.bpmn': order, 'shipping.bpmn': sequence('shiping') });
    const [replay, printCode] = commandsIn(session('replay', 1)).split('\n');
    const shown = session('replay', 1).replace(/^\$ .*\n/gm, '');
    assert.match(await run(`${replay} || ${printCode}`, folder), patternOf(shown));
  });
});
