// Whether a job type is paused, is limited or has a worker, and the likely reason if it has none.
import type { JobTypeSetting, JobTypeWorkers, NearestJobType } from '../../api/types';
import { Exact, OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { isForPeople } from './unserved';

const DIFFERENCES: Record<Exclude<NonNullable<NearestJobType>['likeness'], 'OTHER'>, string> = {
  SAME: ', in another tenant',
  BLANKS: ', which differs only in whitespace',
  CASE: ', which differs in letter case',
  SPELLING: ', which is spelled almost the same',
};

/** The pause or limit of a job type; nothing if it has neither. */
export function Held({ setting }: { setting: JobTypeSetting | undefined }) {
  if (setting?.isPaused) return <span class="state paused">Paused</span>;
  if (!setting?.limit) return null;
  const keys = setting.heldBackKeys > 0 && counted(setting.heldBackKeys, 'key at its limit', 'keys at their limit');
  const reached = setting.isHeldBack ? 'at its limit' : keys;
  return <span class="state paused">Limited{reached && `, ${reached}`}</span>;
}

export function Served({ type, isComplete }: { type: JobTypeWorkers; isComplete: boolean }) {
  if (type.isAskedFor) return <span class="state running">Worker connected</span>;
  if (isForPeople(type)) return <span class="state running">User tasks</span>;
  if (!isComplete) return <span class="state canceled">Unknown</span>;
  return <span class={`state ${type.backlog ? 'stopped' : 'canceled'}`}>No worker</span>;
}

export function Unasked({ type }: { type: JobTypeWorkers }) {
  const { nearest } = type;
  return (
    <p class="problem unasked">
      No worker is requesting <Exact text={type.jobType} />
      <OfTenant id={type.tenantId} />, and {counted(type.backlog, 'job is waiting', 'jobs are waiting')}.{' '}
      {nearest?.likeness === 'OTHER' ? (
        'Check that the worker is running.'
      ) : nearest ? (
        <>
          The closest type that a worker requests is <Exact text={nearest.jobType} />
          <OfTenant id={nearest.tenantId} />
          {DIFFERENCES[nearest.likeness]}.
        </>
      ) : (
        'No worker is requesting any other job type either.'
      )}
    </p>
  );
}
