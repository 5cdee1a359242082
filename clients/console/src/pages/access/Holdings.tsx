// What an owner belongs to and what it may, directly and inherited.
import { Fragment } from 'preact';
import type { Explanation } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { ROLES } from '../../app/needs';
import { Empty, Loading } from '../../ui/Empty';
import { AuthorizationTable, GrantButton } from './AuthorizationTable';
import { ask } from './explanation';
import { linkTo, OWNERS, type Party, TENANTS } from './kinds';
import { DIRECTORY } from './reading';
import type { Owner } from './Grant';

/** `obstacle` is why nothing can be granted to it. */
export function Holdings({ owner, obstacle }: { owner: Owner; obstacle?: string }) {
  const { data, error } = useLive((signal) => ask(owner, signal), [], DIRECTORY);
  return (
    <section class="card access-parts" aria-labelledby="access-holdings">
      <div class="card-head">
        <h2 id="access-holdings">Permissions</h2>
        <a class="button" href={to(['access', 'why'], { ownerType: owner.ownerType, owner: owner.ownerId })}>
          Check a permission
        </a>
        <GrantButton given={owner} obstacle={obstacle} />
      </div>
      {!data && !error && <Loading />}
      {data && <Memberships owner={owner} of={data} />}
      {data?.reasons.length === 0 && (
        <Empty title="No authorizations">
          {data.roles.some((one) => ROLES.some((role) => role === one)) &&
            `The roles ${ROLES.join(', ')} have built-in permissions and need no authorizations.`}
        </Empty>
      )}
      {!!data?.reasons.length && <AuthorizationTable rows={data.reasons} />}
    </section>
  );
}

export function Memberships({ owner, of }: { owner: Owner; of: Explanation }) {
  const lists: [Party, string[]][] = [
    [OWNERS.GROUP, of.groups],
    [OWNERS.ROLE, of.roles],
    [OWNERS.MAPPING_RULE, of.mappingRules],
    [TENANTS, of.allTenants ? [] : of.tenants],
  ];
  const shown = lists
    .map(([party, ids]) => ({
      party,
      ids: ids.filter((id) => party.ownerType !== owner.ownerType || id !== owner.ownerId),
    }))
    .filter(({ ids }) => ids.length);
  return (
    <>
      {(shown.length > 0 || of.allTenants) && (
        <dl class="facts">
          {shown.map(({ party, ids }) => (
            <div key={party.path}>
              <dt>{party.many}</dt>
              <dd>
                {ids.map((id, at) => (
                  <Fragment key={id}>
                    {at > 0 && ', '}
                    <a href={linkTo(party, id)}>{id}</a>
                  </Fragment>
                ))}
              </dd>
            </div>
          ))}
          {of.allTenants && (
            <div>
              <dt>Tenants</dt>
              <dd>all</dd>
            </div>
          )}
        </dl>
      )}
      {of.notes.map((note) => (
        <p key={note} class="quiet user-text">
          {note}
        </p>
      ))}
    </>
  );
}
