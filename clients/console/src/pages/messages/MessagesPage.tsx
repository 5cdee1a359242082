// Published messages and what waits for some; `#/messages/KEY` is one message.
import { to, useAddress } from '../../app/address';
import type { PageProps } from '../../app/routes';
import { FilterBar, switchesOf } from '../../search/FilterBar';
import { understood } from '../../search/query';
import { PageHead } from '../../ui/Page';
import { Tabs } from '../../ui/Tabs';
import { SavedViews } from '../../views/SavedViews';

import { DATES, messageFilter, STATES, VIEWS } from './filter';
import { MessageDetails } from './MessageDetails';
import { Published } from './Published';
import { Waiting } from './Waiting';

/** The filters that stay when the user changes the view. */
const SHARED = ['name', 'key', 'process', 'tenant'];

export default function MessagesPage({ id }: PageProps) {
  const { query } = useAddress();
  if (id) return <MessageDetails messageKey={id} />;
  const view = query.get('view') ?? '';
  const { fault } = understood(() => messageFilter(query));
  const dates = Object.hasOwn(DATES, view) ? DATES[view] : undefined;
  const tabs = Object.entries(VIEWS).map(([value, label]) => ({
    label,
    href: to('messages', { view: value, ...Object.fromEntries(SHARED.map((name) => [name, query.get(name)])) }),
    current: value === view,
  }));
  return (
    <>
      <PageHead title="Messages" />
      <Tabs label="Messages and subscriptions" tabs={tabs} />
      <FilterBar
        views={<SavedViews />}
        switches={view ? undefined : { label: 'State', all: switchesOf(query, 'state', STATES) }}
        fields={{ name: 'Message name', ...(view === 'starts' ? {} : { key: 'Correlation key' }) }}
        process={{}}
        period={dates && { dates }}
        fault={fault}
      />
      {!fault && (view ? <Waiting key={view} areStarts={view === 'starts'} /> : <Published />)}
    </>
  );
}
