// The incidents of one group, the newest first.
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { Incident } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { without } from '../../search/query';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { GroupActions } from './GroupActions';
import { elementOf, type Filter, incidentFilter, linesOf, processOf, readGroups, selectionOf } from './groups';
import { Repairs } from './Repairs';

const SORT = '-creationTime';
const GROUPS_AT_ONCE = 1000;

async function findGroup(id: string, filter: Filter, signal: AbortSignal) {
  for (let from = 0; ; from += GROUPS_AT_ONCE) {
    const { items } = await readGroups({ filter, page: { from, limit: GROUPS_AT_ONCE } }, signal);
    const group = items.find((one) => one.groupId === id);
    if (group || items.length < GROUPS_AT_ONCE) return group;
  }
}

export function GroupPage({ id }: { id: string }) {
  const address = useAddress();
  const { data, error } = useLive(
    async (signal) => {
      const filter = incidentFilter(address.query);
      const group = await findGroup(id, filter, signal);
      if (!group) return null;
      const asked = {
        filter: selectionOf(group, filter),
        sort: sortOf(address, SORT),
        limit: PAGE,
        from: offset(address),
      };
      return { group, filter, ...(await search<Incident>('incidents', { ...asked, signal })) };
    },
    [id, String(address.query)],
    { concerns: about('incidents') },
  );
  const lines = data && linesOf(data.group);
  return (
    <>
      <PageHead
        class="incident-group-head"
        crumbs={<a href={to('incidents', without(address.query, 'sort', 'page'))}>Incidents</a>}
        title={<span class="user-text">{lines?.title ?? 'Incident group'}</span>}
        total={data && `${count(data.group.incidentCount)} open`}
        actions={data && <GroupActions group={data.group} filter={data.filter} />}
      >
        {data && (
          <p class="quiet user-text">
            At {elementOf(data.group)} in {processOf(data.group)}
            <OfTenant id={data.group.tenantId} />. Group ID: <code>{id}</code>
          </p>
        )}
      </PageHead>
      <Repairs />
      {data === undefined && !error && <Loading />}
      {data === null && (
        <Empty title="No open incidents in this group">They were resolved, or the filter excludes them.</Empty>
      )}
      {data && (
        <>
          <Table label="Incidents">
            <thead>
              <tr>
                <SortHead field="creationTime" standard={SORT}>
                  Raised
                </SortHead>
                <SortHead field="processInstanceKey" standard={SORT}>
                  Instance
                </SortHead>
                <th>Message</th>
              </tr>
            </thead>
            <tbody>
              {data.items.map((one) => (
                <tr key={one.incidentKey}>
                  <td>
                    <Time iso={one.creationTime} />
                  </td>
                  <td>
                    <a href={to(['instance', one.processInstanceKey])}>{one.processInstanceKey}</a>
                  </td>
                  <td class="wraps user-text">
                    <p class="incident-group-message">{one.errorMessage}</p>
                  </td>
                </tr>
              ))}
            </tbody>
          </Table>
          <Pager page={data.page} />
        </>
      )}
    </>
  );
}
