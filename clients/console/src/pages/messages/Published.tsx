// The list of messages, the newest first.
import { search } from '../../api/client';
import type { Message } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { Empty, Loading } from '../../ui/Empty';
import { Exact, OfTenant } from '../../ui/Exact';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';

import { Time } from '../../ui/Time';
import { messageFilter } from './filter';
import { MessageState } from './MessageState';
import { describeTimeToLive } from './timeToLive';

const SORT = '-publishDate';

export function Published() {
  const address = useAddress();
  const { query } = address;

  const { data, error } = useLive(
    (signal) =>
      search<Message>('messages', {
        filter: messageFilter(query),
        sort: sortOf(address, SORT),
        limit: PAGE,
        from: offset(address),
        signal,
      }),
    [String(query), zone.get()],
    { poll: true, keep: true, concerns: () => false },
  );

  return (
    <>
      {!data && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title={query.size ? 'No matching messages' : 'No messages yet'}>
          Published messages appear here with their correlation state. In a filter, * matches any text.
        </Empty>
      )}
      {!!data?.items.length && (
        <Table label="Messages">
          <thead>
            <tr>
              <SortHead field="name" standard={SORT}>
                Name
              </SortHead>
              <SortHead field="correlationKey" standard={SORT}>
                Correlation key
              </SortHead>
              <th>State</th>
              <th>Correlated to</th>
              <SortHead field="publishDate" standard={SORT}>
                Published
              </SortHead>
              <th>Time to live</th>
              <th>ID</th>
            </tr>
          </thead>
          <tbody>
            {data.items.map((message) => (
              <tr key={message.messageKey}>
                <td>
                  <Exact text={message.name} />
                  <OfTenant id={message.tenantId} />
                </td>
                <td>
                  <Exact text={message.correlationKey} />
                </td>
                <td>
                  <MessageState message={message} />
                </td>
                <td class="user-text">
                  <a href={to(['messages', message.messageKey])}>
                    {message.processDefinitionIds.join(', ') || 'Not correlated. Why?'}
                  </a>
                </td>
                <td>
                  <Time iso={message.publishDate} />
                </td>
                <td>{describeTimeToLive(message)}</td>
                <td class="user-text">{message.messageId ?? <span class="quiet">–</span>}</td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {data && <Pager page={data.page} />}
    </>
  );
}
