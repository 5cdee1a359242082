// What has stopped, and what runs: trouble comes first. Each part is shown as soon as it is read.
import { about } from '../../api/changes';
import { type Found, get, post, search, unlessMissing } from '../../api/client';
import type { ProcessInstance, ProcessStatistics, Topology } from '../../api/types';
import { to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive, useNow } from '../../app/live';
import { READ_PROCESS } from '../../app/needs';
import { may } from '../../app/user';
import { GuardStop } from '../../rollout/GuardStop';
import { releaseLink, useReleasing } from '../../rollout/releases';
import { rolloutLink } from '../../rollout/statuses';
import { OfTenant } from '../../ui/Exact';
import { count, counted, lasted } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { State } from '../../ui/State';
import { Time } from '../../ui/Time';
import { useRestarts } from '../instances/related';
import { Attention } from './Attention';
import { RunningProcesses, runningIn } from './RunningProcesses';

export default function OverviewPage() {
  const latest = useLive(
    (signal) =>
      search<ProcessInstance>('process-instances', { sort: [{ field: 'startDate', order: 'DESC' }], limit: 8, signal }),
    [],
    { concerns: about('process-instances', 'incidents') },
  );
  // Counts of all that runs take long, and searches that come after them have to wait.
  const isDue = Boolean(latest.data ?? latest.error);
  const processes = useLive(
    async (signal) =>
      isDue
        ? post<Found<ProcessStatistics>>(
            'process-definitions/statistics/process-instances',
            { page: { limit: 1000 } },
            signal,
          )
        : undefined,
    [isDue],
    { concerns: about('process-instances', 'incidents') },
  ).data?.items;
  const tasks = useLive(
    (signal) => unlessMissing(search('tasks', { filter: { state: 'CREATED' }, limit: 1, signal }), null),
    [],
    { concerns: about('user-tasks', 'jobs') },
  ).data?.page;
  const rollouts = useReleasing();
  const FirstSteps = useFirstSteps(processes?.length === 0 && latest.data?.items.length === 0);
  const stopped = processes?.reduce((sum, one) => sum + one.activeInstancesWithIncidentCount, 0);
  const running = processes?.reduce((sum, one) => sum + runningIn(one), 0);
  return (
    <>
      <PageHead title="Overview" actions={<Health />} />
      {[...rollouts.releases, ...rollouts.processes].map((status) => {
        const link = 'members' in status ? releaseLink(status.deploymentKey) : rolloutLink(status);
        return (
          <GuardStop key={link} status={status}>
            <a class="button" href={link}>
              Review and confirm
            </a>
          </GuardStop>
        );
      })}
      <div class="figures">
        <Figure value={stopped} label="with an incident" href={to('incidents')} isTrouble />
        <Figure value={running} label="running" href={to('instances', { state: 'active' })} />
        {mayOpen('tasks') && (
          <Figure
            value={tasks?.totalItems}
            isMore={tasks?.hasMoreTotalItems}
            label={tasks?.totalItems === 1 ? 'open user task' : 'open user tasks'}
            href={to('tasks', { who: 'all' })}
          />
        )}
      </div>
      {processes && <Attention rollouts={rollouts} />}
      {FirstSteps ? <FirstSteps /> : <RunningProcesses processes={processes} />}
      <StartedLast items={latest.data?.items ?? []} />
    </>
  );
}

/** The component for a cluster without any process; undefined for all others. */
function useFirstSteps(hasNoInstance: boolean) {
  const { data } = useLive(
    async (signal) => {
      if (!hasNoInstance || !may(READ_PROCESS, '*')) return undefined;
      const { items } = await search('process-definitions', { limit: 1, signal });
      return items.length ? undefined : { FirstSteps: (await import('./FirstSteps')).default };
    },
    [hasNoInstance],
    { concerns: about('process-definitions') },
  );
  return data?.FirstSteps;
}

interface FigureProps {
  value: number | undefined;
  label: string;
  href: string;
  isMore?: boolean;
  isTrouble?: boolean;
}

const Figure = ({ value, label, href, isMore, isTrouble }: FigureProps) => (
  <a class={`figure ${isTrouble && value ? 'stopped' : ''}`} href={href}>
    <strong>{value === undefined ? '–' : `${count(value)}${isMore ? '+' : ''}`}</strong>
    <span>{label}</span>
  </a>
);

function Health() {
  const { data } = useLive((signal) => unlessMissing(get<Topology>('topology', signal), null), [], {
    concerns: () => false,
  });
  if (!data) return null;
  const led = data.brokers
    .flatMap((one) => one.partitions)
    .filter((one) => one.role === 'leader' && one.health === 'healthy');
  const lacking = data.partitionsCount - led.length;
  const away = data.clusterSize - data.brokers.length;
  const troubles = [
    lacking > 0 && `${lacking} of them without a healthy leader`,
    away > 0 && `${counted(away, 'broker is', 'brokers are')} unreachable`,
  ].filter(Boolean);
  return (
    <a class={troubles.length ? 'wrong' : 'quiet'} href={mayOpen('cluster') ? to('cluster') : undefined}>
      {counted(data.brokers.length, 'broker')}, {counted(data.partitionsCount, 'partition')},{' '}
      {troubles.join(', ') || 'all healthy'}
    </a>
  );
}

function StartedLast({ items }: { items: ProcessInstance[] }) {
  const now = useNow();
  const restartsOf = useRestarts(items);
  if (!items.length) return null;
  return (
    <section class="card" aria-label="Recently started">
      <div class="card-head">
        <h2>Recently started</h2>
        <a class="button plain" href={to('instances')}>
          All instances
        </a>
      </div>
      <ul class="latest">
        {items.map((one) => (
          <li key={one.processInstanceKey}>
            <State state={one.state} hasIncident={one.hasIncident} />
            <a href={to(['instance', one.processInstanceKey])}>
              {one.processDefinitionName || one.processDefinitionId}
              <OfTenant id={one.tenantId} />
              {restartsOf(one.processInstanceKey).length > 0 && <span class="quiet"> (restarted)</span>}
            </a>
            <span class="quiet wide-only">{one.businessId ?? one.processInstanceKey}</span>
            <span class="number">
              <Time iso={one.startDate} />
            </span>
            <span class="quiet number wide-only">{lasted(one.startDate, one.endDate, now)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
