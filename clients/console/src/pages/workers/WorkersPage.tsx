// How each type of job is served. `type` in the address opens one.
import { get } from '../../api/client';
import type { JobTypeSettings, JobTypeWorkers, Workers } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { count, counted, fromNow, lasted } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { offset, PAGE, Pager, Table } from '../../ui/Table';
import { Tabs } from '../../ui/Tabs';
import { chosenTenant } from '../../ui/TenantChoice';
import { PausedProcesses } from './PausedProcesses';
import { RetryPolicyOfType } from './RetryPolicy';
import { Held, Served, Unasked } from './Served';
import { describeLimit, type NamedType, settingOf, useJobSettings } from './settings';
import { TypeDetails } from './TypeDetails';
import { TypeLimit } from './TypeLimit';
import { isUnserved } from './unserved';
import { WebhookList } from './WebhookList';
import './workers.css';

const WINDOWS = { 5: '5 min', 15: '15 min', 60: '1 hour', 1440: '1 day' };
/** This many job types that no worker requests are explained above the list. */
const EXPLAINED = 3;

export default function WorkersPage() {
  const address = useAddress();
  const minutes = address.query.get('minutes') ?? '15';
  const type = address.query.get('type');
  const asked = String(new URLSearchParams({ minutes, ...(type ? { jobType: type } : {}) }));
  const { data, error } = useLive((signal) => get<Workers>(`workers?${asked}`, signal), [asked], {
    poll: true,
    everyMs: 5000,
    concerns: () => false,
  });
  const settings = useJobSettings();
  const windows = Object.entries(WINDOWS).map(([value, label]) => ({
    label,
    href: changed(address, { minutes: value }),
    current: value === minutes,
  }));
  return (
    <>
      <PageHead
        title={type ?? 'Workers'}
        crumbs={type && <a href={changed(address, { type: null })}>Workers</a>}
        actions={<Tabs kind="choices" label="Time window for rates and failures" tabs={windows} />}
      />
      {!data && !error && <Loading />}
      {data && <Answer workers={data} settings={settings} jobType={type} />}
      {settings && !type && <PausedProcesses pausedProcesses={settings.pausedProcesses} />}
      {!type && <WebhookList />}
    </>
  );
}

const WITHOUT_JOBS = {
  backlog: 0,
  leased: 0,
  active: 0,
  incidents: 0,
  created: 0,
  completed: 0,
  failed: 0,
  oldestCreationTime: null,
  isAskedFor: false,
  nearest: null,
  pollers: [],
};

/** A type can have settings before it has jobs or workers, and keeps them afterwards. */
function withSetTypes(listed: JobTypeWorkers[], settings: JobTypeSettings | undefined, only: string | null) {
  const keys = new Set(listed.map(keyOf));
  const others = (settings?.items ?? []).filter((one) => (!only || one.jobType === only) && !keys.has(keyOf(one)));
  return [...listed, ...others.map(({ jobType, tenantId }) => ({ ...WITHOUT_JOBS, jobType, tenantId }))];
}

const Settings = ({ type, settings }: { type: NamedType; settings?: JobTypeSettings }) =>
  settings ? (
    <>
      <TypeLimit type={type} setting={settingOf(settings, type)} />
      <RetryPolicyOfType type={type} setting={settingOf(settings, type)} />
    </>
  ) : null;

function Answer({
  workers,
  settings,
  jobType,
}: {
  workers: Workers;
  settings?: JobTypeSettings;
  jobType: string | null;
}) {
  const { minutes, isComplete } = workers;
  const items = withSetTypes(workers.items, settings, jobType);
  const from = offset(useAddress());
  if (!items.length)
    return (
      <>
        <Empty title={jobType ? 'No jobs of this type, and no workers' : 'No jobs and no workers'}>
          A job type is listed once it has jobs, a worker or a setting.
        </Empty>
        {jobType && <Settings type={{ jobType, tenantId: chosenTenant() }} settings={settings} />}
      </>
    );
  const unasked = items.filter((one) => isComplete && isUnserved(one)).slice(0, EXPLAINED);
  return (
    <>
      {!isComplete && (
        <p class="quiet" role="status">
          The list of workers is incomplete: there are too many, or a broker is unreachable.
        </p>
      )}
      {unasked.map((one) => (
        <Unasked key={keyOf(one)} type={one} />
      ))}
      <TypeList types={items.slice(from, from + PAGE)} settings={settings} minutes={minutes} isComplete={isComplete} />
      <Pager page={{ totalItems: items.length, hasMoreTotalItems: false }} />
      {settings?.isComplete === false && (
        <p class="quiet">The counts of limits are incomplete because a partition is not responding.</p>
      )}
      {jobType &&
        items.map((one) => (
          <div key={keyOf(one)} class="stack">
            <Settings type={one} settings={settings} />
            <TypeDetails type={one} />
          </div>
        ))}
    </>
  );
}

const keyOf = (type: NamedType) => `${type.tenantId} ${type.jobType}`;

const rate = (jobs: number, minutes: number) =>
  jobs && jobs / minutes < 0.05 ? '< 0.1' : count(Math.round((10 * jobs) / minutes) / 10);

function TypeList({
  types,
  settings,
  minutes,
  isComplete,
}: {
  types: JobTypeWorkers[];
  settings?: JobTypeSettings;
  minutes: number;
  isComplete: boolean;
}) {
  const address = useAddress();
  const nowMs = useNow();
  return (
    <Table label="Job types" class="list job-types">
      <thead>
        <tr>
          <th>Job type</th>
          <th>State</th>
          {['Backlog', 'Oldest job', 'Active', 'Incidents', 'Created/min', 'Completed/min', 'Failed'].map((name) => (
            <th key={name} class="number">
              {name}
            </th>
          ))}
          <th>Workers</th>
          <th>Last request</th>
        </tr>
      </thead>
      <tbody>
        {types.map((type) => {
          const names = [...new Set(type.pollers.map((poller) => poller.worker || 'Unnamed'))];
          const [last] = type.pollers;
          const setting = settingOf(settings, type);
          return (
            <tr key={keyOf(type)}>
              <td class="user-text">
                <a href={changed(address, { type: type.jobType, page: null })}>{type.jobType}</a>
                <OfTenant id={type.tenantId} />
              </td>
              <td>
                <Held setting={setting} />
                <div>
                  <Served type={type} isComplete={isComplete} />
                </div>
                {setting?.limit && <div class="quiet user-text">Limit: {describeLimit(setting.limit)}</div>}
                {setting?.retryPolicy && <div class="quiet">Has a retry policy</div>}
              </td>
              <td class="number">{count(type.backlog)}</td>
              <td class="number">{lasted(type.oldestCreationTime, null, nowMs) || '–'}</td>
              <td class="number">{count(type.active)}</td>
              <td class={type.incidents ? 'number wrong' : 'number'}>{count(type.incidents)}</td>
              <td class="number">{rate(type.created, minutes)}</td>
              <td class="number">{rate(type.completed, minutes)}</td>
              <td class="number">{count(type.failed)}</td>
              <td class="user-text">{names.length > 2 ? counted(names.length, 'worker') : names.join(', ') || '–'}</td>
              <td>
                {type.pollers.some((poller) => poller.open)
                  ? 'Now'
                  : last
                    ? fromNow(last.lastSeen, Math.max(nowMs, Date.parse(last.lastSeen) + 1))
                    : '–'}
              </td>
            </tr>
          );
        })}
      </tbody>
    </Table>
  );
}
