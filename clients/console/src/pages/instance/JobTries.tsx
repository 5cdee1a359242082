// The errors of a job so far, and the end of its back-off by hand.
import { post } from '../../api/client';
import type { Job } from '../../api/types';
import { useCommand } from '../../app/command';
import { REPAIR_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

type Tried = Pick<Job, 'jobKey' | 'nextRetryTime' | 'failureCount' | 'failures'>;

export function JobTries({ job, processId, obstacle }: { job: Tried; processId: string; obstacle?: string }) {
  const { run, busy } = useCommand();
  return (
    <>
      {job.nextRetryTime && (
        <Button
          kind="plain"
          busy={busy}
          disabled={lacks(REPAIR_INSTANCE, processId) ?? obstacle}
          onClick={() => run('The job is now available to workers', () => post(`jobs/${job.jobKey}/retry`))}
        >
          Retry now
        </Button>
      )}
      {job.failureCount > 0 && (
        <Button kind="plain" onClick={() => show(<Failures job={job} />)}>
          {counted(job.failureCount, 'error')} so far
        </Button>
      )}
    </>
  );
}

function Failures({ job: { failures, failureCount } }: { job: Tried }) {
  const title =
    failureCount > failures.length ? `The last ${failures.length} of ${count(failureCount)} errors` : 'Errors';
  return (
    <Dialog title={title} wide>
      <Table label="Job errors">
        <thead>
          <tr>
            <th>Time</th>
            <th class="number">Retries left</th>
            <th>Error</th>
          </tr>
        </thead>
        <tbody>
          {failures.toReversed().map(({ time, retries, message }, at) => (
            <tr key={at}>
              <td>
                <Time iso={time} />
              </td>
              <td class="number">{retries}</td>
              <td class="user-text">{message || '–'}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Dialog>
  );
}
