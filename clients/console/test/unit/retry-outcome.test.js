import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countCameBack } from '../../src/pages/instances/retry-outcome.ts';

/** Searches the active incidents of a batch's instances. The retry of incident 10, in instance 1, was rejected. */
function searchOf(incidents) {
  const passes = (value, { $in, $notIn } = {}) => (!$in || $in.includes(value)) && !$notIn?.includes(value);
  return async (entity, { filter }) => {
    if (entity === 'batch-operation-items') return { items: [{ itemKey: '10', processInstanceKey: '1' }] };
    const items = Object.entries(incidents)
      .map(([incidentKey, processInstanceKey]) => ({ incidentKey, processInstanceKey }))
      .filter((one) => passes(one.processInstanceKey, filter.processInstanceKey))
      .filter((one) => passes(one.incidentKey, filter.incidentKey));
    return { items, page: { totalItems: new Set(items.map((one) => one.processInstanceKey)).size } };
  };
}
const cameBack = async (operationsFailedCount, incidents) =>
  (await countCameBack({ batchOperationKey: '5', operationsFailedCount }, searchOf(incidents))).totalItems;

test('should count incidents that came back beside a rejected retry', async () => {
  assert.equal(await cameBack(1, { 10: '1', 21: '2' }), 1);
  assert.equal(await cameBack(1, { 10: '1', 11: '1', 21: '2' }), 2);
});

test('should not count the incident of a rejected retry', async () => {
  assert.equal(await cameBack(1, { 10: '1' }), 0);
});

test('should count all incidents if no retry was rejected', async () => {
  assert.equal(await cameBack(0, { 11: '1', 21: '2' }), 2);
});
