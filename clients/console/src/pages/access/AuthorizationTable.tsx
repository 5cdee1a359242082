// Authorizations as rows, with what can be done to each.
import { Fragment } from 'preact';
import type { Authorization, ExplanationReason } from '../../api/types';
import { manage } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { words } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Grant, Revoke } from './Grant';
import { linkTo, OWNERS } from './kinds';
import { reachOf, RESOURCES } from './resources';

const OwnerLink = ({ type, id }: ExplanationReason['chain'][number]) => (
  <>
    <span class="quiet">{words(type)}</span> <a href={linkTo(OWNERS[type], id)}>{id}</a>
  </>
);

/** The memberships through which the owner has an authorization. */
function Chain({ chain }: Pick<ExplanationReason, 'chain'>) {
  if (chain.length < 2) return <>Granted directly</>;
  return (
    <>
      {chain.slice(1).map((link, at) => (
        <Fragment key={at}>
          {at > 0 && ' → '}
          <OwnerLink {...link} />
        </Fragment>
      ))}
    </>
  );
}

/** Rows with a chain are what one owner has. Those that it has inherited are changed where they come from. */
export function AuthorizationTable({
  rows,
}: {
  rows: (Pick<ExplanationReason, 'authorization'> & Partial<ExplanationReason>)[];
}) {
  return (
    <Table label="Authorizations" class="list access-table access-grants">
      <thead>
        <tr>
          <th>{rows[0]?.chain ? 'Granted through' : 'Owner'}</th>
          <th>Resource type</th>
          <th>Resource</th>
          <th>Permissions</th>
          <th>
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ chain, authorization: one }, at) => (
          <tr key={at}>
            <td>{chain ? <Chain chain={chain} /> : <OwnerLink type={one.ownerType} id={one.ownerId} />}</td>
            <td>{words(one.resourceType)}</td>
            <td class={one.resourceId && one.resourceId !== '*' ? 'mono' : ''}>{reachOf(one)}</td>
            <td>{permissionsOf(one)}</td>
            <td class="row-actions">
              {one.predefined ? (
                <span class="quiet">Predefined</span>
              ) : (
                (chain?.length ?? 0) < 2 && <Commands authorization={one} />
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

function permissionsOf({ resourceType, permissionTypes }: Authorization) {
  const all = RESOURCES[resourceType].permissions;
  const isEverything = all.length > 4 && all.every((one) => permissionTypes.includes(one));
  return isEverything ? `All ${all.length}` : permissionTypes.map(words).join(', ');
}

const Commands = ({ authorization }: { authorization: Authorization }) => (
  <>
    <Button
      kind="plain"
      disabled={lacks(manage('AUTHORIZATION', 'UPDATE'))}
      onClick={() => show(<Grant given={authorization} />)}
    >
      Edit
    </Button>
    <Button
      kind="plain"
      disabled={lacks(manage('AUTHORIZATION', 'DELETE'))}
      onClick={() => show(<Revoke authorization={authorization} />)}
    >
      Revoke
    </Button>
  </>
);

export const GrantButton = ({ given, obstacle }: { given: Partial<Authorization>; obstacle?: string }) => (
  <Button
    kind="primary"
    disabled={obstacle ?? lacks(manage('AUTHORIZATION', 'CREATE'))}
    onClick={() => show(<Grant given={given} />)}
  >
    Grant permissions
  </Button>
);
