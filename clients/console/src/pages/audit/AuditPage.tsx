// Who changed what and when, and who was refused.
import '../../audit/audit.css';
import { search } from '../../api/client';
import type { AuditLog } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { user } from '../../app/user';
import { useErasures } from '../../audit/erasures';
import { Actor, OperationLink, Outcome, ReleaseLink } from '../../audit/parts';
import { action, details } from '../../audit/wording';
import { FilterBar, switchesOf } from '../../search/FilterBar';
import { understood } from '../../search/query';
import type { Columns } from '../../ui/csv';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { PageLink } from '../../ui/PageLink';
import { SaveButton } from '../../ui/SaveButton';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';

import { Time } from '../../ui/Time';
import { SavedViews } from '../../views/SavedViews';
import { DATES, filterOf, VIEWS } from './filter';

const SORT = '-timestamp';
const COLUMNS: Columns<AuditLog> = [
  ['Time', (one) => one.timestamp],
  ['Actor', (one) => one.actorId],
  ['Actor type', (one) => one.actorType],
  ['Operation', (one) => one.operationType],
  ['Entity type', (one) => one.entityType],
  ['Entity', (one) => one.entityKey],
  ['Description', (one) => one.entityDescription],
  ['Related type', (one) => one.relatedEntityType],
  ['Related', (one) => one.relatedEntityKey],
  ['Process', (one) => one.processDefinitionId],
  ['Instance', (one) => one.processInstanceKey],
  ['Batch operation', (one) => one.batchOperationKey],
  ['Tenant', (one) => one.tenantId],
  ['Result', (one) => one.result],
  ['Reason', (one) => one.failureReason],
  ['Attempts', (one) => one.attempts],
];

export default function AuditPage() {
  const address = useAddress();
  const { query } = address;
  const { fault } = understood(() => filterOf(query));
  const source = () => ({
    filter: filterOf(query),
    // Entries of one millisecond, as they were written.
    sort: sortOf(address, SORT).flatMap((sort) => [sort, { ...sort, field: 'auditLogKey' }]),
  });
  const { data, error } = useLive(
    async (signal) =>
      fault ? null : search<AuditLog>('audit-logs', { ...source(), limit: PAGE, from: offset(address), signal }),
    [String(query), zone.get()],
    { poll: true, keep: true, concerns: () => false },
  );

  return (
    <>
      <PageHead
        title="Audit log"
        actions={
          <>
            {data && (
              <span class="total">
                {counted(data.page.totalItems, 'entry', 'entries')}
                {data.page.hasMoreTotalItems ? ' or more' : ''}
              </span>
            )}
            <SaveButton entity="audit-logs" source={source} columns={COLUMNS} disabled={!data?.items.length} />
          </>
        }
      />
      <FilterBar
        views={<SavedViews />}
        switches={{ label: 'Entry type', all: switchesOf(query, 'view', VIEWS) }}
        fields={{ actor: 'Actor', instance: 'Instance key' }}
        process={{ rows: data?.items }}
        period={{ dates: DATES }}
        more={{
          fields: {
            key: { label: 'Other key or ID' },
            process: { label: 'Process ID', hint: 'Also of a deleted process' },
          },
        }}
        chips={{ key: 'Other key or ID' }}
        fault={fault}
      />
      {data === undefined && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title={query.size ? 'No matching entries' : 'No entries yet'}>
          {user().name === null
            ? 'The audit log is recorded only when authentication is on.'
            : 'Changes and denied requests appear here if you have permission to view them.'}
        </Empty>
      )}
      {!!data?.items.length && <EntryTable entries={data.items} />}
      {data && <Pager page={data.page} />}
    </>
  );
}

function EntryTable({ entries }: { entries: AuditLog[] }) {
  const isErasure = useErasures(entries);
  return (
    <Table label="Entries" class="list audit-table">
      <thead>
        <tr>
          <SortHead field="timestamp" standard={SORT}>
            Time
          </SortHead>
          <SortHead field="actorId" standard={SORT}>
            Actor
          </SortHead>
          <th>Action</th>
          <th>Result</th>
          <th>Details</th>
          <SortHead field="processDefinitionId" standard={SORT}>
            Process
          </SortHead>
          <th>Instance</th>
        </tr>
      </thead>
      <tbody>
        {entries.map((entry) => (
          <tr key={entry.auditLogKey}>
            <td>
              <Time iso={entry.timestamp} />
            </td>
            <td class="user-text">
              <Actor entry={entry} />
            </td>
            <td>{action(entry, isErasure(entry))}</td>
            <td>
              <Outcome entry={entry} />
            </td>
            <td class="audit-details user-text">
              {details(entry, isErasure(entry))} <OperationLink entry={entry} />
              <ReleaseLink entry={entry} />{' '}
              {entry.userTaskKey && <PageLink href={to('tasks', { task: entry.userTaskKey })}>Open task</PageLink>}
            </td>
            <td class="user-text">
              {entry.processDefinitionId}
              {entry.tenantId && <OfTenant id={entry.tenantId} />}
            </td>
            <td>
              {entry.processInstanceKey && (
                <PageLink href={to(['instance', entry.processInstanceKey])}>{entry.processInstanceKey}</PageLink>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
