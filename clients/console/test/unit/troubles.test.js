import assert from 'node:assert/strict';
import { test } from 'node:test';
import { troublesOf } from '../../src/pages/cluster/troubles.ts';

test('should list a problem of several brokers once', () => {
  const brokers = [
    { nodeId: 0, health: 'HEALTHY', problems: ['a gateway is refused'] },
    { nodeId: 1, health: 'UNHEALTHY', problems: ['a gateway is refused', 'the disk is full'] },
    { nodeId: 2, health: 'AWAY', problems: ['no response'] },
  ];

  assert.deepEqual(troublesOf({ brokers, partitions: [], exporters: [], backups: {} }), [
    'Brokers 0, 1: a gateway is refused',
    'Broker 1: the disk is full',
    'Broker 2 is unreachable: no response',
  ]);
});
