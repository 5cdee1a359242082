// How each type of job is served. `type` in the address opens one.
import { get } from '../../api/client';
import type { JobTypeSettings, JobTypeWorkers, Workers } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { count, counted, fromNow, lasted } from '../../ui/format';
import { offset, PAGE, Pager, Table } from '../../ui/Table';
import { Tabs } from '../../ui/Tabs';
import { chosenTenant } from '../../ui/TenantChoice';
import { RetryPolicyOfType } from './RetryPolicy';
import { Served, Unasked } from './Served';
import { SettingList } from './SettingList';
import { settingOf, useJobSettings } from './settings';
import { TypeDetails } from './TypeDetails';
import { TypeLimit } from './TypeLimit';
import { isUnserved } from './unserved';
import { WebhookList } from './WebhookList';
import './workers.css';

const WINDOWS = { 5: '5 min', 15: '15 min', 60: '1 hour', 1440: '1 day' };
/** So many of the types that nobody asks for are explained above the list. */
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
      <div class="head">
        <div>
          {type && (
            <nav class="crumbs" aria-label="Breadcrumb">
              <a href={changed(address, { type: null })}>Workers</a>
            </nav>
          )}
          <h1 class="user-text">{type ?? 'Workers'}</h1>
        </div>
        <Tabs kind="choices" label="Time window for rates and failures" tabs={windows} />
      </div>
      {!data && !error && <Loading />}
      {data && <Answer workers={data} settings={settings} isOne={!!type} />}
      {data && settings && type && <WithoutJobs jobType={type} listed={data.items} settings={settings} />}
      {settings && !type && <SettingList settings={settings} />}
      {!type && <WebhookList />}
    </>
  );
}

/** A type can have settings before it has jobs or workers, and keeps them afterwards. */
function WithoutJobs({
  jobType,
  listed,
  settings,
}: {
  jobType: string;
  listed: JobTypeWorkers[];
  settings: JobTypeSettings;
}) {
  const set = settings.items.filter((one) => one.jobType === jobType);
  const types = listed.length || set.length ? set : [{ jobType, tenantId: chosenTenant() }];
  return (
    <>
      {types
        .filter(({ tenantId }) => !listed.some((one) => one.tenantId === tenantId))
        .map((type) => (
          <section key={type.tenantId}>
            <TypeLimit type={type} setting={settingOf(settings, type)} />
            <RetryPolicyOfType type={type} setting={settingOf(settings, type)} />
          </section>
        ))}
    </>
  );
}

function Answer({ workers, settings, isOne }: { workers: Workers; settings?: JobTypeSettings; isOne: boolean }) {
  const { items, minutes, isComplete } = workers;
  const from = offset(useAddress());
  if (!items.length)
    return (
      <Empty title={isOne ? 'No jobs of this type, and no workers' : 'No jobs and no workers'}>
        A job type is listed once it has jobs or a worker requests it.
      </Empty>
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
      {isOne &&
        items.map((one) => (
          <section key={keyOf(one)}>
            {settings && <TypeLimit type={one} setting={settingOf(settings, one)} />}
            {settings && <RetryPolicyOfType type={one} setting={settingOf(settings, one)} />}
            <TypeDetails type={one} />
          </section>
        ))}
    </>
  );
}

const keyOf = (type: JobTypeWorkers) => `${type.tenantId} ${type.jobType}`;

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
          return (
            <tr key={keyOf(type)}>
              <td class="user-text">
                <a href={changed(address, { type: type.jobType, page: null })}>{type.jobType}</a>
                <OfTenant id={type.tenantId} />
              </td>
              <td>
                <Served type={type} isPaused={!!settingOf(settings, type)?.isPaused} isComplete={isComplete} />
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
