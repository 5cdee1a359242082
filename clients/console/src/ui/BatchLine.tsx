import type { BatchOperation } from '../api/types';
import { count, words } from './format';

/** How far a command for many instances is. */
export function BatchLine({ batch }: { batch: BatchOperation }) {
  const { operationsTotalCount: total, operationsCompletedCount: done, operationsFailedCount: failed } = batch;
  return (
    <div class="batch-line">
      <strong>{words(batch.batchOperationType)}</strong>
      <progress max={total || 1} value={done + failed} aria-label="Progress" />
      <span>
        {count(done)} of {count(total)} done{failed > 0 && <span class="wrong">, {count(failed)} failed</span>}
      </span>
      <span class="quiet">{words(batch.state)}</span>
    </div>
  );
}
