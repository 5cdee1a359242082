// Small models for tests and pictures, written as lists of elements and flows.

/**
 * @typedef {{id: string, type: string, name: string, x: number, y: number, width: number, height: number, inside?: string, attributes?: string, extension?: string, host?: string}} Part
 * @typedef {{from: string, to: string, name?: string, condition?: string, points?: [number, number][]}} Flow
 */

/** @param {string} text */
const escape = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** @param {string} id @param {string} name @param {string} type @param {number} x @param {number} y of its middle @param {string} [inside] @param {string} [extension] @returns {Part} */
export function part(id, name, type, x, y, inside = '', extension = '') {
  const [width, height] = /Event$/.test(type) ? [36, 36] : /Gateway$/.test(type) ? [50, 50] : [110, 80];
  return { id, name, type, x: x - width / 2, y: y - height / 2, width, height, inside, extension };
}

/** @param {string} id @param {string} name @param {number} x @param {number} y @param {string} [inside] */
export const service = (id, name, x, y, inside = '') =>
  part(id, name, 'serviceTask', x, y, inside, `<zeebe:taskDefinition type="${id}" retries="3"/>`);

/** @param {string} id @param {string} name @param {Part[]} parts @param {Flow[]} flows @param {string} [further] definitions beside the process */
export function bpmn(id, name, parts, flows, further = '') {
  const at = (/** @type {string} */ one) => /** @type {Part} */ (parts.find((each) => each.id === one));
  const elements = parts.map((one) => {
    const extension = one.extension ? `<bpmn:extensionElements>${one.extension}</bpmn:extensionElements>` : '';
    return `<bpmn:${one.type} id="${one.id}" name="${escape(one.name)}" ${one.host ? `attachedToRef="${one.host}"` : ''} ${one.attributes ?? ''}>${extension}${one.inside}</bpmn:${one.type}>`;
  });
  const arrows = flows.map(({ from, to, name: label = '', condition }) => {
    const when = condition
      ? `<bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${escape(condition)}</bpmn:conditionExpression>`
      : '';
    return `<bpmn:sequenceFlow id="${from}-${to}" name="${escape(label)}" sourceRef="${from}" targetRef="${to}">${when}</bpmn:sequenceFlow>`;
  });
  const shapes = parts.map(
    ({ id: one, x, y, width, height }) =>
      `<bpmndi:BPMNShape id="${one}-shape" bpmnElement="${one}"><dc:Bounds x="${x}" y="${y}" width="${width}" height="${height}"/></bpmndi:BPMNShape>`,
  );
  const edges = flows.map(({ from, to, points }) => {
    const way = points ?? line(at(from), at(to));
    return `<bpmndi:BPMNEdge id="${from}-${to}-edge" bpmnElement="${from}-${to}">${way.map(([x, y]) => `<di:waypoint x="${x}" y="${y}"/>`).join('')}</bpmndi:BPMNEdge>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
  xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="definitions" targetNamespace="https://skep.io/test">
<bpmn:process id="${id}" name="${escape(name)}" isExecutable="true">${[...elements, ...arrows].join('\n')}</bpmn:process>${further}
<bpmndi:BPMNDiagram id="diagram"><bpmndi:BPMNPlane id="plane" bpmnElement="${id}">${[...shapes, ...edges].join('\n')}</bpmndi:BPMNPlane></bpmndi:BPMNDiagram></bpmn:definitions>`;
}

/** Straight, or with a corner. @param {Part} from @param {Part} to @returns {[number, number][]} */
function line(from, to) {
  const [fromY, toY] = [from.y + from.height / 2, to.y + to.height / 2];
  const right = from.x + from.width;
  if (Math.abs(fromY - toY) < 2)
    return [
      [right, fromY],
      [to.x, toY],
    ];
  const middle = from.x + from.width / 2;
  if (/Gateway|boundary/.test(from.type))
    return [
      [middle, toY > fromY ? from.y + from.height : from.y],
      [middle, toY],
      [to.x, toY],
    ];
  const end = to.x + to.width / 2;
  return [
    [right, fromY],
    [end, fromY],
    [end, toY > fromY ? to.y : to.y + to.height],
  ];
}

/** What the pictures in the manual show. */
export const CLAIM = bpmn(
  'travel-claim',
  'Travel claim',
  [
    part('received', 'Claim received', 'startEvent', 120, 220),
    service('check-policy', 'Check policy', 250, 220),
    { ...part('covered', 'Covered?', 'exclusiveGateway', 370, 220), attributes: 'default="covered-refuse"' },
    part(
      'assess',
      'Assess the damage',
      'userTask',
      500,
      220,
      '',
      '<zeebe:userTask/><zeebe:formDefinition formId="assessment"/><zeebe:assignmentDefinition candidateGroups="assessors"/>',
    ),
    {
      ...part(
        'reminder',
        'Two days',
        'boundaryEvent',
        530,
        260,
        '<bpmn:timerEventDefinition id="two-days"><bpmn:timeDuration xsi:type="bpmn:tFormalExpression">P2D</bpmn:timeDuration></bpmn:timerEventDefinition>',
      ),
      host: 'assess',
      attributes: 'cancelActivity="false"',
    },
    service('remind', 'Remind the assessor', 640, 350),
    part('reminded', 'Reminded', 'endEvent', 760, 350),
    part(
      'documents',
      'Receipts arrived',
      'intermediateCatchEvent',
      640,
      220,
      '<bpmn:messageEventDefinition id="receipts-arrived" messageRef="receipts"/>',
    ),
    service('pay', 'Pay out', 770, 220),
    part('settled', 'Claim settled', 'endEvent', 900, 220),
    service('refuse', 'Send refusal', 500, 90),
    part('refused', 'Claim refused', 'endEvent', 640, 90),
  ],
  [
    { from: 'received', to: 'check-policy' },
    { from: 'check-policy', to: 'covered' },
    { from: 'covered', to: 'assess', name: 'Yes', condition: '=covered' },
    { from: 'covered', to: 'refuse', name: 'No' },
    { from: 'refuse', to: 'refused' },
    { from: 'assess', to: 'documents' },
    { from: 'reminder', to: 'remind' },
    { from: 'remind', to: 'reminded' },
    { from: 'documents', to: 'pay' },
    { from: 'pay', to: 'settled' },
  ],
  '<bpmn:message id="receipts" name="receipts"><bpmn:extensionElements><zeebe:subscription correlationKey="=claim"/></bpmn:extensionElements></bpmn:message>',
);

export const ASSESSMENT = JSON.stringify({
  id: 'assessment',
  type: 'default',
  schemaVersion: 18,
  components: [
    { type: 'text', id: 'intro', text: '## Damage\nLook at the pictures that the traveller sent.' },
    { type: 'textfield', id: 'traveller', key: 'traveller', label: 'Traveller', disabled: true },
    { type: 'number', id: 'damage', key: 'damage', label: 'Damage in EUR', validate: { required: true, min: 0 } },
    {
      type: 'radio',
      id: 'cause',
      key: 'cause',
      label: 'Cause',
      values: [
        { label: 'Delay', value: 'delay' },
        { label: 'Lost luggage', value: 'luggage' },
        { label: 'Illness', value: 'illness' },
      ],
      validate: { required: true },
    },
    { type: 'datetime', id: 'happened', key: 'happened', dateLabel: 'Happened on', subtype: 'date' },
    { type: 'checkbox', id: 'plausible', key: 'plausible', label: 'The story is plausible' },
    { type: 'textarea', id: 'note', key: 'note', label: 'Note for the file' },
  ],
});

/** A process of one task with a form. @param {string} id @param {string} formId */
export const withForm = (id, formId) =>
  bpmn(
    id,
    id,
    [
      part('start', 'Start', 'startEvent', 60, 100),
      part('task', 'Review', 'userTask', 200, 100, '', `<zeebe:userTask/><zeebe:formDefinition formId="${formId}"/>`),
    ],
    [{ from: 'start', to: 'task' }],
  );

export const ORDER_FORM = JSON.stringify({
  id: 'order',
  type: 'default',
  schemaVersion: 18,
  components: [
    { type: 'text', text: '# Order {{order.id}}' },
    { type: 'select', key: 'depot', label: 'Depot', valuesExpression: '=depots[open].city' },
    {
      type: 'group',
      path: 'order',
      label: 'Order',
      components: [
        {
          type: 'dynamiclist',
          path: 'lines',
          label: 'Lines',
          components: [
            { type: 'textfield', key: 'sku', label: 'Article' },
            { type: 'number', key: 'count', label: 'Count' },
            {
              type: 'textfield',
              key: 'why',
              label: 'Why so many',
              conditional: { hide: '=this.count = null or this.count < 10' },
              validate: { required: true },
            },
          ],
        },
        { type: 'checkbox', key: 'urgent', label: 'Urgent' },
      ],
    },
  ],
});

/** A model with this many tasks in rows, to see that large ones stay fluent. @param {number} count */
export function large(count) {
  const parts = [part('start', 'Start', 'startEvent', 60, 100)];
  /** @type {Flow[]} */
  const flows = [];
  for (let at = 0; at < count - 2; at++) {
    parts.push(
      service(`task-${at}`, `Step ${at + 1} of the long way`, 200 + (at % 25) * 170, 100 + Math.floor(at / 25) * 140),
    );
    flows.push({ from: at ? `task-${at - 1}` : 'start', to: `task-${at}` });
  }
  const last = /** @type {Part} */ (parts.at(-1));
  parts.push(part('end', 'End', 'endEvent', last.x + 220, last.y + 40));
  flows.push({ from: last.id, to: 'end' });
  return bpmn('large', 'Large', parts, flows);
}

/** @param {string} id @param {string[]} inputs @param {string[]} outputs @param {string} note */
const rule = (id, inputs, outputs, note) =>
  `<rule id="${id}"><description>${note}</description>${inputs.map((text) => `<inputEntry><text>${escape(text)}</text></inputEntry>`).join('')}${outputs.map((text) => `<outputEntry><text>${escape(text)}</text></outputEntry>`).join('')}</rule>`;

export const PAYOUT = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="payouts" name="Payouts" namespace="https://skep.io/test"><decision id="payout" name="Payout"><decisionTable id="table" hitPolicy="FIRST">
<input id="i1" label="Damage"><inputExpression typeRef="number"><text>damage</text></inputExpression></input><input id="i2" label="Cause"><inputExpression typeRef="string"><text>cause</text></inputExpression></input>
<output id="o1" label="Share" name="share" typeRef="number"/><output id="o2" label="Paid by" name="by" typeRef="string"/>
${rule('r1', ['< 50', ''], ['1', '"voucher"'], 'Not worth a look')}${rule('r2', ['[50..5000]', '"luggage","delay"'], ['0.8', '"transfer"'], '')}${rule('r3', ['', ''], ['0.5', '"transfer"'], 'Everything else')}
</decisionTable></decision></definitions>`;

/** The text of a file, in the encoding that it declares. */
export function decodeXml(bytes) {
  const declared = /^<\?xml[^>]*encoding=["']([^"']+)/.exec(bytes.toString('latin1', 0, 100))?.[1];
  const marked = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)];
  return new TextDecoder(marked ?? declared ?? 'utf-8').decode(bytes);
}
