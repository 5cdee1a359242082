import assert from 'node:assert/strict';
import { test } from 'node:test';
import { troublesOf } from '../../src/pages/cluster/troubles.ts';

test('should list a problem of several brokers once', () => {
  const brokers = [
    { brokerId: '0', health: 'HEALTHY', problems: ['a gateway is refused'] },
    { brokerId: '1', health: 'UNHEALTHY', problems: ['a gateway is refused', 'the disk is full'] },
    { brokerId: 'east_2', health: 'AWAY', problems: ['no response'] },
  ];

  assert.deepEqual(troublesOf({ brokers, partitions: [], exporters: [], backups: {} }), [
    'Brokers 0, 1: a gateway is refused',
    'Broker 1: the disk is full',
    'Broker east_2 is unreachable: no response',
  ]);
});
