import type { BatchOperation } from '../api/types';
import { count, words } from './format';

/** In the words of the buttons that lead to them, as on the command line. */
const STATES: Record<string, string> = {
  CREATED: 'Running',
  ACTIVE: 'Running',
  SUSPENDED: 'Paused',
  CANCELED: 'Stopped',
};

/** An erasure has the type of a deletion. */
export const batchName = ({ batchOperationType, isErasure }: BatchOperation) =>
  isErasure ? words(batchOperationType).replace('Delete', 'Erase') : words(batchOperationType);

/** How far a command for many instances is. */
export function BatchLine({ batch }: { batch: BatchOperation }) {
  const { operationsTotalCount: total, operationsCompletedCount: done, operationsFailedCount: failed } = batch;
  return (
    <div class="batch-line">
      <strong>{batchName(batch)}</strong>
      <progress max={total || 1} value={done + failed} aria-label="Progress" />
      {total === 0 && batch.state === 'COMPLETED' ? (
        <span>No matching items</span>
      ) : (
        <span>
          {count(done)} of {count(total)} done{failed > 0 && <span class="wrong">, {count(failed)} failed</span>}
        </span>
      )}
      <span class="quiet">{STATES[batch.state] ?? words(batch.state)}</span>
    </div>
  );
}
