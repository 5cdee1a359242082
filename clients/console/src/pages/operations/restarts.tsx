// Restarts are not batch operations of the engine, so they are read from the instances that they created.
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { ProcessInstance } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { tenantInLink } from '../../ui/TenantChoice';
import { Time } from '../../ui/Time';
import { RESTART_TAG, ROOTS } from '../instances/related';

const MOST_INSTANCES = 1000;
const MOST_RUNS = 20;
/** Restarts of one process that are further apart are listed separately. */
const GAP_MS = 60_000;
const ANY_RESTART = `${RESTART_TAG}*`;

interface Run {
  key: string;
  newest: ProcessInstance;
  from: string;
  size: number;
  /** Whether it may continue among the instances that were not read. */
  isCut: boolean;
}

/** The latest restarts, grouped by process and time. */
export function useRestartRuns(isWanted: boolean) {
  const filter = { ...ROOTS, tags: { $like: ANY_RESTART } };
  const sort = [{ field: 'startDate', order: 'DESC' as const }];
  const { data } = useLive(
    async (signal) =>
      isWanted
        ? (await search<ProcessInstance>('process-instances', { filter, sort, limit: MOST_INSTANCES, signal })).items
        : [],
    [isWanted],
    { poll: true, everyMs: 10_000, concerns: about('batch-operations') },
  );
  return runsOf(data ?? []).slice(0, MOST_RUNS);
}

function runsOf(newestFirst: ProcessInstance[]) {
  const runs: Run[] = [];
  const joins = (run: Run, time: string) => Date.parse(run.from) - Date.parse(time) <= GAP_MS;
  for (const one of newestFirst) {
    const from = one.startDate ?? '';
    const run = runs.findLast(
      ({ newest }) => newest.processDefinitionId === one.processDefinitionId && newest.tenantId === one.tenantId,
    );
    if (run && joins(run, from)) Object.assign(run, { from, size: run.size + 1 });
    else runs.push({ key: one.processInstanceKey, newest: one, from, size: 1, isCut: false });
  }
  const last = newestFirst[MOST_INSTANCES - 1];
  return runs.map((run) => ({ ...run, isCut: !!last && joins(run, last.startDate ?? '') }));
}

export function RestartLine({ run: { newest, from, size, isCut } }: { run: Run }) {
  const { processDefinitionId: process, tenantId, startDate } = newest;
  const instances = to('instances', { process, tenant: tenantInLink(tenantId), tag: ANY_RESTART, from, to: startDate });
  return (
    <li class="card batch">
      <div class="batch-line">
        <strong>Restart process instance</strong>
        <span class="user-text">
          {counted(size, 'instance')}
          {isCut && ' or more'} of {newest.processDefinitionName || process}
          <OfTenant id={tenantId} />
        </span>
      </div>
      <div class="batch-facts">
        <span class="quiet">
          <Time iso={from} />
        </span>
        <a class="button plain" href={instances}>
          View new instances
        </a>
      </div>
    </li>
  );
}
