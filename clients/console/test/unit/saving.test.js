// The library is the real bpmn-moddle. It must read from a saved file the model that it has written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BpmnModdle } from 'bpmn-moddle';
import { withJsonValue } from '../../src/editor/saving/json-file.ts';
import { Undoing } from '../../src/editor/saving/undoing.ts';
import { XmlFile } from '../../src/editor/saving/xml-file.ts';
import { changedLines } from '../support/losses.js';
import { SEED } from '../support/seed.js';

let state = SEED;
const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
const pick = (items) => items[below(items.length)];
const some = (most, make) => Array.from({ length: below(most + 1) }, (_, at) => make(at));
const words = () => `w${some(4, () => pick([...'<>&"\'ü😀#\\{,', ']]>', '$&', ' a', '\nb'])).join('')}`;

const BPMN = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const moddle = new BpmnModdle();
// The editor has the browser respell a file first.
const read = async (xml) => (await moddle.fromXML(xml.replaceAll(' = ', '='))).rootElement;
const write = async (model) => (await moddle.toXML(model, { format: true })).xml;
const meaningOf = (model) => JSON.stringify(model, (_, one) => (Array.isArray(one) && !one.length ? undefined : one));

/** A model in one of the ways that people spell it. Each element starts with `line`. */
function randomModel() {
  const [prefix, quote, end, step] = [pick(['', 'b:']), pick(`"'`), pick(['/>', ' />']), pick(['', '\t', '    '])];
  const escape = (text) => text.replace(/[<>&"'\n]/g, (one) => `&#x${one.charCodeAt(0).toString(16)};`);
  const line = (depth) => step && `\n${step.repeat(depth)}`;
  function element(depth, name, attributes, children = []) {
    const spelled = Object.entries(attributes).map(
      ([key, value]) => ` ${key}${pick(['=', ' = '])}${quote}${escape(value)}${quote}`,
    );
    const start = `${line(depth)}<${prefix}${name}${(below(2) ? spelled : spelled.reverse()).join('')}`;
    const content = Array.isArray(children) ? children.length && children.join('') + line(depth) : children;
    return content ? `${start}>${content}</${prefix}${name}>` : start + end;
  }
  const note = () => element(3, 'documentation', {}, below(2) ? escape(words()) : '<![CDATA[a < b]]>');
  const node = (at) =>
    element(2, pick(['task', 'userTask', 'sequenceFlow']), { id: `n${at}`, name: words() }, some(2, note));
  const annotations = some(1, () => element(2, 'textAnnotation', { id: 'annotation' }));
  const process = element(1, 'process', { id: 'p' }, [...annotations, node('first'), ...some(6, node)]);
  return element(0, 'definitions', { id: 'all', [prefix ? 'xmlns:b' : 'xmlns']: BPMN }, [process]).trim();
}

const CHANGES = [
  (nodes) => (pick(nodes).name = words()),
  (nodes) => delete pick(nodes).name,
  (nodes) => (pick(nodes).id += 'x'),
  (nodes) => nodes.length > 1 && nodes.splice(below(nodes.length), 1),
  (nodes) => nodes.splice(below(nodes.length), 0, ...nodes.splice(below(nodes.length), 1)),
  (nodes) => pick(nodes).get('documentation').reverse(),
  (nodes) => pick(nodes).get('documentation').pop(),
  (nodes) => pick(nodes).documentation?.forEach((one) => (one.text += words())),
  (nodes) =>
    pick(nodes)
      .get('documentation')
      .unshift(moddle.create('bpmn:Documentation', { text: words() })),
  (nodes) => {
    const conditionExpression = moddle.create('bpmn:FormalExpression', { body: words() });
    nodes.splice(below(nodes.length), 0, moddle.create('bpmn:SequenceFlow', { id: `f${state}`, conditionExpression }));
  },
];

test(`should write any changes of a model into its text (seed ${SEED})`, async () => {
  for (let round = 0; round < 300; round++) {
    const text = randomModel();
    const model = await read(text);
    const file = new XmlFile(`<!-- kept -->${text}`, await write(model));
    const saved = async () => file.textOf(await write(model));
    assert.equal(await saved(), `<!-- kept -->${text}`);

    const nodes = model.rootElements[0].flowElements;
    pick(nodes).name = `changed ${words()}`;
    assert.equal(changedLines(`<!-- kept -->${text}`, await saved()), 2, text);

    for (let count = below(6); count >= 0; count--) pick(CHANGES)(nodes);
    const result = await saved();
    assert.ok(result.startsWith('<!-- kept -->'), `The library's output was used for ${text}`);
    assert.equal(
      meaningOf(await read(await write(await read(result)))),
      meaningOf(await read(await write(model))),
      result,
    );
  }
});

const saved = (text, baseline, ...change) => new XmlFile(text, baseline).textOf(baseline.replace(...change));

test('should write new parts with the indentation, the quotes and the prefixes of the file', () => {
  const text = `<m:a xmlns:m='urn:m'>\n\t<m:b id='1'/>\n</m:a>\n`;
  const now = '<a xmlns="urn:m" xmlns:z="urn:z"><b id="1" name="it\'s"><c><z:d /></c></b></a>';
  assert.equal(
    new XmlFile(text, '<a xmlns="urn:m"><b id="1" /></a>').textOf(now),
    `<m:a xmlns:m='urn:m' xmlns:z="urn:z">\n\t<m:b id='1' name='it&#39;s'>\n\t\t<m:c>\n\t\t\t<z:d/>\n\t\t</m:c>\n\t</m:b>\n</m:a>\n`,
  );
  const taken = '<a xmlns:z="urn:other"/>';
  assert.equal(
    new XmlFile(taken, taken).textOf('<a xmlns:z="urn:z"><z:d/></a>'),
    '<a xmlns:z="urn:other">\n  <z_:d xmlns:z_="urn:z"/>\n</a>',
  );
});

test('should keep the spelling of the unchanged lines of a text', () => {
  assert.equal(saved('<a>x > 1\ny > 2</a>', '<a>x &gt; 1\ny &gt; 2</a>', '2', '3'), '<a>x > 1\ny &gt; 3</a>');
  assert.equal(saved('<a><![CDATA[x < 1]]></a>', '<a>x &lt; 1</a>', '1', '2'), '<a><![CDATA[x < 2]]></a>');
});

test('should store what opening has added only when it is changed or referred to, and then completely', () => {
  const text = '<a><b n="1"/><c/></a>';
  const baseline = '<a><b id="b" n="1"/><c id="c"/><layout of="b" x="5"/><layout x="6"/></a>';
  assert.equal(saved(text, baseline, 'n="1"', 'n="2"'), '<a><b n="2"/><c/></a>');
  assert.equal(saved(text, baseline, 'n="1"', 'n="#c"'), '<a><b n="#c"/><c id="c"/></a>');
  assert.equal(saved(text, baseline, '6', '7'), '<a><b n="1" id="b"/><c/><layout of="b" x="5"/><layout x="7"/></a>');
});

test('should store the additions if opening has moved a part of the file into them', () => {
  const baseline = '<a n="1"><main/><own><shape id="s"/></own></a>';
  assert.equal(saved('<a n="1"><main><shape id="s"/></main></a>', baseline, '1', '2'), baseline.replace('1', '2'));
});

test("should use the library's output if the text cannot be changed to mean the same", () => {
  assert.equal(saved('<!DOCTYPE a [<!ENTITY e "1">]><a n="&e;"/>', '<a n="1" />', '1', '2'), '<a n="2" />');
  // The library has put the rules into another order, which the editor shows.
  const baseline = '<a n="1"><rule id="y"/><rule id="x"/></a>';
  assert.equal(saved('<a n="1"><rule id="x"/><rule id="y"/></a>', baseline, '1', '2'), baseline.replace('1', '2'));
});

const randomValue = (depth) =>
  pick([
    words,
    () => pick([null, true, -1.5, 100]),
    () => some(depth, () => randomValue(depth - 1)),
    () => Object.fromEntries(some(depth, () => [pick(['id', 'a', words()]), randomValue(depth - 1)])),
  ])();

function changed(value) {
  if (!below(6)) return randomValue(2);
  if (!value || typeof value !== 'object') return value;
  const entries = Object.entries(value).flatMap(([name, one]) => (below(6) ? [[name, changed(one)]] : []));
  if (!below(3)) entries.splice(below(entries.length + 1), 0, [words(), randomValue(2)]);
  return Array.isArray(value) ? entries.map(([, one]) => one) : Object.fromEntries(entries);
}

test(`should write any changes of a JSON value into its text (seed ${SEED})`, () => {
  for (let round = 0; round < 500; round++) {
    const value = { id: 'a', components: some(4, () => randomValue(4)) };
    const plain = JSON.stringify(value, null, pick([0, 1, 4, '\t']));
    const text = ` ${pick([plain, plain.replaceAll(',\n', ' ,\n').replaceAll('ü', '\\u00fc').replaceAll('100', '1e2')])}`;
    assert.equal(withJsonValue(text, value), text);
    assert.equal(withJsonValue(text, { ...value, id: 'b' }), text.replace('"a"', '"b"'));

    const now = { ...value, components: changed(value.components) };
    const result = withJsonValue(text, now);
    assert.ok(result.startsWith(' '), `Plain JSON was used for ${text}`);
    assert.deepEqual(JSON.parse(result), now);
    const indented = (one) => JSON.stringify(one, null, 2);
    assert.equal(withJsonValue(indented(value), now), indented(now));
  }
});

test('should not take changes for undone once their stack has been cleared', () => {
  const undoing = new Undoing();
  const listeners = {};
  let depth = 0;
  undoing.watch({
    on: (event, _, listener) => (listeners[event] = listener),
    get: () => ({ canUndo: () => depth > 0 }),
  });
  function after(trigger) {
    depth += trigger === 'undo' ? -1 : 1;
    listeners['commandStack.changed']({ trigger });
    return undoing.isComplete;
  }
  listeners['diagram.clear']();
  assert.deepEqual(['execute', 'execute', 'undo', 'undo', 'redo'].map(after), [false, false, false, true, false]);
  depth = 0;
  listeners['diagram.clear']();
  assert.deepEqual(['execute', 'undo'].map(after), [false, false]);
});
