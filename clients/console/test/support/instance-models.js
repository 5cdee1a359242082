// Models for the tests of diagrams and of an instance's page.
import { bpmn, part, service } from './models.js';

const extension = (content) => `<bpmn:extensionElements>${content}</bpmn:extensionElements>`;
const timer = (duration) =>
  `<bpmn:timerEventDefinition><bpmn:timeDuration>${duration}</bpmn:timeDuration></bpmn:timerEventDefinition>`;
const message = (id) =>
  `<bpmn:message id="${id}" name="${id}">${extension('<zeebe:subscription correlationKey="=order"/>')}</bpmn:message>`;
const loop = (collection) =>
  `<bpmn:multiInstanceLoopCharacteristics>${extension(
    `<zeebe:loopCharacteristics inputCollection="${collection}" inputElement="item"/>`,
  )}</bpmn:multiInstanceLoopCharacteristics>`;
const start = part('start', 'Start', 'startEvent', 60, 100);

/** A start, and the parts one after the other. */
const chain = (id, name, ...parts) =>
  bpmn(
    id,
    name,
    [start, ...parts],
    parts.map((one, at) => ({ from: parts[at - 1]?.id ?? 'start', to: one.id })),
  );

/** One task whose job has the type `id`-job. */
export const oneTask = (id, name = 'Work') => chain(id, id, service(`${id}-job`, name, 200, 100));

/** The worker gets `iban` as `account`. */
export const MAPPED = chain(
  'mapped',
  'Mapped',
  part(
    'pay',
    'Pay',
    'serviceTask',
    200,
    100,
    '',
    '<zeebe:taskDefinition type="transfer"/><zeebe:ioMapping><zeebe:input source="=iban" target="account"/></zeebe:ioMapping>',
  ),
);

/** Stops unless `amount` is a number, and ends otherwise. */
export const PRICED = chain(
  'priced',
  'Priced',
  part(
    'tax',
    'Add tax',
    'scriptTask',
    200,
    100,
    '',
    '<zeebe:script expression="=assert(amount * 2, amount instance of number)" resultVariable="total"/>',
  ),
  part('end', 'Priced', 'endEvent', 340, 100),
);

/** Adds a fee to `total`, and stops at a gateway whose condition has a misspelled name. */
export const MISSPELLED = bpmn(
  'misspelled',
  'Misspelled',
  [
    start,
    part(
      'fee',
      'Add fee',
      'scriptTask',
      200,
      100,
      '',
      '<zeebe:script expression="=total + 5" resultVariable="total"/>',
    ),
    service('quote', 'Quote', 360, 100),
    part('choice', 'Kind?', 'exclusiveGateway', 500, 100),
    part('large', 'Large', 'endEvent', 620, 100),
    part('other', 'Other', 'endEvent', 620, 200),
  ],
  [
    { from: 'start', to: 'fee' },
    { from: 'fee', to: 'quote' },
    { from: 'quote', to: 'choice' },
    { from: 'choice', to: 'large', condition: '=total > 100' },
    { from: 'choice', to: 'other', condition: '=knid = "b"' },
  ],
);

export const MANY = chain(
  'many',
  'Many letters',
  service('send', 'Send', 200, 100, loop('=for i in 1..count return &quot;letter-&quot; + string(i)')),
);

/** For each of two items a collapsed sub-process, which has a diagram of its own and a task in the model's colours. */
export const COLLAPSED = chain(
  'collapsed',
  'Orders',
  part(
    'payment',
    'Take the payment',
    'subProcess',
    200,
    100,
    `${loop('=[&quot;Bern&quot;, &quot;Rome&quot;]')}<bpmn:startEvent id="in"/>
    <bpmn:sequenceFlow id="in-charge" sourceRef="in" targetRef="charge"/>
    <bpmn:serviceTask id="charge" name="Charge"><bpmn:documentation>Charges the card.</bpmn:documentation>
    ${extension('<zeebe:taskDefinition type="charge"/>')}</bpmn:serviceTask>`,
  ),
  service('ship', 'Ship', 360, 100),
)
  .replace(
    '</bpmn:definitions>',
    `<bpmndi:BPMNDiagram id="inner"><bpmndi:BPMNPlane id="inner-plane" bpmnElement="payment">
    <bpmndi:BPMNShape id="in-shape" bpmnElement="in"><dc:Bounds x="42" y="82" width="36" height="36"/></bpmndi:BPMNShape>
    <bpmndi:BPMNShape id="charge-shape" bpmnElement="charge"><dc:Bounds x="150" y="60" width="100" height="80"/></bpmndi:BPMNShape>
    <bpmndi:BPMNEdge id="in-edge" bpmnElement="in-charge"><di:waypoint x="78" y="100"/><di:waypoint x="150" y="100"/></bpmndi:BPMNEdge>
    </bpmndi:BPMNPlane></bpmndi:BPMNDiagram></bpmn:definitions>`,
  )
  .replace(
    /id="(ship|charge)-shape"/g,
    '$& xmlns:bioc="http://bpmn.io/schema/bpmn/biocolor/1.0" bioc:fill="#c8e6c9" bioc:stroke="#205022"',
  );

const eventSubProcess = (id, name, definition) => ({
  ...part(id, name, 'subProcess', 200, 300, `<bpmn:startEvent id="${id}-start">${definition}</bpmn:startEvent>`),
  attributes: 'triggeredByEvent="true"',
});
const boundary = (id, name, definition) => ({ ...part(id, name, 'boundaryEvent', 200, 140, definition), host: 'pack' });

/** It has no diagram. */
export const WAITS = bpmn(
  'waits',
  'Waits',
  [
    start,
    part('pack', 'Pack', 'userTask', 200, 100, '', '<zeebe:userTask/>'),
    boundary('on-change', 'Changed', '<bpmn:messageEventDefinition messageRef="changed"/>'),
    boundary('on-delay', 'Two days', timer('P2D')),
    boundary('on-recall', 'Recalled', '<bpmn:signalEventDefinition signalRef="recall"/>'),
    part('end', 'End', 'endEvent', 400, 200),
    eventSubProcess('withdrawal', 'On withdrawal', '<bpmn:messageEventDefinition messageRef="withdrawn"/>'),
    eventSubProcess('deadline', 'On deadline', timer('P9D')),
  ],
  [{ from: 'start', to: 'pack' }, ...['on-change', 'on-delay', 'on-recall'].map((from) => ({ from, to: 'end' }))],
  `${message('changed')}${message('withdrawn')}<bpmn:signal id="recall" name="recall"/>`,
).replace(/<bpmndi:BPMNDiagram.*<\/bpmndi:BPMNDiagram>/s, '');

export const CALLER = chain(
  'caller',
  'Caller',
  part('call', 'Have it checked', 'callActivity', 200, 100, '', '<zeebe:calledElement processId="callee"/>'),
);

/** Two versions of one process; the second has its first task under another id. */
export const VERSIONS = ['review', 'inspect'].map((id) =>
  chain(
    'moving',
    'Moving',
    service(id, id === 'review' ? 'Review' : 'Inspect', 200, 100),
    service('file', 'File', 360, 100),
  ),
);
