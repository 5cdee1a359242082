// What each process takes of the cluster, with the switch that pauses a whole process.
import type { ProcessUsage } from '../../api/types';
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { Field } from '../../ui/Field';
import { count, span, when } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { chosenTenant, TenantChoice, tenantInLink } from '../../ui/TenantChoice';
import { type NamedProcess, partitions, setPaused, useUsage } from './usage';

export default function UsagePage() {
  const { data, error } = useUsage(false);
  return (
    <>
      <PageHead
        title="Usage by process"
        actions={
          <Button disabled={lacks(SUSPEND_INSTANCE)} onClick={() => show(<PauseDialog />)}>
            Pause a process
          </Button>
        }
      />
      {!data && !error && <Loading />}
      {!!data?.missingPartitions.length && (
        <p class="wrong">
          The figures are incomplete, because there was no answer from {partitions(data.missingPartitions)}.
        </p>
      )}
      {!!data?.safeModePartitions.length && (
        <p class="wrong">Safe mode stops all processes on {partitions(data.safeModePartitions)}.</p>
      )}
      {data?.items.length === 0 && <Empty title="No process has running instances or recent work" />}
      {!!data?.items.length && <UsageTable items={data.items} />}
      {data?.isTruncated && <p class="quiet">The lightest processes are left out.</p>}
    </>
  );
}

function size(bytes: number) {
  if (bytes < 10_000) return `${count(bytes)} B`;
  return bytes < 10_000_000 ? `${count(Math.round(bytes / 1e3))} kB` : `${count(Math.round(bytes / 1e6))} MB`;
}

const UsageTable = ({ items }: { items: ProcessUsage[] }) => (
  <>
    <Table label="Usage by process">
      <thead>
        <tr>
          <th>Process</th>
          <th class="number">Load</th>
          <th class="number wide-only">Time</th>
          <th class="number wide-only">Instances</th>
          <th class="number">Active elements</th>
          <th class="number wide-only">Variables written</th>
          <th>
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {items.map((one) => (
          <Row key={`${one.tenantId} ${one.processDefinitionId}`} usage={one} />
        ))}
      </tbody>
    </Table>
    <p class="quiet">
      Load is the share of the last few seconds on the busiest partition of a process. Time and variables count since
      each partition got its leader. A held process cannot grow until the broker has enough memory.
    </p>
  </>
);

function Row({ usage }: { usage: ProcessUsage }) {
  const { run, busy } = useCommand();
  const { processDefinitionId, tenantId, heldOnPartitions, pausedSince } = usage;
  const disabled = lacks(SUSPEND_INSTANCE, processDefinitionId);
  return (
    <tr>
      <td class="main user-text">
        <a href={to('instances', { process: processDefinitionId, tenant: tenantInLink(tenantId), state: 'active' })}>
          {processDefinitionId}
        </a>
        <OfTenant id={tenantId} />{' '}
        {heldOnPartitions.length > 0 && <span class="state stopped">Held on {partitions(heldOnPartitions)}</span>}{' '}
        {pausedSince && <span class="state paused">Paused since {when(pausedSince)}</span>}
      </td>
      <td class="number">{usage.timePercent}%</td>
      <td class="number wide-only">{span(usage.timeMs)}</td>
      <td class="number wide-only">{count(usage.instances)}</td>
      <td class="number">{count(usage.activeElements)}</td>
      <td class="number wide-only">{usage.variableBytes === null ? '–' : size(usage.variableBytes)}</td>
      <td class="row-actions">
        {pausedSince ? (
          <Button
            kind="plain"
            busy={busy}
            disabled={disabled}
            onClick={() => run('Process resumed', () => setPaused(usage, false))}
          >
            Resume
          </Button>
        ) : (
          <Button kind="plain" disabled={disabled} onClick={() => show(<PauseDialog process={usage} />)}>
            Pause
          </Button>
        )}
      </td>
    </tr>
  );
}

/** Asks for the process if none is given. */
function PauseDialog({ process }: { process?: NamedProcess }) {
  const typed = (form: HTMLFormElement) => ({
    processDefinitionId: (new FormData(form).get('process') as string).trim(),
    tenantId: chosenTenant(),
  });
  return (
    <Dialog
      title={process ? `Pause ${process.processDefinitionId}` : 'Pause a process'}
      confirm="Pause"
      done="Process paused"
      onConfirm={(form) => setPaused(process ?? typed(form), true)}
    >
      <p>
        In all its versions, no instance advances, no timer fires and no job is activated. Requests to start it are
        refused. Messages, signals and cancellations still work, and everything continues when you resume it.
      </p>
      {!process && (
        <>
          <Field label="Process ID">
            <input name="process" required autocomplete="off" />
          </Field>
          <TenantChoice />
        </>
      )}
    </Dialog>
  );
}
