// All job types that have a setting, also those without jobs, and the processes whose jobs are paused.
import { call } from '../../api/client';
import type { JobTypeSettings, PausedProcess } from '../../api/types';
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { OfTenant } from '../../ui/Exact';
import { Field } from '../../ui/Field';
import { count } from '../../ui/format';
import { Table } from '../../ui/Table';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';
import { describeLimit } from './settings';
import { Held } from './TypeLimit';

const pathOf = ({ processDefinitionId, tenantId }: PausedProcess) =>
  `paused-processes/${encodeURIComponent(processDefinitionId)}?tenantId=${encodeURIComponent(tenantId)}`;

export function SettingList({ settings: { items, pausedProcesses, isComplete } }: { settings: JobTypeSettings }) {
  const { run, busy } = useCommand();
  return (
    <>
      <h2>Limits and pauses</h2>
      {!items.length && !pausedProcesses.length && (
        <p class="quiet">No limits or pauses are set. Open a job type to limit or pause it.</p>
      )}
      {!isComplete && <p class="quiet">The counts are incomplete because a partition is not responding.</p>}
      {items.length > 0 && (
        <Table label="Job type settings">
          <thead>
            <tr>
              <th>Job type</th>
              <th>State</th>
              <th>Limit</th>
              <th class="number">Active</th>
              <th class="number">In this period</th>
              <th class="number">Waiting</th>
              <th>Retry policy</th>
            </tr>
          </thead>
          <tbody>
            {items.map((one) => (
              <tr key={`${one.tenantId} ${one.jobType}`}>
                <td class="user-text">
                  <a href={to('workers', { type: one.jobType })}>{one.jobType}</a>
                  <OfTenant id={one.tenantId} />
                </td>
                <td>
                  <Held setting={one} />
                </td>
                <td class="user-text">{one.limit ? describeLimit(one.limit) : '–'}</td>
                <td class="number">{one.active === null ? '–' : count(one.active)}</td>
                <td class="number">{one.recent === null ? '–' : count(one.recent)}</td>
                <td class="number">{count(one.waiting)}</td>
                <td>{one.retryPolicy ? 'Set' : '–'}</td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {pausedProcesses.length > 0 && (
        <Table label="Paused processes">
          <thead>
            <tr>
              <th>Process with paused jobs</th>
              <th>
                <span class="hidden">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {pausedProcesses.map((one) => (
              <tr key={`${one.tenantId} ${one.processDefinitionId}`}>
                <td class="user-text">
                  {one.processDefinitionId}
                  <OfTenant id={one.tenantId} />
                </td>
                <td>
                  <Button
                    kind="plain"
                    busy={busy}
                    disabled={lacks(SUSPEND_INSTANCE, one.processDefinitionId)}
                    onClick={() => run('Jobs resumed', () => call('DELETE', pathOf(one)))}
                  >
                    Resume jobs
                  </Button>
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <div class="actions setting-actions">
        <Button disabled={lacks(SUSPEND_INSTANCE)} onClick={() => show(<PauseProcess />)}>
          Pause the jobs of a process
        </Button>
      </div>
    </>
  );
}

function PauseProcess() {
  function pause(form: HTMLFormElement) {
    const processDefinitionId = (new FormData(form).get('process') as string).trim();
    return call('PUT', pathOf({ processDefinitionId, tenantId: chosenTenant() }));
  }
  return (
    <Dialog title="Pause the jobs of a process" confirm="Pause" done="Jobs paused" onConfirm={pause}>
      <p>
        Workers receive no more jobs from any version of this process. Instances still start, timers fire and messages
        are correlated.
      </p>
      <Field label="Process ID">
        <input name="process" required autocomplete="off" />
      </Field>
      <TenantChoice />
    </Dialog>
  );
}
