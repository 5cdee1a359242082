import assert from 'node:assert/strict';
import { test } from 'node:test';
import { looksOf } from '../../src/diagram/looks.ts';
import { sentenceOf, waitsOf } from '../../src/pages/instance/reasons.ts';

const NOW = Date.parse('2026-05-01T12:00:00Z');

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
const reason = (more) => ({ elementInstanceKey: '1', relation: 'OWN', details: [], time: null, ...more });
const sentence = (more, model = nodes) => sentenceOf(reason(more), model, NOW);

test('should show the text and details of the server, whatever the code is', () => {
  assert.equal(sentence({ code: 'NEW', text: 'rain', details: ['a', 'b'] }), 'Waiting for rain; a; b');
});

test('should replace the time with a local and a relative one', () => {
  const time = '2026-05-01T12:01:30Z';

  assert.match(sentence({ text: `timer, due ${time}`, time }), /^Waiting for timer, due [^Z]* \(in 1 min 30 s\)$/);
});

test('should name the events that accompany an element', () => {
  const attached = (eventId, model) => sentence({ text: 'signal stop', relation: 'ATTACHED', eventId }, model);

  assert.equal(attached('late'), 'Boundary event: signal stop (late)');
  assert.equal(attached('stop'), 'Event subprocess: signal stop (On stop, interrupting)');
  assert.equal(attached('stop', new Map()), 'Event stop: signal stop');
  assert.equal(sentence({ text: 'x', relation: 'ALTERNATIVE' }), 'Waiting for the first of several events: x');
});

test('should show an incident in place of its job', () => {
  const reasons = [
    reason({ code: 'INCIDENT' }),
    reason({ code: 'JOB_NO_RETRIES', job: { jobKey: '7' } }),
    reason({ code: 'TIMER' }),
    reason({ code: 'MESSAGE', elementInstanceKey: '2' }),
  ];
  const codes = (incidents) => waitsOf('1', { incidents, reasons }).reasons.map((one) => one.code);

  assert.deepEqual(codes([{ at: '1', jobKey: '7' }]), ['TIMER']);
  assert.deepEqual(codes([]), ['INCIDENT', 'JOB_NO_RETRIES', 'TIMER']);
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
