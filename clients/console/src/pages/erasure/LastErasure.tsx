// Where values of the last erasure may still be. Shows nothing if there was none.
import { get, unlessForbidden } from '../../api/client';
import type { ErasureStatus } from '../../api/types';
import { useLive } from '../../app/live';
import { ERASE } from '../../app/needs';
import { may } from '../../app/user';
import { Section } from '../../ui/Page';
import { Time } from '../../ui/Time';

export function LastErasure() {
  const { data: status } = useLive(
    async (signal) => (may(ERASE) ? unlessForbidden(get<ErasureStatus>('personal-data/erasure', signal), null) : null),
    [],
    { concerns: () => false, poll: true, everyMs: 5000 },
  );
  if (!status?.erasedAt) return null;
  return (
    <Section title="Last erasure">
      <p>
        <Time iso={status.erasedAt} />:{' '}
        {status.files.length
          ? 'the erased values may still be in these files.'
          : 'the erased values have been removed from all broker files.'}
      </p>
      {status.files.length > 0 && (
        <ul>
          {status.files.map(({ brokerId, partitionId, what }) => (
            <li key={`${brokerId} ${partitionId} ${what}`} class="user-text">
              Broker {brokerId}, partition {partitionId}: {what}
            </li>
          ))}
        </ul>
      )}
      {status.backups.length > 0 && (
        <p>
          Backups that may still contain them: {status.backups.map(({ backupId }) => backupId).join(', ')}.{' '}
          {status.backups.some(({ hasShippedLog }) => hasShippedLog) &&
            'So may their shipped logs, which are deleted with them. '}
          {status.backupsGoneBy ? (
            <>
              The backup schedule deletes the last of them by <Time iso={status.backupsGoneBy} />.
            </>
          ) : (
            'These backups are not scheduled for deletion.'
          )}
        </p>
      )}
    </Section>
  );
}
