import { search } from '../api/client';
import type { AuditLog } from '../api/types';
import { useLive } from '../app/live';
import { user } from '../app/user';

type OfBatch = Pick<AuditLog, 'batchOperationKey' | 'batchOperationType'>;

/**
 * Returns a function that checks whether the audit log entry of a batch operation belongs to an erasure. Its type is
 * that of a deletion, and the erasure has an entry of its own.
 */
export function useErasures(items: OfBatch[]) {
  const deletions = items.filter((one) => one.batchOperationType === 'DELETE_PROCESS_INSTANCE');
  const $in = user().name === null ? [] : [...new Set(deletions.map((one) => one.batchOperationKey))];
  const filter = { entityDescription: { $like: 'erasure:*' }, result: 'SUCCESS', entityKey: { $in } };
  const { data } = useLive(
    async (signal) => ($in.length ? (await search<AuditLog>('audit-logs', { filter, limit: 1000, signal })).items : []),
    [String($in)],
    { poll: true, keep: true, quiet: true, concerns: () => false },
  );
  return (item: OfBatch) => !!data?.some((entry) => entry.entityKey === item.batchOperationKey);
}
