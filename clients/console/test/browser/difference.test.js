// The comparison of two versions of a file. It needs a browser's XML parser, but no broker.
// SEED repeats a run, and MODELS adds the files of a folder to the random changes.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { build } from 'esbuild';
import { launch } from '../support/browser.js';
import { ASSESSMENT, CLAIM, PAYOUT } from '../support/models.js';
import { SEED } from '../support/seed.js';

const PROCESS = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" xmlns:x="urn:other" id="file" targetNamespace="t">
<message id="m" name="paid"><extensionElements><z:subscription correlationKey="=id"/></extensionElements></message>
<error id="e" errorCode="late"/><signal id="s" name="halt"/><signal id="unused" name="spare"/>
<process id="p" isExecutable="true">
  <laneSet id="lanes"><lane id="lane" name="Sales"><flowNodeRef>pay</flowNodeRef><flowNodeRef>wait</flowNodeRef></lane></laneSet>
  <serviceTask id="pay" name="Pay" x:owner="ada"><documentation>Charges</documentation><extensionElements>
    <z:taskDefinition type="pay" retries="3"/>
    <z:ioMapping><z:input source="=1" target="a"/><z:input source="=a" target="b"/><z:output source="=2" target="c"/><z:output source="=3" target="c"/></z:ioMapping>
    <z:taskHeaders><z:header key="mode" value="fast"/></z:taskHeaders>
    <z:executionListeners><z:executionListener eventType="start" type="one"/><z:executionListener eventType="start" type="two"/></z:executionListeners>
    <x:retry id="policy" backoff="PT1S"><x:text>note</x:text><x:flag/></x:retry>
  </extensionElements><multiInstanceLoopCharacteristics isSequential="true"><extensionElements><z:loopCharacteristics inputCollection="=items"/></extensionElements><completionCondition>=done</completionCondition></multiInstanceLoopCharacteristics></serviceTask>
  <boundaryEvent id="failed" attachedToRef="pay"><errorEventDefinition errorRef="e"/></boundaryEvent>
  <receiveTask id="wait" name="Wait" messageRef="m"/>
  <subProcess id="sub"><startEvent id="inner"/><endEvent id="stop"><terminateEventDefinition/></endEvent></subProcess>
  <intermediateThrowEvent id="tell"><signalEventDefinition signalRef="s"/></intermediateThrowEvent>
  <exclusiveGateway id="which" name="Which?"/>
  <sequenceFlow id="f1" name="one" sourceRef="which" targetRef="pay"><conditionExpression>=a</conditionExpression></sequenceFlow>
  <sequenceFlow id="f2" name="two" sourceRef="which" targetRef="wait"><conditionExpression>=b</conditionExpression></sequenceFlow>
</process></definitions>`;

const DECISION = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rates" name="Rates" namespace="t">
<decision id="rate" name="Rate"><informationRequirement id="needs"><requiredDecision href="#base"/></informationRequirement><decisionTable id="table" hitPolicy="FIRST">
  <input id="in" label="Amount"><inputExpression typeRef="number"><text>amount</text></inputExpression></input>
  <output id="out" name="rate" typeRef="number"/>
  <rule id="a"><inputEntry><text>0</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
  <rule id="b"><description>Large</description><inputEntry><text></text></inputEntry><outputEntry><text>5</text></outputEntry></rule>
</decisionTable></decision><decision id="base"><literalExpression><text>2</text></literalExpression></decision></definitions>`;

let browser;
let page;

before(async () => {
  const { outputFiles } = await build({
    entryPoints: ['src/difference/compare.ts'],
    bundle: true,
    globalName: 'difference',
    write: false,
  });
  browser = await launch();
  page = await browser.newPage();
  await page.addScriptTag({ content: outputFiles[0].text });
});
after(() => browser?.close());

/** Each changed property as one line. */
async function lines(kind, before, after) {
  const changes = await page.evaluate((files) => globalThis.difference.compare(...files), [kind, before, after]);
  return changes.flatMap(({ kind, title, properties }) =>
    kind === 'changed'
      ? properties.map((one) => `${title} | ${one.label} | ${one.before} | ${one.after}`)
      : `${kind} ${title}`,
  );
}

const swapped = (text, first, second) =>
  text.replace(first, '\0').replace(second, text.match(first)[0]).replace('\0', text.match(second)[0]);

test('should name the changes of a process as a modeler does', async () => {
  for (const [old, now, ...expected] of [
    ['type="pay"', 'type="charge"', 'Pay | Job type | pay | charge'],
    ['source="=1"', 'source="=7"', 'Pay | Input mapping “a” | =1 | =7'],
    ['key="mode"', 'key="speed"', 'Pay | Header “speed” | null | fast', 'Pay | Header “mode” | fast | null'],
    ['>=b<', '>=c<', 'two | Condition | =b | =c'],
    ['"=id"', '"=key"', 'Wait | Correlation key | =id | =key'],
    ['name="paid"', 'name="sent"', 'Wait | Message name | paid | sent'],
    ['"late"', '"early"', 'failed | Error code | late | early'],
    ['"=items"', '"=all"', 'Pay | Multi-instance: Input collection | =items | =all'],
    ['PT1S', 'PT2S', 'Pay | x:retry: Backoff | PT1S | PT2S'],
    ['<terminateEventDefinition/>', '', 'stop | Terminate event | yes | null'],
    ['targetRef="wait"', 'targetRef="pay"', 'two | To | Wait | Pay'],
    ['process id="p"', 'process id="q"', 'q | ID | p | q'],
    ['<startEvent id="inner"/>', '<startEvent id="other"/>', 'added other', 'removed inner'],
  ])
    assert.deepEqual(await lines('bpmn', PROCESS, PROCESS.replace(old, now)), expected);
});

test('should report an order that has a meaning, and tell a move from a change', async () => {
  const flows = swapped(PROCESS, /<sequenceFlow id="f1".*/, /<sequenceFlow id="f2".*/);
  assert.deepEqual(await lines('bpmn', PROCESS, flows), ['Which? | Order of outgoing flows | one, two | two, one']);
  const inputs = swapped(PROCESS, /<z:input source="=1".*?>/, /<z:input source="=a".*?>/);
  assert.deepEqual(await lines('bpmn', PROCESS, inputs), ['Pay | Order of input mappings | a, b | b, a']);
  assert.deepEqual(await lines('bpmn', CLAIM, CLAIM.replace('Bounds x="102"', 'Bounds x="90"')), [
    'moved Claim received',
  ]);
  assert.deepEqual(
    await lines('bpmn', PROCESS, PROCESS.replaceAll('z:', 'zeebe:').replace('xmlns:z=', 'xmlns:zeebe=')),
    [],
  );
});

test('should list the changed rules of a decision and the changed fields of a form', async () => {
  assert.deepEqual(await lines('dmn', DECISION, DECISION.replace('>5<', '>6<')), [
    'Rule 2 of Rate | Then “rate” | 5 | 6',
  ]);
  const rules = swapped(DECISION, /<rule id="a".*/, /<rule id="b".*/);
  assert.deepEqual(await lines('dmn', DECISION, rules), ['Rate | Order of rules | Rule 1, Rule 2 | Rule 2, Rule 1']);
  const form = (...components) => JSON.stringify({ id: 'f', type: 'default', components });
  const [a, b] = [
    { id: 'a', type: 'number', label: 'Age' },
    { id: 'b', type: 'checkbox', key: 'ok' },
  ];
  assert.deepEqual(await lines('form', form(a), form({ ...a, validate: { min: 1 } }, b)), [
    'Age | Validate: Min | null | 1',
    'added ok',
  ]);
  assert.deepEqual(await lines('form', form(a, b), form(b, a)), ['f | Order of fields | Age, ok | ok, Age']);
});

/** Runs in the browser. Returns the number of changes that were tried, and those that were not reported. */
function tryChanges({ kind, text, seed, count }) {
  const pick = (list) => list[(seed = (seed * 48271) % 2147483647) % list.length];
  const pickChange = (changes) => changes.length && pick(changes)();

  function changeModel() {
    const file = new DOMParser().parseFromString(text, 'application/xml');
    const root = file.documentElement;
    const hasMeaning = (one) => !one.closest('BPMNDiagram, DMNDI, incoming, outgoing');
    const element = pick([...file.querySelectorAll('*')].filter(hasMeaning));
    const isInternal = ({ name, value }) =>
      /^xmlns/.test(name) ||
      value.endsWith('tFormalExpression') ||
      (name === 'id' && element.namespaceURI === root.namespaceURI);
    const attribute = pick([...element.attributes].filter((one) => !isInternal(one)));
    const isEmptyWrapper =
      /^(extensionElements|ioMapping|taskHeaders|properties|\w+Listeners|\w+aneSet)$/.test(element.localName) &&
      !element.querySelector('* * *');
    const change = pickChange(
      [
        attribute && (() => ((attribute.value += 'x'), `changed ${attribute.name}`)),
        attribute && (() => (element.removeAttributeNode(attribute), `removed ${attribute.name}`)),
        () => (element.setAttribute('added', ''), 'added an attribute'),
        () => (element.append(file.createElementNS('urn:new', 'flag')), 'added an element'),
        !element.children.length && (() => (element.append('x'), 'changed the text')),
        element !== root && !isEmptyWrapper && !element.children.length && (() => (element.remove(), 'removed it')),
      ].filter(Boolean),
    );
    return [`${element.tagName} ${element.id}: ${change}`, new XMLSerializer().serializeToString(file)];
  }

  function changeForm() {
    const form = JSON.parse(text);
    const places = (value) =>
      Object.entries(value).flatMap(([key, inner]) =>
        key === 'layout' ? [] : [[value, key], ...(inner && typeof inner === 'object' ? places(inner) : [])],
      );
    const [holder, key] = pick(places(form));
    holder[key] = pick([
      `${JSON.stringify(holder[key])}`.concat(typeof holder[key] === 'string' ? 'x' : ''),
      { added: 1 },
    ]);
    return [key, JSON.stringify(form)];
  }

  const missed = [];
  for (let i = 0; i < count; i++) {
    const [what, changed] = kind === 'form' ? changeForm() : changeModel();
    if (!globalThis.difference.compare(kind, text, changed).some((one) => one.kind !== 'moved')) missed.push(what);
  }
  return { missed, unchanged: globalThis.difference.compare(kind, text, text) };
}

test('should report every random change of an attribute, a text or an element', async () => {
  const own = [
    ['bpmn', PROCESS],
    ['bpmn', CLAIM],
    ['dmn', DECISION],
    ['dmn', PAYOUT],
    ['form', ASSESSMENT],
  ];
  const files = own.map(([kind, text]) => ({ name: kind, kind, text, count: 150 }));
  const folder = process.env.MODELS;
  for (const name of folder ? readdirSync(folder, { recursive: true }) : []) {
    const kind = name.match(/\.(bpmn|dmn|form)$/)?.[1];
    if (kind)
      files.push({ name, kind, text: readFileSync(join(folder, name), 'utf8').replace(/^\uFEFF/, ''), count: 10 });
  }

  for (const [at, file] of files.entries())
    assert.deepEqual(
      await page.evaluate(tryChanges, { ...file, seed: SEED + at }),
      { missed: [], unchanged: [] },
      `${file.name}, SEED=${SEED}`,
    );
});
