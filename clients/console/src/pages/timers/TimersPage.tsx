// Timers that are set, the next one first.
import { search } from '../../api/client';
import type { Timer } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { zone } from '../../app/preferences';
import { FilterBar, switchesOf } from '../../search/FilterBar';
import { type DateField, periodFilter } from '../../search/period';
import { choiceIn, keyIn, understood, valueIn } from '../../search/query';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { PageHead } from '../../ui/Page';
import { tenantInLink } from '../../ui/TenantChoice';
import { counted, fromNow } from '../../ui/format';
import { State } from '../../ui/State';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';

import { typedFilter } from '../../ui/TextFilters';
import { Time } from '../../ui/Time';
import { SavedViews } from '../../views/SavedViews';
import { Progress } from '../instances/batch';
import { useUsage } from '../usage/usage';
import { ManyTimers, TimerActions } from './TimerActions';

const TYPES: Record<Timer['type'], string> = {
  START_EVENT: 'Start event',
  CATCH_EVENT: 'Catch event',
  BOUNDARY_EVENT: 'Boundary event',
  EVENT_SUB_PROCESS: 'Event subprocess',
};
const SORT = 'dueDate';

const DATES: DateField[] = [{ field: 'dueDate', label: 'Due', isAhead: true }];

/** At this moment. Throws if the address has a value that is not understood. */
const timerFilter = (query: URLSearchParams) => ({
  type: choiceIn(query, 'type', Object.keys(TYPES)),
  processDefinitionId: typedFilter(valueIn(query, 'process')),
  tenantId: valueIn(query, 'tenant'),
  elementId: typedFilter(valueIn(query, 'element')),
  processInstanceKey: keyIn(query, 'instance'),
  ...periodFilter(query, DATES),
});

export default function TimersPage() {
  const address = useAddress();
  const { query } = address;
  const { fault } = understood(() => timerFilter(query));
  const { data, error, isStale } = useLive(
    async (signal) => {
      if (fault) return null;
      const filter = timerFilter(query);
      const asked = { filter, sort: sortOf(address, SORT), limit: PAGE, from: offset(address), signal };
      // A batch operation gets the times of the rows that the user sees.
      return { ...(await search<Timer>('timers', asked)), filter };
    },
    [String(query), zone.get()],
    { poll: true, keep: true, concerns: () => false },
  );
  return (
    <>
      <PageHead
        title="Timers"
        actions={
          data && (
            <span class="total">
              {counted(data.page.totalItems, 'timer')}
              {data.page.hasMoreTotalItems ? ' or more' : ''}
            </span>
          )
        }
      />
      <FilterBar
        views={<SavedViews />}
        switches={{ label: 'Timer type', all: switchesOf(query, 'type', { '': 'All', ...TYPES }) }}
        fields={{ element: 'Element ID', instance: 'Instance key' }}
        process={{ rows: data?.items, resets: { element: null } }}
        period={{ dates: DATES }}
        fault={fault}
      />
      {data === undefined && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title={query.size ? 'No matching timers' : 'No timers'}>
          Timers of instances and of start events are listed until they fire or are canceled.
        </Empty>
      )}
      <Progress />
      {data && data.page.totalItems > 1 && !isStale && <ManyTimers filter={data.filter} />}
      {!!data?.items.length && <TimerList timers={data.items} />}
      {data && <Pager page={data.page} />}
    </>
  );
}

function TimerList({ timers }: { timers: Timer[] }) {
  const nowMs = useNow();
  const paused = useUsage(true).data?.items.filter((one) => one.pausedSince);
  const isProcessPaused = ({ processDefinitionId, tenantId }: Timer) =>
    paused?.some((one) => one.processDefinitionId === processDefinitionId && one.tenantId === tenantId);
  return (
    <Table label="Timers">
      <thead>
        <tr>
          <SortHead field="dueDate" standard={SORT}>
            Due
          </SortHead>
          <SortHead field="processDefinitionId" standard={SORT}>
            Process
          </SortHead>
          <SortHead field="elementId" standard={SORT}>
            Element
          </SortHead>
          <th>Type</th>
          <th>Fires</th>
          <th>Instance</th>
          <th>Actions</th>
        </tr>
      </thead>
      <tbody>
        {timers.map((timer) => (
          <tr key={timer.timerKey}>
            <td class="wraps">
              <Time iso={timer.dueDate} />{' '}
              {timer.isSuspended ? (
                <State state={timer.type === 'START_EVENT' ? 'PAUSED' : 'SUSPENDED'} kind="paused" />
              ) : isProcessPaused(timer) ? (
                <a class="state paused" href={to('usage')}>
                  Process paused
                </a>
              ) : (
                <span class="quiet">{fromNow(timer.dueDate, nowMs)}</span>
              )}
            </td>
            <td class="user-text">
              <a href={to('instances', { process: timer.processDefinitionId, tenant: tenantInLink(timer.tenantId) })}>
                {timer.processDefinitionName ?? timer.processDefinitionId}
              </a>{' '}
              <span class="quiet">v{timer.processDefinitionVersion}</span>
              <OfTenant id={timer.tenantId} />
            </td>
            <td class="wraps">{timer.elementName ?? timer.elementId}</td>
            <td class="wraps">{TYPES[timer.type]}</td>
            <td>
              {timer.repetitions === 1
                ? 'Once'
                : timer.repetitions < 0
                  ? 'Indefinitely'
                  : counted(timer.repetitions, 'time')}
              {timer.repetitions !== 1 && <span class="quiet"> {timer.interval}</span>}
            </td>
            <td>
              {timer.processInstanceKey ? (
                <a href={to(['instance', timer.processInstanceKey])}>{timer.processInstanceKey}</a>
              ) : (
                <span class="quiet">New instance</span>
              )}
            </td>
            <td>
              <div class="row-actions">
                <TimerActions timer={timer} />
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
