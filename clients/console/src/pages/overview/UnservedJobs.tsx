import { get } from '../../api/client';
import type { Workers } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { isUnserved } from '../workers/unserved';

const MOST_NAMED = 5;

/** Jobs that wait while no worker asks for them: they hold instances up without an incident. */
export function UnservedJobs() {
  // The server does not tell of workers that come and go.
  const { data } = useLive((signal) => get<Workers>('workers?minutes=1', signal), [], {
    concerns: () => false,
    quiet: true,
    everyMs: 15_000,
  });
  const unserved = data?.isComplete ? data.items.filter(isUnserved) : [];
  if (!unserved.length) return null;
  return (
    <section class="card unserved" aria-label="Jobs without a worker">
      <strong>Jobs are waiting, but no worker is requesting them:</strong>
      {unserved.slice(0, MOST_NAMED).map((one) => (
        <span key={`${one.jobType} ${one.tenantId}`}>
          <a class="mono user-text" href={to('workers', { type: one.jobType })}>
            {one.jobType}
          </a>
          <OfTenant id={one.tenantId} /> <span class="quiet">{counted(one.backlog, 'job')}</span>
        </span>
      ))}
      {unserved.length > MOST_NAMED && (
        <a href={to('workers')}>and {counted(unserved.length - MOST_NAMED, 'more type')}</a>
      )}
    </section>
  );
}
