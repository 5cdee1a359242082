// Whether somebody asks for a type of job, and what may be the reason if nobody does.
import type { JobTypeWorkers, NearestJobType } from '../../api/types';
import { Exact, OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { isForPeople } from './unserved';

const DIFFERENCES: Record<NearestJobType['likeness'], string> = {
  SAME: ', in another tenant',
  BLANKS: ', which differs only in blanks',
  CASE: ', which differs in upper and lower case',
  SPELLING: ', which is spelled almost the same',
  OTHER: ', which is not similar: is the worker running?',
};

export function Served({ type, isComplete }: { type: JobTypeWorkers; isComplete: boolean }) {
  if (type.isAskedFor) return <span class="state running">Asked for</span>;
  if (isForPeople(type)) return <span class="state running">For people</span>;
  if (!isComplete) return <span class="state canceled">Not known</span>;
  return <span class={`state ${type.backlog ? 'stopped' : 'canceled'}`}>Nobody asks</span>;
}

export function Unasked({ type }: { type: JobTypeWorkers }) {
  const { nearest } = type;
  return (
    <p class="problem unasked">
      Nobody asks for <Exact text={type.jobType} />
      <OfTenant id={type.tenantId} />, and {counted(type.backlog, 'job waits', 'jobs wait')}.{' '}
      {nearest ? (
        <>
          The nearest type that somebody asks for is <Exact text={nearest.jobType} />
          <OfTenant id={nearest.tenantId} />
          {DIFFERENCES[nearest.likeness]}
          {nearest.likeness === 'OTHER' ? '' : '.'}
        </>
      ) : (
        'No worker asks for any other type either.'
      )}
    </p>
  );
}
