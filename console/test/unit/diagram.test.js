import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { DOMParser } from '@xmldom/xmldom';
import { draw, extent } from '../../src/main/resources/console/js/diagram/draw.js';
import { readModel } from '../../src/main/resources/console/js/diagram/model.js';
import { widthOf, wrap } from '../../src/main/resources/console/js/diagram/text.js';
import { CLAIM, bpmn, large, part, service } from '../support/models.js';

/** @typedef {import('../../src/main/resources/console/js/dom.js').VNode} VNode */

const read = (/** @type {string} */ xml) => readModel(xml, DOMParser);
/** @param {VNode[]} drawn @param {string} id @returns {VNode} */
const group = (drawn, id) => drawn.find((one) => one.key === id) ?? assert.fail(`${id} is not drawn`);
/** @param {VNode} node @returns {string} */
const textOf = (node) => node.text + node.children.map(textOf).join(node.tag === 'text' ? ' ' : '');
/** @param {VNode} node @param {string} kind @returns {VNode[]} */
const withClass = (node, kind) => [...(String(node.props.class ?? '').split(' ').includes(kind) ? [node] : []), ...node.children.flatMap((one) => withClass(one, kind))];

test('should read shapes, flows and what events wait for', () => {
  const model = read(CLAIM);

  assert.equal(model.shapes.length, 12);
  assert.equal(model.edges.length, 10);
  assert.equal(model.nodes.get('documents')?.details.message, 'receipts');
  assert.equal(model.nodes.get('reminder')?.details.timeDuration, 'P2D');
  assert.equal(model.nodes.get('check-policy')?.details.job, 'check-policy');
  assert.equal(model.edges.find((one) => one.id === 'covered-refuse')?.isDefault, true);
  assert.equal(model.shapes.find((one) => one.id === 'reminder')?.interrupting, false);
});

test('should draw every shape and flow of the example at its coordinates', async () => {
  const model = read(await readFile(new URL('../../../examples/order.bpmn', import.meta.url), 'utf8'));

  const drawn = draw(model, {});

  assert.deepEqual(drawn.map((one) => one.key).sort(), [...model.shapes, ...model.edges].map((one) => one.id).sort());
  assert.equal(withClass(group(drawn, 'collect-payment'), 'outline')[0]?.props.x, 250);
  assert.match(textOf(group(drawn, 'is-large')), /A large order\?/);
});

test('should mark what runs, what has stopped and the flows that were taken', () => {
  const counts = new Map([['pay', { active: 2, incidents: 1 }], ['assess', { active: 0, completed: 4 }]]);

  const drawn = draw(read(CLAIM), { counts, taken: new Set(['documents-pay']), selected: 'assess' });

  assert.match(group(drawn, 'pay').props.class, /incident active/);
  assert.deepEqual(withClass(group(drawn, 'pay'), 'badge').map((one) => [one.key, textOf(one).trim()]), [['badge-stopped', '1'], ['badge-running', '2']]);
  assert.match(group(drawn, 'assess').props.class, /done selected/);
  assert.match(group(drawn, 'documents-pay').props.class, /taken/);
  assert.doesNotMatch(group(drawn, 'covered-refuse').props.class, /taken/);
});

test('should draw again only what has changed', () => {
  const model = read(large(500));
  const before = draw(model, { counts: new Map([['task-7', { active: 1 }]]) });

  const after = draw(model, { counts: new Map([['task-7', { active: 2 }]]), taken: new Set(['task-7-task-8']) });

  assert.deepEqual(after.filter((one, at) => one !== before[at]).map((one) => one.key), ['task-7-task-8', 'task-7']);
});

test('should draw sub-processes below what is in them', () => {
  const inner = service('inner', 'Inner', 200, 100);
  const outer = { ...part('outer', 'Outer', 'subProcess', 200, 100), x: 50, y: 20, width: 300, height: 160 };

  const order = draw(read(bpmn('nested', 'Nested', [inner, outer], [])), {}).map((one) => one.key);

  assert.deepEqual(order, ['outer', 'inner']);
});

test('should show a model whose prefixes are others, and one without a diagram', () => {
  const renamed = CLAIM.replaceAll('bpmn:', 'b:').replaceAll('xmlns:bpmn=', 'xmlns:b=');

  assert.equal(read(renamed).shapes.length, 12);
  assert.deepEqual(extent(read('<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="a"/></definitions>')), { x: 0, y: 0, width: 0, height: 0 });
});

test('should hold all labels in what is seen', () => {
  const box = extent({ shapes: [], edges: [{ id: 'a', type: 'sequenceFlow', name: 'x', isDefault: false, isConditional: false, points: [{ x: 10, y: 10 }, { x: 50, y: 10 }], label: { x: 20, y: -30, width: 90, height: 14 } }] });

  assert.deepEqual(box, { x: 10, y: -30, width: 100, height: 40 });
});

test('should wrap text into its width and cut what is too much', () => {
  const lines = wrap('Ask the customer for a Donaudampfschifffahrtsgesellschaftskapitänsmütze today', 90, 3, 12);

  assert.equal(lines.length, 3);
  assert.ok(lines.every((line) => widthOf(line, 12) <= 100));
  assert.match(lines[2] ?? '', /…$/);
});

test('should draw 500 elements again within a frame', () => {
  const model = read(large(500));
  draw(model, {});

  // The best of many: the machine may be busy with something else.
  const tookMs = Array.from({ length: 40 }, (_, at) => {
    const started = performance.now();
    draw(model, { counts: new Map([['task-5', { active: at }]]) });
    return performance.now() - started;
  });

  assert.ok(Math.min(...tookMs) < 16, `took ${Math.min(...tookMs)} ms`);
});

test('should keep the inside of a collapsed sub-process apart', () => {
  const xml = bpmn('outer', 'Outer', [{ ...part('sub', 'Check', 'subProcess', 200, 100), inside: '<bpmn:task id="in-it" name="In it"/>' }], [])
    .replace('</bpmn:definitions>', '<bpmndi:BPMNDiagram><bpmndi:BPMNPlane bpmnElement="sub"><bpmndi:BPMNShape bpmnElement="in-it"><dc:Bounds x="1" y="2" width="100" height="80"/></bpmndi:BPMNShape></bpmndi:BPMNPlane></bpmndi:BPMNDiagram></bpmn:definitions>');

  const model = read(xml);

  assert.deepEqual(model.shapes.map((one) => one.id), ['sub']);
  assert.deepEqual(model.inner.map((one) => [one.name, one.shapes.map((shape) => shape.id)]), [['Check', ['in-it']]]);
  assert.equal(model.nodes.get('in-it')?.parent, 'sub');
});
