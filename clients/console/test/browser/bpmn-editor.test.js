import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { choose, difference, draftWith, moveAll, property, shape, tool } from '../support/drawing.js';
import { draftBytes, draftText, newFile, showPanel, useEditor } from '../support/editor.js';

const skep = useEditor();

/** Has no layout, and everything that bpmn-moddle omits. */
const HANDWRITTEN = `<?xml version="1.0" encoding="UTF-8"?>
<!-- Copyright "us" & <others> -->
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    xmlns:own="urn:own" xmlns:tns="urn:kept" id="all" targetNamespace="urn:kept">
  <message id="paid" name="paid"/>
  <process id="kept" isExecutable="true" isClosed="false">
    <startEvent id="start"><messageEventDefinition messageRef="tns:paid"/></startEvent>
    <sequenceFlow id="first" sourceRef="start" targetRef="check"/>
    <!-- Checks the order. -->
    <serviceTask id="check" name="Prüfen" own:cost="7" isForCompensation="false">
      <documentation><![CDATA[a < b]]></documentation>
      <extensionElements>
        <zeebe:taskDefinition type="check" retries="=1
          + 2"/>
        <zeebe:novelty level="3"><zeebe:part/></zeebe:novelty>
        <own:note>Ask <own:name>Ada</own:name> first</own:note>
      </extensionElements>
    </serviceTask>
    <boundaryEvent id="late" attachedToRef="check" cancelActivity="true">
      <timerEventDefinition><timeCycle>R1/PT1H</timeCycle></timerEventDefinition>
    </boundaryEvent>
    <sequenceFlow id="second" sourceRef="check" targetRef="end"/>
    <endEvent id="end"><!-- Nothing follows. --></endEvent>
  </process>
</definitions>
`;

test('should draw a process that deploys, with a user task and a template', async () => {
  const page = await skep.open('#/editor?new=bpmn');
  await page.getByRole('dialog').getByRole('textbox').first().fill('Drawn');
  await page.getByRole('dialog').getByRole('button', { name: 'Create' }).click();

  await choose(page, 'append', 'User task');
  await draftWith(page, '<zeebe:userTask />');
  await choose(page, 'append', 'Skep: REST');
  await page.locator('.djs-shape image[href^="data:image/svg"]').waitFor();
  const url = page.locator('.bio-properties-panel-entry', { has: page.getByText('URL', { exact: true }) });
  const missingUrl = (await showPanel(page, 'Problems')).getByRole('button', { name: /To do .*URL must not be empty/ });
  await missingUrl.waitFor();
  await url.locator('input').click();
  await page.keyboard.press('=');
  await url.locator('.cm-content').pressSequentially('baseUrl + string(1/2)');

  const text = await draftWith(page, 'string(1/2)');
  assert.match(text, /zeebe:modelerTemplate="io.skep.rest"/);
  await missingUrl.waitFor({ state: 'detached' });
  await deploy(skep.broker, { 'drawn.bpmn': text });
  // CodeMirror's styles have passed the security policy.
  assert.equal(await url.locator('.cm-scroller').evaluate((one) => getComputedStyle(one).display), 'flex');
  const watermark = page.locator('.bjs-powered-by');
  await watermark.click({ trial: true });
  await expectAccessible(page);
  await page.locator('.djs-context-pad [data-action=append]').click();
  await page.locator('.djs-popup').waitFor();
  await screenshots(page, 'bpmn-editor');
});

test('should show the properties of the selected start event in a new process', async () => {
  const page = await skep.open('#/editor');
  const id = property(page, 'id').locator('input');

  await newFile(page, 'bpmn', 'Fresh');

  await shape(page, 'StartEvent_1').and(page.locator('.selected')).waitFor();
  assert.equal(await id.inputValue(), 'StartEvent_1');
  await property(page, 'name').locator('textarea').fill('Order placed');
  assert.match(await draftWith(page, 'Order placed'), /startEvent [^>]*name="Order placed"/);
  await page.locator('.bpmn-editor .djs-container > svg').click({ position: { x: 400, y: 100 } });
  await until(async () => (await id.inputValue()) === 'fresh');
});

test('should offer each element template for an element of its type', async () => {
  const folder = join(HOME, 'packaging/element-templates');
  const templates = readdirSync(folder)
    .filter((name) => name.endsWith('.json') && !name.startsWith('retry-policy'))
    .map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')));
  const forTasks = templates.filter(({ appliesTo }) => appliesTo.some((type) => /^bpmn:(Service)?Task$/.test(type)));
  const page = await skep.edit('kept.bpmn', HANDWRITTEN);

  await shape(page, 'check').click();
  await page.locator('.bio-properties-panel-select-template-button').click();

  const names = page.locator('.element-template-chooser .djs-popup-label');
  await names.first().waitFor();
  const offered = (await names.allTextContents()).map((name) => name.trim());
  assert.ok(forTasks.length > 5);
  assert.deepEqual(
    forTasks.map(({ name }) => name).filter((name) => !offered.includes(name)),
    [],
  );
  await screenshots(page, 'bpmn-templates');
});

test('should keep what bpmn-js omits, and restore the file on undo', async () => {
  const page = await skep.edit('kept.bpmn', HANDWRITTEN);
  await page.getByRole('note').getByText('The editor cannot show zeebe:novelty in “Prüfen”').waitFor();
  assert.equal(await draftText(page), HANDWRITTEN);

  await moveAll(page);
  const moved = await draftWith(page, 'BPMNShape');
  assert.deepEqual(await page.evaluate(difference, [HANDWRITTEN, moved]), { lost: [], added: [] });
  assert.match(moved, /<!-- Checks the order. -->\n {4}<serviceTask/);

  await tool(page, 'Undo').click();
  await until(async () => (await draftText(page)) === HANDWRITTEN);
  await tool(page, 'Redo').click();
  await until(async () => (await draftText(page)) === moved);
});

test('should change only what was changed, store no layout for that, and undo a deletion', async () => {
  const text = HANDWRITTEN.replace('name="Prüfen"', "name = 'Prüfen &#x1F600;'");
  const page = await skep.edit('kept.bpmn', text);
  await shape(page, 'check').click();
  await shape(page, 'check').getByText('Prüfen 😀').waitFor();
  await property(page, 'name').locator('textarea').fill("Ada's");
  assert.equal(await draftWith(page, 'Ada&'), text.replace('Prüfen &#x1F600;', 'Ada&#39;s'));
  await tool(page, 'Undo').click();

  await shape(page, 'start').click();
  await page.keyboard.press('Delete');
  await until(async () => !(await draftText(page)).includes('startEvent'));
  await tool(page, 'Undo').click();
  assert.equal(await draftWith(page, 'startEvent'), text);
});

test('should keep omitted parts with an element that changes its type and ID, and delete them with it', async () => {
  const page = await skep.edit('kept.bpmn', HANDWRITTEN);

  await shape(page, 'check').click();
  await choose(page, 'replace', 'User task');
  await property(page, 'id').locator('input').fill('approve');

  const [task] = /<userTask.*<\/userTask>/s.exec(await draftWith(page, '<userTask id="approve"'));
  for (const part of ['own:cost="7"', '<zeebe:novelty level="3">', 'Ask <own:name>Ada</own:name> first', 'a < b'])
    assert.ok(task.includes(part), `${part} in ${task}`);
  assert.doesNotMatch(task, /taskDefinition/);

  // The user's value replaces a default that the file spells out.
  await shape(page, 'late').click();
  await page.locator('.djs-context-pad [data-action=replace]').click();
  await page.locator('.djs-popup [data-id=toggle-non-interrupting]').click();
  await draftWith(page, 'cancelActivity="false"');

  await shape(page, 'end').click();
  await page.keyboard.press('Delete');
  await until(async () => !/endEvent|Nothing follows/.test(await draftText(page)));
});

test('should edit each process of a file that has several', async () => {
  const second = '<process id="other" name="Other"><startEvent id="begin"/></process>';
  const page = await skep.edit('two.bpmn', HANDWRITTEN.replace('</definitions>', `${second}</definitions>`));
  await shape(page, 'end').click();
  await property(page, 'name').locator('textarea').fill('Done');
  await draftWith(page, 'name="Done"');

  await page.getByLabel('Process', { exact: true }).selectOption('Other');
  await shape(page, 'begin').click();
  await property(page, 'name').locator('textarea').fill('Begun');

  assert.match(await draftWith(page, 'name="Begun"'), /zeebe:novelty.*name="Done"/s);
  assert.doesNotMatch(await page.getByRole('note').textContent(), /begin|end/);
});

test('should keep the target of a data association that moves, and take back a change that bpmn-js fails at', async () => {
  const box = (id, x) =>
    `<di:BPMNShape id="${id}_di" bpmnElement="${id}"><dc:Bounds x="${x}" y="0" width="100" height="80"/></di:BPMNShape>`;
  const model = (root) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="all"
      xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
      xmlns:dd="http://www.omg.org/spec/DD/20100524/DI" targetNamespace="urn:data">
    <collaboration id="poolless"/>
    <process id="data">
      <laneSet id="lanes"/>
      <dataStoreReference id="store"/>
      <task id="read">
        <ioSpecification><dataInput id="input"/></ioSpecification>
        <dataInputAssociation id="line"><sourceRef>store</sourceRef><targetRef>input</targetRef></dataInputAssociation>
      </task>
    </process>
    <di:BPMNDiagram id="diagram"><di:BPMNPlane id="plane" bpmnElement="${root}">${box('store', 0)}${box('read', 200)}
      <di:BPMNEdge id="line_di" bpmnElement="line"><dd:waypoint x="100" y="40"/><dd:waypoint x="200" y="40"/></di:BPMNEdge>
    </di:BPMNPlane></di:BPMNDiagram>
  </definitions>`;
  const page = await skep.edit('data.bpmn', model('data'));
  await moveAll(page);
  assert.deepEqual(await page.evaluate(difference, [model('data'), await draftWith(page, 'y="1"')]), {
    lost: [],
    added: [],
  });

  // bpmn-js draws a process that has no pool directly in its collaboration.
  const poolless = await skep.edit('poolless.bpmn', model('poolless'));
  const name = property(poolless, 'name').locator('textarea');
  await moveAll(poolless);
  const moved = await draftWith(poolless, 'y="1"');
  assert.deepEqual(await poolless.evaluate(difference, [model('poolless'), moved]), { lost: [], added: [] });
  await tool(poolless, 'Undo').click();
  await poolless.locator('.bpmn-editor .djs-container > svg').click({ position: { x: 400, y: 20 } });
  const { x, y, height } = await shape(poolless, 'read').boundingBox();
  await poolless.mouse.move(x + 30, y + height / 2);
  await poolless.mouse.down();
  await poolless.mouse.move(x + 130, y + height / 2, { steps: 4 });
  await poolless.mouse.up();
  const dragged = await until(async () => [await draftText(poolless)].find((text) => !text.includes('x="200" y="0"')));
  assert.deepEqual(await poolless.evaluate(difference, [model('poolless'), dragged]), { lost: [], added: [] });
  await choose(poolless, 'replace', 'User task');
  assert.match(await draftWith(poolless, '<userTask id="read"'), /<process.*<userTask.*<\/process>/s);

  await name.fill('Before');
  await poolless.locator('.bpmn-editor .djs-container > svg').focus();
  await draftWith(poolless, 'name="Before"');
  await poolless.locator('.bpmn-editor .djs-container > svg').focus();
  await poolless.evaluate(() => {
    document.createElementNS = () => {
      delete document.createElementNS;
      throw new TypeError('Drawing has failed');
    };
  });
  await poolless.keyboard.press('ArrowDown');
  await poolless.getByRole('note').getByText('The editor could not complete the last change').waitFor();
  await until(() => poolless.problems.some((one) => one.startsWith('TypeError')));
  poolless.problems.length = 0;

  await shape(poolless, 'store').click();
  await until(async () => (await property(poolless, 'id').locator('input').inputValue()) === 'store');
  await name.fill('After');
  assert.match(
    await draftWith(poolless, 'name="After"'),
    /<userTask id="read" name="Before".*bpmnElement="read">\s*<dc:Bounds x="\d+" y="0"/s,
  );
  await poolless.getByText('The editor could not complete').waitFor({ state: 'detached' });
});

test('should replace selected text in a FEEL field within the security policy', async () => {
  const page = await skep.edit('kept.bpmn', HANDWRITTEN);
  await shape(page, 'check').click();
  await property(page, 'taskDefinitionRetries').locator('.cm-content').click();
  const selectAll = () => page.keyboard.press('Control+a');

  await selectAll();
  await page.keyboard.type('42');
  await draftWith(page, 'retries="=42"');
  await property(page, 'taskDefinitionRetries').locator('.cm-content').click();
  await selectAll();
  await page.keyboard.type('(');
  await draftWith(page, 'retries="=(42)"');

  // As a dead key or an input method does.
  await property(page, 'taskDefinitionRetries').locator('.cm-content').click();
  await selectAll();
  const session = await page.context().newCDPSession(page);
  await session.send('Input.imeSetComposition', { text: '´', selectionStart: 1, selectionEnd: 1 });
  await page.keyboard.insertText('é');
  await draftWith(page, 'retries="=é"');
  assert.deepEqual(page.problems, []);
});

test("should take the first click on an element's button while a property is being typed", async () => {
  const page = await skep.edit('kept.bpmn', HANDWRITTEN);
  await shape(page, 'check').click();
  await page.locator('.djs-context-pad [data-action=replace]').hover();
  await property(page, 'name').locator('textarea').fill('Typed');

  await page.mouse.down();
  await shape(page, 'check').getByText('Typed').waitFor();
  await page.mouse.up();

  await page.locator('.djs-popup .entry', { hasText: 'User task' }).first().click();
  await draftWith(page, '<userTask id="check" name="Typed"');
});

test('should keep its buttons clear of the palette on a phone', async () => {
  const two = HANDWRITTEN.replace('</definitions>', '<process id="other"><startEvent id="begin"/></process>$&');
  const page = await skep.edit('two.bpmn', two, { width: 390, height: 844 });
  await tool(page, 'Fit').waitFor();
  await screenshots(page, 'bpmn-narrow');

  const palette = await page.locator('.djs-palette').boundingBox();
  for (const control of await page.locator('.bpmn-tools > *').all())
    assert.ok((await control.boundingBox()).x >= palette.x + palette.width);
});

test('should keep the encoding, the byte order mark and the line ends of a file', async () => {
  const crlf = HANDWRITTEN.replaceAll('\n', '\r\n');
  const files = {
    'utf-8': Buffer.from(`\uFEFF${crlf}`),
    'iso-8859-1': Buffer.from(crlf.replace('UTF-8', 'ISO-8859-1'), 'latin1'),
  };
  for (const [encoding, bytes] of Object.entries(files)) {
    const page = await skep.edit('kept.bpmn', bytes);
    await moveAll(page);
    await draftWith(page, 'BPMNShape');

    const saved = await draftBytes(page);
    const text = new TextDecoder(/encoding="([^"]+)/.exec(saved)[1]).decode(saved);
    assert.deepEqual(await page.evaluate(difference, [HANDWRITTEN, text]), { lost: [], added: [] }, encoding);
    assert.deepEqual(saved.subarray(0, 3), bytes.subarray(0, 3));
    assert.doesNotMatch(text, /[^\r]\n/);
  }
});

test('should zoom, hide the properties, and remove its styles when it is closed', async () => {
  const page = await skep.edit('order.bpmn', readFileSync(join(HOME, 'examples/order.bpmn')));
  const width = async () => Math.round((await shape(page, 'ordered').locator('.djs-visual').boundingBox()).width);
  await tool(page, 'Fit').click();
  const fitted = await width();

  await tool(page, 'Zoom in').click();
  assert.ok((await width()) > fitted);
  await tool(page, 'Fit').click();
  assert.equal(await width(), fitted);
  await tool(page, 'Zoom out').click();
  assert.ok((await width()) < fitted);
  await tool(page, 'Properties').click();
  await page.locator('.bpmn-properties').waitFor({ state: 'hidden' });
  assert.equal(await page.locator('.bpmn-notes p').count(), 0);

  const hasSheet = () =>
    page.evaluate(() =>
      document.adoptedStyleSheets.some(({ cssRules }) =>
        [...cssRules].some(({ cssText }) => cssText.includes('.djs-palette')),
      ),
    );
  assert.ok(await hasSheet());
  await page.evaluate(() => (location.hash = '#/processes'));
  await until(async () => !(await hasSheet()));
});

test('should advise converting a Camunda 7 model, and refuse a file that is not valid XML', async () => {
  const old = HANDWRITTEN.replace('schema/zeebe/1.0', 'schema/1.0/bpmn').replaceAll('zeebe', 'camunda');
  const page = await skep.edit('old.bpmn', old);
  await page.getByRole('note').getByText('skep convert old.bpmn').waitFor();
  await moveAll(page);
  assert.deepEqual((await page.evaluate(difference, [old, await draftWith(page, 'BPMNShape')])).lost, []);

  const broken = await skep.edit('broken.bpmn', HANDWRITTEN.replace('Prüfen', 'R&D'));
  await broken
    .locator('.editor-workspace')
    .getByText(/not valid XML.*line 10/)
    .first()
    .waitFor();
  // Chromium's own description of the error has style attributes, and an open page may parse the file again.
  await broken.close();
  broken.problems.splice(0, Infinity, ...broken.problems.filter((one) => !one.startsWith('Applying inline style')));
});
