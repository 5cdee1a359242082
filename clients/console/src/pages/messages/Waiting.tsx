// What waits for messages: subscriptions of instances, or start events.
import { search } from '../../api/client';
import type { MessageStart, MessageSubscription } from '../../api/types';
import { useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { Empty, Loading } from '../../ui/Empty';
import { offset, PAGE, Pager } from '../../ui/Table';
import { typedFilter } from '../../ui/TextFilters';
import { useSuspended } from '../instances/related';
import { Receivers } from './Receivers';

export function Waiting({ areStarts }: { areStarts: boolean }) {
  const address = useAddress();
  const messageName = typedFilter(address.query.get('name'));
  const correlationKey = typedFilter(address.query.get('key'));
  const { data, error } = useLive(
    (signal) =>
      search<MessageStart | MessageSubscription>(areStarts ? 'message-start-events' : 'message-subscriptions', {
        filter: areStarts ? { messageName } : { messageName, correlationKey, isOpen: true },
        sort: [areStarts ? { field: 'messageName' } : { field: 'lastUpdatedDate', order: 'DESC' }],
        limit: PAGE,
        from: offset(address),
        signal,
      }),
    [String(address.query)],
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
