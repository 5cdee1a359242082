// Finds the incidents that came back after a batch of retries.
import { search } from '../../api/client';
import type { BatchOperation, BatchOperationItem, Incident } from '../../api/types';

const MOST_REJECTED = 1000;

/**
 * Counts the instances of a batch that have a new incident. An incident whose retry was rejected has not come back.
 * Beyond `MOST_REJECTED` rejections, the count is a lower bound.
 */
export async function countCameBack({ batchOperationKey, operationsFailedCount }: BatchOperation, find = search) {
  const withIncident = { batchOperationKey, errorMessage: { $exists: true } };
  const count = async (filter: object) => (await find('process-instances', { filter, limit: 1 })).page;
  if (!operationsFailedCount) return count(withIncident);
  const { items: rejected } = await find<BatchOperationItem>('batch-operation-items', {
    filter: { batchOperationKey, state: 'FAILED' },
    limit: MOST_REJECTED,
  });
  if (!rejected.length) return undefined;
  const instances = [...new Set(rejected.map((one) => one.processInstanceKey))];
  const [others, beside] = await Promise.all([
    count({ ...withIncident, processInstanceKey: { $notIn: instances } }),
    find<Incident>('incidents', {
      filter: {
        state: 'ACTIVE',
        processInstanceKey: { $in: instances },
        incidentKey: { $notIn: rejected.map((one) => one.itemKey) },
      },
      limit: MOST_REJECTED,
    }),
  ]);
  const unread = operationsFailedCount - rejected.length;
  const withBoth = new Set(beside.items.map((one) => one.processInstanceKey)).size;
  return { ...others, totalItems: Math.max(0, others.totalItems + withBoth - unread) };
}
