// One user, group, role, rule, tenant or client: its fields, its members, and what it may.
import { get, unlessForbidden } from '../../api/client';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { manage } from '../../app/needs';
import { useTitle } from '../../app/title';
import { lacks, may } from '../../app/user';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { words } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { DeleteEntry, EditEntry } from './EntryDialogs';
import { Holdings } from './Holdings';
import { type Entry, fixedReason, isKept, type Kind, type Party, pathOf } from './kinds';
import { Members } from './Members';
import { DIRECTORY } from './reading';

/** These need not be kept here to have permissions. */
const FROM_ELSEWHERE: Partial<Record<string, string>> = {
  users:
    'This user is not stored in Skep, or you do not have permission to view the account. It may be managed by the identity provider.',
  groups: 'This group is not stored in Skep, or you do not have permission to view it. It may come from a token claim.',
  clients: 'Clients are not stored in Skep. They are identified by their tokens.',
};

export function EntryView({ party, id }: { party: Party; id: string }) {
  const { data: entry, error } = useLive(
    async (signal) => (isKept(party) ? unlessForbidden(get<Entry>(pathOf(party, id), signal), null) : null),
    [],
    DIRECTORY,
  );
  useTitle(`${words(party.one)} ${id}`);
  if (entry === undefined) return error ? null : <Loading />;
  const list = isKept(party) ? <a href={to(['access', party.path])}>{party.many}</a> : party.many;
  if (!entry && !FROM_ELSEWHERE[party.path])
    return <Empty title={`This ${party.one} does not exist, or you do not have permission to view it`} action={list} />;
  const kind = entry && isKept(party) ? party : null;
  return (
    <>
      <PageHead
        title={id}
        crumbs={
          <>
            <a href="#/access">Access</a> / {list}
          </>
        }
        actions={kind && entry && <Commands kind={kind} id={id} entry={entry} />}
      >
        {kind && entry ? <Facts kind={kind} entry={entry} /> : <p class="quiet">{FROM_ELSEWHERE[party.path]}</p>}
      </PageHead>
      {!!kind?.members.length && <Members kind={kind} id={id} />}
      {party.ownerType && may(manage('AUTHORIZATION', 'READ')) && (
        <Holdings
          owner={{ ownerType: party.ownerType, ownerId: id }}
          obstacle={entry?.predefined ? fixedReason(party, entry) : undefined}
        />
      )}
    </>
  );
}

const Facts = ({ kind, entry }: { kind: Kind; entry: Entry }) => (
  <dl class="facts">
    {kind.fields
      .filter(({ name }) => entry[name])
      .map(({ name, label }) => (
        <div key={name}>
          <dt>{label}</dt>
          <dd>{entry[name]}</dd>
        </div>
      ))}
  </dl>
);

function Commands({ kind, id, entry }: { kind: Kind; id: string; entry: Entry }) {
  const obstacle = (permission: 'UPDATE' | 'DELETE') =>
    fixedReason(kind, entry) ?? lacks(manage(kind.resourceType, permission), id);
  return (
    <div class="actions">
      <Button disabled={obstacle('UPDATE')} onClick={() => show(<EditEntry kind={kind} entry={entry} />)}>
        Edit
      </Button>
      <Button kind="danger" disabled={obstacle('DELETE')} onClick={() => show(<DeleteEntry kind={kind} id={id} />)}>
        Delete
      </Button>
    </div>
  );
}
