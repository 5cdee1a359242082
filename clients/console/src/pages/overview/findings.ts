// Reads what needs attention, as far as the user may open the page where it is resolved.
import { get, post, search, unlessForbidden } from '../../api/client';
import type {
  BatchOperation,
  Cluster,
  JobTypeSetting,
  LateInstancesPage,
  ProcessUsage,
  Task,
  Webhooks,
  Workers,
} from '../../api/types';
import { to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { memberIds, releaseLink, type Releasing } from '../../rollout/releases';
import { rolloutLink } from '../../rollout/statuses';
import { describeShare } from '../../rollout/terms';
import { batchName } from '../../ui/BatchLine';
import { count, counted, engineNow, span } from '../../ui/format';
import { troublesOf } from '../cluster/troubles';
import { OPEN_STATES } from '../tasks/task';
import { startTimersOf, usePausedStartTimers } from '../timers/paused';
import { partitions, useUsage } from '../usage/usage';
import { describeLimit, type NamedType, settingOf, useJobSettings } from '../workers/settings';
import { isUnserved } from '../workers/unserved';
import { WEBHOOK_STATES } from '../workers/webhook-states';

export interface Finding {
  name: string;
  /** Where it is resolved, if that is not the kind's `all`. */
  href?: string;
  tenantId?: string;
  detail?: string;
}

interface Kind {
  state: string;
  /** Otherwise a user has set it. */
  isFault?: boolean;
  /** The page that lists all of this kind. */
  all: string;
  findings: Finding[];
}

/** A batch operation that has ended with failures is listed for this long. */
const FAILURES_SHOWN_MS = 86_400_000;

/** The server does not report changes of most of these. */
const usePolled = <T>(page: string, read: (signal: AbortSignal) => Promise<T>) =>
  useLive(async (signal) => (mayOpen(page) ? unlessForbidden(read(signal), undefined) : undefined), [], {
    concerns: () => false,
    poll: true,
    quiet: true,
    everyMs: 15_000,
  }).data;

/** Faults come first. */
export function useFindings(rollouts: Releasing): Kind[] {
  const kinds = [
    ...useCluster(),
    ...useRestraints(),
    ...useJobs(),
    ...useWebhooks(),
    ...useTasks(),
    ...useLateWork(),
    ...useProcesses(),
    ...useOperations(),
  ];
  return [...kinds, rollingOut(rollouts)].sort((a, b) => Number(!a.isFault) - Number(!b.isFault));
}

/** A rollout waits for a decision. One that its guard has stopped is shown above all findings. */
function rollingOut({ processes, releases }: Releasing): Kind {
  const ofProcesses = processes.flatMap((status) => {
    const { processDefinitionId: name, tenantId, rollout } = status;
    if (rollout?.state !== 'RUNNING') return [];
    const detail = `Version ${rollout.version} gets ${describeShare(rollout)}`;
    return [{ name, href: rolloutLink(status), tenantId, detail }];
  });
  const ofReleases = releases.flatMap((release) => {
    const { deploymentKey, tenantId, rollout } = release;
    if (rollout?.state !== 'RUNNING') return [];
    const detail = `Release ${deploymentKey} gets ${describeShare(rollout)}`;
    return [{ name: memberIds(release), href: releaseLink(deploymentKey), tenantId, detail }];
  });
  return { state: 'Rolling out', all: to('releases'), findings: [...ofReleases, ...ofProcesses] };
}

const waiting = (jobs: number) => counted(jobs, 'job is waiting', 'jobs are waiting');
const ofType = ({ jobType, tenantId }: NamedType, detail: string): Finding => ({
  name: jobType,
  href: to('workers', { type: jobType }),
  tenantId,
  detail,
});

function useJobs(): Kind[] {
  const workers = usePolled('workers', (signal) => get<Workers>('workers?minutes=1', signal));
  const settings = useJobSettings(true, mayOpen('workers'));
  const types = settings?.items ?? [];
  // A worker would not help while the type is paused.
  const unserved = workers?.isComplete
    ? workers.items.filter((one) => isUnserved(one) && !settingOf(settings, one)?.isPaused)
    : [];
  const limited = (one: JobTypeSetting) =>
    one.limit && !one.isPaused ? [ofType(one, `Limit: ${describeLimit(one.limit)}. ${waiting(one.waiting)}`)] : [];
  const all = to('workers');
  return [
    { state: 'No worker', isFault: true, all, findings: unserved.map((one) => ofType(one, waiting(one.backlog))) },
    {
      state: 'Paused',
      all,
      findings: types.filter((one) => one.isPaused).map((one) => ofType(one, waiting(one.waiting))),
    },
    { state: 'Limited', all, findings: types.flatMap(limited) },
    {
      state: 'Jobs paused',
      all,
      findings: (settings?.pausedProcesses ?? []).map((one) => ({
        name: one.processDefinitionId,
        tenantId: one.tenantId,
        detail: 'Workers receive no jobs of this process',
      })),
    },
  ];
}

function useRestraints(): Kind[] {
  const items = useUsage(true).data?.items ?? [];
  const finding = (one: ProcessUsage, detail: string) => ({
    name: one.processDefinitionId,
    tenantId: one.tenantId,
    detail,
  });
  const held = items
    .filter((one) => one.heldOnPartitions.length)
    .map((one) => finding(one, `It cannot grow on ${partitions(one.heldOnPartitions)}, because memory is short`));
  const paused = items.filter((one) => one.pausedSince).map((one) => finding(one, 'No instance starts or advances'));
  return [
    { state: 'Held', isFault: true, all: to('usage'), findings: held },
    { state: 'Process paused', all: to('usage'), findings: paused },
  ];
}

function useWebhooks(): Kind[] {
  const webhooks = usePolled('workers', (signal) => get<Webhooks>('webhooks', signal))?.items ?? [];
  return (['BROKEN', 'CONTEXT_TAKEN'] as const).map((state) => ({
    state: WEBHOOK_STATES[state],
    isFault: true,
    all: to('workers'),
    findings: webhooks
      .filter((one) => one.state === state)
      .map((one) => ({
        name: `Webhook ${one.elementId} of ${one.processDefinitionId}`,
        tenantId: one.tenantId,
        detail: one.problem ?? undefined,
      })),
  }));
}

function useTasks(): Kind[] {
  const found = usePolled('tasks', (signal) =>
    search<Task>('tasks', { filter: { hasUnknownAssignee: true }, limit: 1000, signal }),
  );
  const more = found && found.page.totalItems > found.items.length ? ' or more' : '';
  const byAssignee = new Map<string, number>();
  for (const { assignee } of found?.items ?? []) byAssignee.set(assignee!, (byAssignee.get(assignee!) ?? 0) + 1);
  const findings = [...byAssignee].map(([assignee, tasks]) => ({
    name: assignee,
    href: to('tasks', { who: 'all', assignee }),
    detail: `No user has this name. ${counted(tasks, 'open task')}${more}`,
  }));
  return [{ state: 'Unknown assignee', isFault: true, all: to('tasks', { who: 'all' }), findings }];
}

/** Suspended instances have a row of their own. */
function useLateWork(): Kind[] {
  const overdue = usePolled('tasks', (signal) => {
    const filter = { state: { $in: OPEN_STATES }, dueDate: { $lte: new Date(engineNow()).toISOString() } };
    return search('tasks', { filter, limit: 1, signal });
  })?.page;
  const late = usePolled('instances', (signal) => {
    const sort = [{ field: 'lateInstanceCount', order: 'DESC' }];
    const body = { filter: { state: 'ACTIVE' }, sort, page: { limit: 1000 } };
    return post<LateInstancesPage>('process-definitions/statistics/late-instances', body, signal);
  });
  return [
    {
      state: 'Overdue',
      isFault: true,
      all: to('tasks', { who: 'all', period: 'overdue' }),
      findings: overdue?.totalItems
        ? [{ name: `${counted(overdue.totalItems, 'task')}${overdue.hasMoreTotalItems ? ' or more' : ''}` }]
        : [],
    },
    {
      state: 'Late',
      isFault: true,
      all: to('instances', { state: 'active' }),
      findings: (late?.items ?? []).map((one) => ({
        name: `${counted(one.lateInstanceCount, 'instance')} of ${one.processDefinitionName || one.processDefinitionId}`,
        href: to('instances', {
          process: one.processDefinitionId,
          version: String(one.processDefinitionVersion),
          tenant: one.tenantId,
          state: 'active',
          to: new Date(Date.now() - one.targetTime).toISOString(),
        }),
        tenantId: one.tenantId,
        detail: `The target time of version ${one.processDefinitionVersion} is ${span(one.targetTime)}`,
      })),
    },
  ];
}

function useProcesses(): Kind[] {
  const timers = usePausedStartTimers() ?? [];
  const suspended = usePolled('instances', (signal) =>
    search('process-instances', { filter: { state: 'SUSPENDED' }, limit: 1, signal }),
  )?.page;
  return [
    {
      state: 'Start timers paused',
      all: to('timers', { type: 'START_EVENT' }),
      findings: timers.map((one) => ({
        name: one.processDefinitionName || one.processDefinitionId,
        href: startTimersOf(one.processDefinitionId),
        tenantId: one.tenantId,
        detail: 'Timers do not start this process',
      })),
    },
    {
      state: 'Suspended',
      all: to('instances', { state: 'suspended' }),
      findings: suspended?.totalItems
        ? [{ name: `${counted(suspended.totalItems, 'instance')}${suspended.hasMoreTotalItems ? ' or more' : ''}` }]
        : [],
    },
  ];
}

function useOperations(): Kind[] {
  const sort = [{ field: 'startDate', order: 'DESC' as const }];
  const batches =
    usePolled('operations', (signal) => search<BatchOperation>('batch-operations', { sort, limit: 1000, signal }))
      ?.items ?? [];
  const hasFailed = (one: BatchOperation) =>
    one.operationsFailedCount > 0 && (!one.endDate || Date.now() - Date.parse(one.endDate) < FAILURES_SHOWN_MS);
  const finding = (one: BatchOperation, items: number, what: string): Finding => ({
    name: `Batch operation: ${batchName(one).toLowerCase()}`,
    href: to('operations', { key: one.batchOperationKey }),
    detail: `${count(items)} of ${count(one.operationsTotalCount)} ${what}${one.description ? `: ${one.description}` : ''}`,
  });
  const all = to('operations');
  const paused = batches.filter((one) => one.state === 'SUSPENDED');
  return [
    {
      state: 'Failed',
      isFault: true,
      all,
      findings: batches.filter(hasFailed).map((one) => finding(one, one.operationsFailedCount, 'failed')),
    },
    { state: 'Paused', all, findings: paused.map((one) => finding(one, one.operationsCompletedCount, 'done')) },
  ];
}

function useCluster(): Kind[] {
  const cluster = usePolled('cluster', (signal) => get<Cluster>('cluster', signal));
  if (!cluster) return [];
  const exporters = (states: string[], detail: (id: string) => string) =>
    [...new Set(cluster.exporters.filter((one) => states.includes(one.state)).map((one) => one.exporterId))].map(
      (id) => ({ name: `Exporter ${id}`, detail: detail(id) }),
    );
  const all = to('cluster');
  const troubles = cluster.isHealthy ? [] : troublesOf(cluster);
  return [
    { state: 'Unhealthy', isFault: true, all, findings: troubles.map((detail) => ({ name: 'Cluster', detail })) },
    {
      state: 'Paused',
      all,
      findings: exporters(['PAUSED', 'SOFT_PAUSED'], () => 'Resume with POST /v2/exporting/resume'),
    },
    {
      state: 'Disabled',
      all,
      findings: exporters(['DISABLED'], (id) => `Enable with POST /actuator/exporters/${id}/enable`),
    },
  ];
}
