// The processes whose jobs are paused.
import { call } from '../../api/client';
import type { PausedProcess } from '../../api/types';
import { useCommand } from '../../app/command';
import { SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { OfTenant } from '../../ui/Exact';
import { Field } from '../../ui/Field';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';

const pathOf = ({ processDefinitionId, tenantId }: PausedProcess) =>
  `paused-processes/${encodeURIComponent(processDefinitionId)}?tenantId=${encodeURIComponent(tenantId)}`;

export function PausedProcesses({ pausedProcesses }: { pausedProcesses: PausedProcess[] }) {
  const { run, busy } = useCommand();
  return (
    <Section title="Processes with paused jobs">
      {!pausedProcesses.length && <p class="quiet">No process has paused jobs.</p>}
      {pausedProcesses.length > 0 && (
        <Table label="Processes with paused jobs">
          <thead>
            <tr>
              <th>Process</th>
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
                <td class="row-actions">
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
      <div class="actions">
        <Button disabled={lacks(SUSPEND_INSTANCE)} onClick={() => show(<PauseProcess />)}>
          Pause the jobs of a process
        </Button>
      </div>
    </Section>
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
