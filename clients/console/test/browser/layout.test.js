// The automatic layout of models without a diagram. With MODELS, also of each BPMN file in that folder.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { buildSync } from 'esbuild';
import { deploy, screenshots, useConsole } from '../support/console.js';

const folder = process.env.MODELS;
const skep = useConsole({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });

const flows = (...paths) =>
  paths
    .map((path) => path.split(' '))
    .flatMap((ids) =>
      ids.slice(1).map((to, at) => `<sequenceFlow id="${ids[at]}-${to}" sourceRef="${ids[at]}" targetRef="${to}"/>`),
    )
    .join('');
const timer = '<timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition>';
const HANDWRITTEN = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="file" targetNamespace="test">
  <collaboration id="parties">
    <participant id="shop" name="Shop" processRef="order"/>
    <participant id="customer" name="Customer"/>
    <messageFlow id="letter" sourceRef="ship" targetRef="customer"/>
  </collaboration>
  <process id="order" isExecutable="true">
    <laneSet>
      <lane id="sales" name="Sales"/>
      <lane id="store" name="Store"><flowNodeRef>ship</flowNodeRef><flowNodeRef>end</flowNodeRef></lane>
    </laneSet>
    <startEvent id="start" name="Ordered"/>
    <subProcess id="review" name="Review">
      <startEvent id="begin"/>
      <userTask id="check" name="Check"><extensionElements><zeebe:userTask/></extensionElements></userTask>
      <boundaryEvent id="late" name="One day" attachedToRef="check">${timer}</boundaryEvent>
      <exclusiveGateway id="ok" name="Complete?" default="ok-done"/>
      <task id="ask" name="Ask again"/>
      <endEvent id="done"/>
      <sequenceFlow id="ok-ask" name="no" sourceRef="ok" targetRef="ask"><conditionExpression>=incomplete</conditionExpression></sequenceFlow>
      ${flows('begin check ok done', 'late ask check')}
    </subProcess>
    <adHocSubProcess id="extras" name="Extras"><task id="wrap" name="Wrap"/><task id="card" name="Add a card"/></adHocSubProcess>
    <task id="ship" name="Ship"/>
    <endEvent id="end" name="Shipped"/>
    ${flows('start review extras ship end')}
  </process>
  <process id="audit" isExecutable="true">
    <startEvent id="audit-start"/>
    <subProcess id="overdue" triggeredByEvent="true"><startEvent id="deadline">${timer}</startEvent></subProcess>
  </process>
</definitions>`;

test('should draw every element of a handwritten file', async () => {
  await deploy(skep.broker, { 'order.bpmn': HANDWRITTEN });
  const page = await skep.open(null);
  const drawn = [];

  for (const processDefinitionId of ['audit', 'order']) {
    const { processInstanceKey } = await skep.broker.api('POST', 'process-instances', { processDefinitionId });
    await page.goto(`${skep.broker.url}#/instance/${processInstanceKey}`);
    await page
      .locator(`[aria-busy=false] [data-element-id=${processDefinitionId === 'audit' ? 'overdue' : 'check'}]`)
      .waitFor();
    drawn.push(
      ...(await page.locator('[data-element-id]').evaluateAll((all) => all.map((one) => one.dataset.elementId))),
    );
  }

  const ids = [...HANDWRITTEN.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id);
  assert.deepEqual(
    ids.filter((id) => !drawn.includes(id)),
    ['file', 'order'],
  );
  await page.locator('.is-running[data-element-id=check]').waitFor();
  await screenshots(page, 'automatic-layout');
});

/** The elements and flows that get no figure once the file's own diagrams are removed. */
function undrawnIn(xml) {
  const parse = (text) => new DOMParser().parseFromString(text, 'text/xml');
  const file = parse(xml);
  if (file.querySelector('parsererror')) return [];
  for (const diagram of file.querySelectorAll('BPMNDiagram')) diagram.remove();
  const laidOut = globalThis.layout.withLayout(new XMLSerializer().serializeToString(file));
  const drawn = new Set(
    [...parse(laidOut).querySelectorAll('BPMNPlane > *')].map((one) => one.getAttribute('bpmnElement')),
  );
  const needsFigure =
    /(Event|Task|Gateway|ubProcess)$|^(task|callActivity|transaction|sequenceFlow|messageFlow|participant|lane)$/;
  // bpmn-js cannot draw a process without a pool in a collaboration, and so no message flow to it.
  const hasPool = ({ id }) => file.querySelector(`participant[processRef$="${id}"]`);
  if (![...file.querySelectorAll('process')].every(hasPool))
    for (const { id } of file.querySelectorAll('messageFlow')) drawn.add(id);
  return [...file.querySelectorAll(':is(process, collaboration) [id]:not(extensionElements *)')]
    .filter(({ id, localName }) => needsFigure.test(localName) && !drawn.has(id))
    .map(({ id, localName }) => `${localName} ${id}`)
    .concat(/="NaN"/.test(laidOut) ? 'a coordinate is not a number' : []);
}

test('should lay out every published model', { skip: !folder && 'MODELS names no folder' }, async () => {
  const page = await skep.open(null);
  const entryPoints = ['src/diagram/layout/layout.ts'];
  const [script] = buildSync({ entryPoints, bundle: true, write: false, globalName: 'layout' }).outputFiles;
  await page.addScriptTag({ content: script.text });
  const faults = [];

  for (const name of readdirSync(folder, { recursive: true }).filter((one) => one.endsWith('.bpmn'))) {
    const undrawn = await page.evaluate(undrawnIn, readFileSync(join(folder, name), 'utf8'));
    faults.push(...undrawn.map((one) => `${name}: ${one}`));
  }

  assert.deepEqual(faults, []);
});
