// The members of a group, a role or a tenant.
import { call, search } from '../../api/client';
import { changed, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { manage } from '../../app/needs';
import { lacks, user } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { offset, PAGE, Pager } from '../../ui/Table';
import { Tabs } from '../../ui/Tabs';
import { PartyField, typedIn } from './fields';
import { type Entry, idOf, isOfFile, type Kind, linkTo, type Party, pathOf } from './kinds';
import { DIRECTORY } from './reading';

interface Holder {
  kind: Kind;
  id: string;
}

export function Members({ kind, id }: Holder) {
  const address = useAddress();
  const party = kind.members.find((one) => one.path === address.query.get('members')) ?? kind.members[0]!;
  const from = offset(address);
  const { data, error } = useLive(
    async (signal) => {
      const read = (one: Party) =>
        search<Entry>(`${pathOf(kind, id)}/${one.path}`, { limit: PAGE, from: one === party ? from : 0, signal });
      return new Map(await Promise.all(kind.members.map(async (one) => [one, await read(one)] as const)));
    },
    [from && party, from],
    DIRECTORY,
  );
  const found = data?.get(party);
  const obstacle = lacks(manage(kind.resourceType, 'UPDATE'), id);
  const tabs = kind.members.map((one) => ({
    label: (
      <>
        {one.many} {data && <span class="quiet number">{count(data.get(one)!.page.totalItems)}</span>}
      </>
    ),
    href: changed(address, { members: one.path, page: null }),
    current: one === party,
  }));
  return (
    <section class="card" aria-labelledby="access-members">
      <div class="card-head">
        <h2 id="access-members">Members</h2>
        <Button disabled={obstacle} onClick={() => show(<Assign kind={kind} id={id} party={party} />)}>
          Assign {party.one}
        </Button>
      </div>
      <Tabs label="Member types" tabs={tabs} />
      {!found && !error && <Loading />}
      {found?.items.length === 0 && <Empty title={`No ${party.many.toLowerCase()} are assigned`} />}
      <ul class="access-members">
        {found?.items
          .map((entry) => ({ member: idOf(party, entry), isFixed: isOfFile(entry) }))
          .map(({ member, isFixed }) => (
            <li key={member}>
              <a class="user-text" href={linkTo(party, member)}>
                {member}
              </a>
              <Button
                kind="plain"
                aria-label={`Unassign ${member}`}
                disabled={obstacle ?? (isFixed && 'This assignment is defined in the users file. Change it there.')}
                onClick={() => show(<Unassign kind={kind} id={id} party={party} member={member} />)}
              >
                Unassign
              </Button>
            </li>
          ))}
      </ul>
      {found && <Pager page={found.page} />}
    </section>
  );
}

const Assign = ({ kind, id, party }: Holder & { party: Party }) => (
  <Dialog
    title={`Assign a ${party.one} to the ${kind.one} ${id}`}
    confirm="Assign"
    done="Assigned"
    onConfirm={(form) => call('PUT', `${pathOf(kind, id)}/${pathOf(party, typedIn(form, 'member'))}`)}
  >
    <PartyField party={party} name="member" />
  </Dialog>
);

const isOwn = (party: Party, member: string) =>
  party.one === 'user' ? member === user().name : party.one === 'group' && user().groups.includes(member);

const Unassign = ({ kind, id, party, member }: Holder & { party: Party; member: string }) => (
  <Dialog
    title={`Unassign the ${party.one} ${member}?`}
    confirm="Unassign"
    done="Unassigned"
    danger
    onConfirm={() => call('DELETE', `${pathOf(kind, id)}/${pathOf(party, member)}`)}
  >
    <p class="user-text">
      {member} loses the access granted through the {kind.one} {id}.
    </p>
    {isOwn(party, member) && (
      <p>
        <strong>That includes you.</strong> If your permission to manage access depends on this assignment, you cannot
        undo the change.
      </p>
    )}
  </Dialog>
);
