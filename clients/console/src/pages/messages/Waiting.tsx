// What waits for messages: subscriptions of instances, or start events.
import { search } from '../../api/client';
import type { MessageStart, MessageSubscription } from '../../api/types';
import { useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { Empty, Loading } from '../../ui/Empty';
import { offset, PAGE, Pager } from '../../ui/Table';

import { useSuspended } from '../instances/related';
import { messageFilter } from './filter';
import { Receivers } from './Receivers';

export function Waiting({ areStarts }: { areStarts: boolean }) {
  const address = useAddress();

  const { data, error } = useLive(
    (signal) =>
      search<MessageStart | MessageSubscription>(areStarts ? 'message-start-events' : 'message-subscriptions', {
        filter: messageFilter(address.query),
        sort: [areStarts ? { field: 'messageName' } : { field: 'lastUpdatedDate', order: 'DESC' }],
        limit: PAGE,
        from: offset(address),
        signal,
      }),
    [String(address.query), zone.get()],
    { keep: true },
  );
  const suspended = useSuspended(data?.items.filter((item) => 'processInstanceKey' in item) ?? []);
  if (!data) return error ? null : <Loading />;
  const rows = data.items.map((item) => ({ ...item, time: 'lastUpdatedDate' in item ? item.lastUpdatedDate : null }));
  return (
    <>
      {rows.length ? (
        <Receivers
          label={areStarts ? 'Start events' : 'Open subscriptions'}
          rows={rows}
          suspended={suspended}
          timeHead={areStarts ? '' : 'Since'}
        />
      ) : (
        <Empty title={`No ${areStarts ? 'start event' : 'instance'} is waiting for a matching message`} />
      )}
      <Pager page={data.page} />
    </>
  );
}
