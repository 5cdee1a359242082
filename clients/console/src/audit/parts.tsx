// The parts of an entry that all lists of the audit log show alike.
import type { AuditLog } from '../api/types';
import { to } from '../app/address';
import { releaseLink } from '../rollout/releases';
import { counted } from '../ui/format';
import { PageLink } from '../ui/PageLink';
import { UserName } from '../ui/UserName';
import { outcome, releaseKey } from './wording';

/** @param isNamed whether to show the display name of a user */
export const Actor = ({ entry, isNamed }: { entry: AuditLog; isNamed?: boolean }) => (
  <>
    {!entry.actorId && <span class="quiet">Unknown</span>}
    {entry.actorId && (isNamed && entry.actorType !== 'CLIENT' ? <UserName id={entry.actorId} /> : entry.actorId)}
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

/** A link to the release that an entry is about. */
export function ReleaseLink({ entry }: { entry: AuditLog }) {
  const key = releaseKey(entry);
  return key ? <PageLink href={releaseLink(key)}>release {key}</PageLink> : null;
}
