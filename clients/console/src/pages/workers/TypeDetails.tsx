// The workers and the open jobs of one type.
import { search } from '../../api/client';
import type { Job, JobTypeWorkers } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { OfTenant } from '../../ui/Exact';
import { count, counted } from '../../ui/format';
import { PageLink } from '../../ui/PageLink';
import { State } from '../../ui/State';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { JobTries } from '../instance/JobTries';
import { useSuspended } from '../instances/related';

const SHOWN_JOBS = 20;

export function TypeDetails({ type }: { type: JobTypeWorkers }) {
  const { jobType, tenantId, pollers } = type;
  const filter = { type: jobType, tenantId, endTime: { $exists: false } };
  // Those with the fewest retries left are in trouble.
  const sort = [{ field: 'retries' }];
  const { data } = useLive(
    (signal) => search<Job>('jobs', { filter, sort, limit: SHOWN_JOBS, signal }),
    [jobType, tenantId],
  );
  const suspended = useSuspended(data?.items ?? []);
  return (
    <>
      <h2>
        Workers
        <OfTenant id={tenantId} />
      </h2>
      {pollers.length ? (
        <Table label="Workers">
          <thead>
            <tr>
              <th>Worker</th>
              <th>Mode</th>
              <th class="number">Open requests</th>
              <th>Last seen</th>
            </tr>
          </thead>
          <tbody>
            {pollers.map((poller) => (
              <tr key={`${poller.kind} ${poller.worker}`}>
                <td class="user-text">{poller.worker || <span class="quiet">Unnamed</span>}</td>
                <td>{poller.kind === 'STREAM' ? 'Stream' : 'Polling'}</td>
                <td class="number">{count(poller.open)}</td>
                <td>
                  <Time iso={poller.lastSeen} />
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      ) : (
        <p class="quiet">No worker has requested this job type in the last hour.</p>
      )}
      {type.leased > 0 && (
        <p class="problem">
          {counted(type.leased, 'job is waiting', 'jobs are waiting')} for a worker that uses leases. Once a job has
          been leased, other workers cannot activate it.
        </p>
      )}
      {!!data?.items.length && (
        <>
          <h2>Open jobs{data.page.totalItems > SHOWN_JOBS && `: the ${SHOWN_JOBS} with the fewest retries`}</h2>
          <Table label="Open jobs">
            <thead>
              <tr>
                <th>Instance</th>
                <th>Process</th>
                <th>Element</th>
                <th>Created</th>
                <th>Worker</th>
                <th class="number">Retries</th>
                <th class="number">Priority</th>
                <th>Last error</th>
                <th>Next retry</th>
              </tr>
            </thead>
            <tbody>
              {data.items.map((job) => (
                <tr key={job.jobKey}>
                  <td>
                    <PageLink href={to(['instance', job.processInstanceKey])}>{job.processInstanceKey}</PageLink>{' '}
                    {suspended.has(job.processInstanceKey) && <State state="SUSPENDED" />}
                  </td>
                  <td class="user-text">{job.processDefinitionId}</td>
                  <td class="user-text">{job.elementId}</td>
                  <td>
                    <Time iso={job.creationTime} />
                  </td>
                  <td class="user-text">
                    {job.worker || '–'}
                    {job.isLeased && <span class="quiet"> (leased)</span>}
                  </td>
                  <td class="number">{job.retries}</td>
                  <td class="number">{job.priority}</td>
                  <td class="user-text">
                    <div class="job-error">{job.errorMessage || '–'}</div>
                  </td>
                  <td>
                    <div class="row-actions">
                      <Time iso={job.nextRetryTime} />
                      <JobTries job={job} processId={job.processDefinitionId} />
                    </div>
                  </td>
                </tr>
              ))}
            </tbody>
          </Table>
        </>
      )}
    </>
  );
}
