import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isFinal, standingAt } from '../../src/pages/instance/replay.ts';

const PRESENT = { instance: { processInstanceKey: '0', state: 'COMPLETED', endDate: 'later' }, taken: new Set() };

const step = (kind, key, more) => ({
  kind,
  elementInstanceKey: key,
  time: null,
  flowIds: [],
  changes: [],
  incidentKey: null,
  resolvedIncidentKeys: [],
  ...more,
});
const element = (key, elementId, type = 'SERVICE_TASK') => [
  key,
  { elementInstanceKey: key, elementId, type, state: 'COMPLETED', endDate: 'later', elementInstanceScopeKey: '0' },
];

test('should count the items of a multi-instance, and not its body', () => {
  const history = {
    steps: ['STARTED', 'COMPLETED'].flatMap((kind) => ['1', '2', '3'].map((key) => step(kind, key))),
    elements: new Map([element('1', 'lines', 'MULTI_INSTANCE_BODY'), element('2', 'lines'), element('3', 'lines')]),
    incidents: new Map(),
  };
  const countsAt = (index) => standingAt(PRESENT, history, index).counts.get('lines');

  assert.equal(countsAt(0).active, 1);
  assert.equal(countsAt(2).active, 2);
  assert.equal(countsAt(5).completed, 2);
});

test('should have an incident from its step until its resolution, and end with the instance', () => {
  const history = {
    steps: [
      step('STARTED', '0'),
      step('STARTED', '1'),
      step('INCIDENT', '1', { incidentKey: '9' }),
      step('VARIABLES_SET', '0'),
      step('VARIABLES_SET', '0', { resolvedIncidentKeys: ['9'] }),
      step('COMPLETED', '1'),
      step('COMPLETED', '0'),
    ],
    elements: new Map([element('1', 'pay')]),
    incidents: new Map([['9', { incidentKey: '9', elementInstanceKey: '1', state: 'RESOLVED' }]]),
  };

  const states = history.steps.map((_, index) => {
    const { instance, waits, counts, active, past } = standingAt(PRESENT, history, index);
    return [
      instance.state,
      waits.incidents.length,
      counts.get('pay')?.incidents,
      active.length,
      isFinal(past, '1'),
    ].join();
  });

  assert.deepEqual(states, [
    'ACTIVE,0,,0,false',
    'ACTIVE,0,0,1,false',
    'ACTIVE,1,1,1,false',
    'ACTIVE,1,1,1,false',
    'ACTIVE,0,0,1,false',
    'ACTIVE,0,0,0,true',
    'COMPLETED,0,0,0,true',
  ]);
});
