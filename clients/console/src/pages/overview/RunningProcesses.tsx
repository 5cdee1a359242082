import type { ProcessStatistics } from '../../api/types';
import { to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import type { Columns } from '../../ui/csv';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { SaveButton } from '../../ui/SaveButton';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';

export const runningIn = (one: ProcessStatistics) =>
  one.activeInstancesWithIncidentCount + one.activeInstancesWithoutIncidentCount;

const COLUMNS: Columns<ProcessStatistics> = [
  ['Process', (one) => one.processDefinitionId],
  ['Name', (one) => one.latestProcessDefinitionName],
  ['Running', runningIn],
  ['With an incident', (one) => one.activeInstancesWithIncidentCount],
  ['Tenant', (one) => one.tenantId],
];

/** The processes that have running instances, those with most incidents first. */
export function RunningProcesses({ processes }: { processes: ProcessStatistics[] | undefined }) {
  const sorted = [...(processes ?? [])].sort(
    (a, b) => b.activeInstancesWithIncidentCount - a.activeInstancesWithIncidentCount || runningIn(b) - runningIn(a),
  );
  const most = Math.max(1, ...sorted.map(runningIn));
  return (
    <section class="card" aria-label="Processes">
      <div class="card-head">
        <h2>Processes</h2>
        <SaveButton entity="running" source={() => sorted} columns={COLUMNS} disabled={!sorted.length} />
        <a class="button plain" href={to('processes')}>
          Deploy or start
        </a>
      </div>
      {!processes ? (
        <Loading />
      ) : sorted.length ? (
        <ul class="meters">
          {sorted.map((one) => (
            <Meter key={`${one.processDefinitionId} ${one.tenantId}`} one={one} most={most} />
          ))}
        </ul>
      ) : (
        <Empty
          title="Nothing is running"
          action={
            mayOpen('processes') && (
              <a class="button primary" href={to('processes')}>
                Deploy a model
              </a>
            )
          }
        >
          Deploy a BPMN model and start it to see its instances here.
        </Empty>
      )}
    </section>
  );
}

function Meter({ one, most }: { one: ProcessStatistics; most: number }) {
  const { processDefinitionId: process, activeInstancesWithIncidentCount: stopped } = one;
  const tenant = one.tenantId === DEFAULT_TENANT ? null : one.tenantId;
  const share = (value: number) => ({ width: `${(value / most) * 100}%` });
  return (
    <li>
      <div class="meter-text">
        <a href={to('instances', { process, tenant, state: 'active' })}>{one.latestProcessDefinitionName || process}</a>
        {tenant && <span class="quiet">of {tenant}</span>}
        {one.hasMultipleVersions && <span class="quiet">several versions</span>}
        {stopped > 0 && (
          <a class="state stopped" href={to('instances', { process, tenant, state: 'active', incident: 'yes' })}>
            {count(stopped)} with an incident
          </a>
        )}
        <span class="number">{count(runningIn(one))}</span>
      </div>
      <div class="meter" aria-hidden="true">
        <span class="stopped" style={share(stopped)} />
        <span class="running" style={share(one.activeInstancesWithoutIncidentCount)} />
      </div>
    </li>
  );
}
