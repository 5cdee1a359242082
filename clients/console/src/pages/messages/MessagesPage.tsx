// Published messages and what waits for some; `#/messages/KEY` is one message.
import { to, useAddress } from '../../app/address';
import type { PageProps } from '../../app/routes';
import { PageHead } from '../../ui/Page';
import { Tabs } from '../../ui/Tabs';
import { TextFilters } from '../../ui/TextFilters';
import { MessageDetails } from './MessageDetails';
import { Published } from './Published';
import { Waiting } from './Waiting';

const VIEWS = { '': 'Published', subscriptions: 'Open subscriptions', starts: 'Start events' };

export default function MessagesPage({ id }: PageProps) {
  const { query } = useAddress();
  if (id) return <MessageDetails messageKey={id} />;
  const view = query.get('view') ?? '';
  const tabs = Object.entries(VIEWS).map(([value, label]) => ({
    label,
    href: to('messages', { view: value, name: query.get('name'), key: query.get('key') }),
    current: value === view,
  }));
  return (
    <>
      <PageHead title="Messages" />
      <Tabs label="Messages and subscriptions" tabs={tabs} />
      <TextFilters fields={{ name: 'Message name', ...(view === 'starts' ? {} : { key: 'Correlation key' }) }} />
      {view ? <Waiting key={view} areStarts={view === 'starts'} /> : <Published />}
    </>
  );
}
