// Open incidents, grouped by cause, process and element. `#/incidents/ID` shows the incidents of one group.
import './incidents.css';
import { about } from '../../api/changes';
import type { Incident, IncidentGroup } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { zone } from '../../app/preferences';
import type { PageProps } from '../../app/routes';
import { FilterBar } from '../../search/FilterBar';
import { understood, without } from '../../search/query';
import type { Columns } from '../../ui/csv';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { SavedViews } from '../../views/SavedViews';
import { GroupActions } from './GroupActions';
import { GroupPage } from './GroupPage';
import { DATES, elementOf, type Filter, incidentFilter, linesOf, processOf, readGroups } from './groups';
import { Repairs, topicOf } from './Repairs';

const SORT = '-firstOccurrence';
const NEW_MS = 3_600_000;

const COLUMNS: Columns<Incident> = [
  ['Key', (one) => one.incidentKey],
  ['Process', (one) => one.processDefinitionId],
  ['Instance', (one) => one.processInstanceKey],
  ['Element', (one) => one.elementId],
  ['Type', (one) => one.errorType],
  ['Message', (one) => one.errorMessage],
  ['Since', (one) => one.creationTime],
  ['Job', (one) => one.jobKey],
];

export default function IncidentsPage({ id }: PageProps) {
  return id ? <GroupPage id={id} /> : <Groups />;
}

function Groups() {
  const address = useAddress();
  const { query } = address;
  const { fault } = understood(() => incidentFilter(query));
  const { data, error, isStale } = useLive(
    async (signal) => {
      if (fault) return null;
      const filter = incidentFilter(query);
      const page = { from: offset(address), limit: PAGE };
      // A repair gets the times of the rows that the user sees.
      return { ...(await readGroups({ filter, sort: sortOf(address, SORT), page }, signal)), filter };
    },
    [String(query), zone.get()],
    { concerns: about('incidents'), keep: true },
  );
  const isWhole = data && data.items.length === data.page.totalItems;
  return (
    <>
      <PageHead
        title="Incidents"
        total={isWhole ? count(data.items.reduce((sum, one) => sum + one.incidentCount, 0)) : undefined}
        actions={
          <>
            <GroupActions filter={data?.items.length && !isStale ? data.filter : null} />
            <SaveButton
              entity="incidents"
              source={() => ({ filter: data?.filter })}
              columns={COLUMNS}
              disabled={!data?.items.length}
            />
          </>
        }
      />
      <FilterBar
        views={<SavedViews />}
        fields={{ error: 'Error text', element: 'Element ID' }}
        process={{ rows: data?.items, resets: { element: null } }}
        period={{ dates: DATES }}
        fault={fault}
      />
      <Repairs />
      {data === undefined && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title={without(query, 'sort').size ? 'No matching incidents' : 'No incidents'}>
          Open incidents appear here, grouped by cause, process and element.
        </Empty>
      )}
      {!!data?.items.length && <GroupTable groups={data.items} filter={isStale ? null : data.filter} />}
      {data && <Pager page={data.page} />}
    </>
  );
}

/** `filter` is null while the rows belong to another address. */
function GroupTable({ groups, filter }: { groups: IncidentGroup[]; filter: Filter | null }) {
  const { query } = useAddress();
  useNow();
  const isNew = ({ firstOccurrence }: IncidentGroup) =>
    firstOccurrence && Date.now() - Date.parse(firstOccurrence) < NEW_MS;
  return (
    <Table label="Incident groups" class="list incident-groups">
      <thead>
        <tr>
          <th>Cause</th>
          <SortHead field="processDefinitionName" standard={SORT} class="wide-only">
            Where
          </SortHead>
          <SortHead field="incidentCount" standard={SORT} class="number">
            Open
          </SortHead>
          <th class="wide-only">Last 24 hours</th>
          <SortHead field="firstOccurrence" standard={SORT} class="wide-only">
            First
          </SortHead>
          <SortHead field="lastOccurrence" standard={SORT} class="wide-only">
            Last
          </SortHead>
          <th>Actions</th>
        </tr>
      </thead>
      <tbody>
        {groups.map((group) => {
          const { title, more } = linesOf(group);
          return (
            <tr key={group.groupId}>
              <td class="main user-text incident-group-cause">
                <a href={to(['incidents', group.groupId], without(query, 'sort', 'page'))}>{title}</a>
                {isNew(group) && (
                  <span class="incident-new" title="The first of these was raised in the last hour">
                    New
                  </span>
                )}
                {more && <p class="quiet">{more}</p>}
                <p class="quiet phone-only">
                  {topicOf(group).place}
                  <OfTenant id={group.tenantId} />
                </p>
              </td>
              <td class="wraps user-text wide-only">
                {elementOf(group)}
                <p class="quiet">
                  {processOf(group)}
                  <OfTenant id={group.tenantId} />
                </p>
              </td>
              <td class="number incident-count">{count(group.incidentCount)}</td>
              <td class="wide-only">
                <Trend hours={group.trend} />
              </td>
              <td class="wide-only">
                <Time iso={group.firstOccurrence} />
              </td>
              <td class="wide-only">
                <Time iso={group.lastOccurrence} />
              </td>
              <td>
                <div class="row-actions">
                  <GroupActions group={group} filter={filter} />
                </div>
              </td>
            </tr>
          );
        })}
      </tbody>
    </Table>
  );
}

function Trend({ hours }: { hours: number[] }) {
  const most = Math.max(1, ...hours);
  const total = hours.reduce((sum, one) => sum + one, 0);
  const label = `${count(hours.at(-1) ?? 0)} in the last hour, ${count(total)} in the last 24 hours`;
  return (
    <span class="incident-trend" role="img" aria-label={label} title={label}>
      {hours.map((raised, at) => (
        <span
          key={at}
          class={raised ? 'raised' : undefined}
          style={{ height: raised ? `${15 + (85 * raised) / most}%` : undefined }}
        />
      ))}
    </span>
  );
}
