// Who may do what: `#/access/KIND` lists users, groups and so on, and `#/access/KIND/ID` is one of them.
import './access.css';
import type { ComponentType } from 'preact';
import { to, useAddress } from '../../app/address';
import { manage } from '../../app/needs';
import type { PageProps } from '../../app/routes';
import { may, user } from '../../app/user';
import { Empty } from '../../ui/Empty';
import { PageHead } from '../../ui/Page';
import { Tabs } from '../../ui/Tabs';
import { AuthorizationList } from './AuthorizationList';
import { EntryList } from './EntryList';
import { EntryView } from './EntryView';
import { CLIENTS, KINDS } from './kinds';
import { Why } from './Why';

interface View {
  path: string;
  label: string;
  type: Parameters<typeof manage>[0];
  Content: ComponentType;
}

const VIEWS: View[] = [
  ...KINDS.map((kind) => ({
    path: kind.path,
    label: kind.many,
    type: kind.resourceType,
    Content: () => <EntryList kind={kind} />,
  })),
  { path: 'authorizations', label: 'Authorizations', type: 'AUTHORIZATION', Content: AuthorizationList },
  { path: 'why', label: 'Check access', type: 'AUTHORIZATION', Content: Why },
];

export default function AccessPage({ id: path }: PageProps) {
  const id = useAddress().path[2];
  const party = [...KINDS, CLIENTS].find((one) => one.path === path);
  if (party && id) return <EntryView key={id} party={party} id={id} />;
  const views = VIEWS.filter((one) => may(manage(one.type, 'READ')));
  const view = path ? views.find((one) => one.path === path) : views[0];
  return (
    <>
      <PageHead title="Access" />
      {user().name === null && (
        <p class="problem offline">Authentication is off. These permissions apply once it is on.</p>
      )}
      <div class="access-tabs">
        <Tabs
          label="Access sections"
          tabs={views.map((one) => ({ label: one.label, href: to(['access', one.path]), current: one === view }))}
        />
      </div>
      {view ? <view.Content /> : <Empty title="This list does not exist, or you do not have permission to view it" />}
    </>
  );
}
