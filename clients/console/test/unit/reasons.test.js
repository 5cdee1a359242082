import assert from 'node:assert/strict';
import { test } from 'node:test';
import { looksOf } from '../../src/diagram/looks.ts';
import { reasonsOf } from '../../src/pages/instance/reasons.ts';

const NOW = Date.parse('2026-05-01T12:00:00Z');
const NOTHING = { incidents: [], jobs: [], tasks: [], messages: [], timers: [], states: [], called: [] };

const node = (id, type, parent, more) => [id, { id, type, parent, name: '', details: {}, interrupting: true, ...more }];
const nodes = new Map([
  node('order', 'process', ''),
  node('payment', 'subProcess', 'order'),
  node('pay', 'serviceTask', 'payment'),
  node('late', 'boundaryEvent', 'payment', { attachedTo: 'pay', interrupting: false }),
  node('answer', 'intermediateCatchEvent', 'order'),
  node('on-stop', 'subProcess', 'order', { isEventSubProcess: true, name: 'On stop' }),
  node('stop', 'startEvent', 'on-stop', { details: { signal: 'stop' } }),
]);
const own = { elementInstanceKey: '1' };
const job = (more) => ({
  ...own,
  jobKey: '7',
  type: 'pay',
  retries: 3,
  state: 'CREATED',
  kind: 'BPMN_ELEMENT',
  ...more,
});
const told = (elementId, waits, active = []) =>
  reasonsOf(
    { ...own, elementId },
    { ...NOTHING, ...waits },
    { nodes, isActive: (id) => active.includes(id), nowMs: NOW },
  )
    .map((reason) => reason.text)
    .join('; ');

test('should say which job waits for a worker, and who has it', () => {
  const of = (more) => told('pay', { jobs: [job(more)] });

  assert.equal(of({}), 'Waiting for a worker to activate the job “pay”, 3 retries left');
  assert.equal(
    of({ worker: 'w1', deadline: '2026-05-01T12:00:30Z' }),
    'Worker “w1” activated the job “pay”, which times out in 30 s',
  );
  assert.equal(
    of({ state: 'FAILED', retries: 1, errorMessage: 'no money' }),
    'Waiting for a worker to retry the job “pay”, 1 retry left. Last error: no money',
  );
  assert.match(of({ kind: 'TASK_LISTENER', listenerEventType: 'CREATING' }), /task listener “pay” \(creating\)/);
});

test('should name an incident in place of its job', () => {
  const incidents = [{ at: '1', jobKey: '7', errorMessage: 'no money' }];

  assert.equal(told('pay', { jobs: [job({ retries: 0 })], incidents }), 'no money');
});

test('should tell what an element waits for from what accompanies it', () => {
  const at = (elementId) => ({ messages: [{ ...own, messageName: 'paid', correlationKey: 'o-1', elementId }] });

  assert.equal(told('answer', at('answer')), 'Waiting for the message “paid” with correlation key “o-1”');
  assert.match(told('gateway', at('answer')), /^Waiting for the first of several events: the message/);
  assert.match(told('pay', at('late')), /^Boundary event: message .* \(late\)$/);
});

test('should say who has to do a task, and until when', () => {
  const task = { ...own, candidateGroups: ['assessors'], candidateUsers: ['ada'], dueDate: '2026-05-01T13:00:00Z' };

  assert.equal(told('pay', { tasks: [task] }), 'Waiting for ada or the group assessors to claim the task, due in 1 h');
  assert.equal(
    told('pay', { tasks: [{ ...task, assignee: 'bob', dueDate: null }] }),
    'Waiting for bob to complete the task',
  );
});

test('should tell a timer once, with its time and repetitions', () => {
  const states = [{ ...own, elementId: 'answer', details: { waitStateType: 'TIMER', dueDate: NOW + 90_000 } }];
  const timers = [{ ...own, elementId: 'answer', dueDate: '2026-05-01T12:01:30Z', repetitions: 3 }];

  assert.match(told('answer', { states }), /^Waiting for the timer due [^;]*, in 1 min 30 s$/);
  assert.match(
    told('answer', { states, timers }),
    /^Waiting for the timer due [^;]*, in 1 min 30 s, and 2 more times$/,
  );
});

test('should show that an instance waits for buffered messages', () => {
  const states = [{ ...own, elementId: 'order', details: { waitStateType: 'BUFFERED_MESSAGES' } }];

  assert.match(told('order', { states }), /^Waiting for other partitions to report buffered messages/);
});

test('should not promise the signal of an event sub-process once its scope is interrupted', () => {
  assert.equal(told('order', {}), 'Event subprocess: signal “stop” (On stop, interrupting)');
  assert.equal(told('order', {}, ['on-stop']), '');
});

test('should show an incident on every shape above it, beside what runs well', () => {
  const counts = (active) => new Map(Object.entries({ pay: { incidents: 1 }, payment: { active } }));
  const payment = (active) => looksOf({ counts: counts(active) }, nodes).get('payment');

  assert.deepEqual(payment(1).classes, ['is-incident']);
  assert.deepEqual(
    payment(1).badges.map((one) => one.words),
    ['1 incident'],
  );
  assert.deepEqual(
    payment(40).badges.map((one) => one.words),
    ['1 incident', '40 running'],
  );
});
