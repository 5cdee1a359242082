// The parts of an entry that all lists of the audit log show alike.
import type { AuditLog } from '../api/types';
import { to } from '../app/address';
import { counted } from '../ui/format';
import { PageLink } from '../ui/PageLink';
import { outcome } from './wording';

export const Actor = ({ entry }: { entry: AuditLog }) => (
  <>
    {entry.actorId ?? <span class="quiet">Unknown</span>}
    {entry.actorType === 'CLIENT' && <span class="quiet"> (client)</span>}
  </>
);

export const Outcome = ({ entry }: { entry: AuditLog }) => (
  <>
    <span class={`state ${entry.result === 'FAIL' ? 'stopped' : 'ended'}`}>{outcome(entry)}</span>
    {(entry.attempts ?? 0) > 1 && <span class="quiet"> {counted(entry.attempts ?? 0, 'time')}</span>}
  </>
);

/** A link to the batch operation that an entry is about, or an item of. */
export const OperationLink = ({ entry }: { entry: AuditLog }) =>
  entry.batchOperationKey ? (
    <PageLink href={to('operations', { key: entry.batchOperationKey })}>
      {entry.entityType === 'BATCH' ? entry.batchOperationKey : 'batch operation'}
    </PageLink>
  ) : null;
