// Giving permissions, changing them, and taking them away.
import { useState } from 'preact/hooks';
import { call, get, post, unlessForbidden } from '../../api/client';
import type { Authorization, ResourceType } from '../../api/types';
import { useConflictCheck } from '../../app/conflict';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { words } from '../../ui/format';
import { IdField, OwnerChoice, PartyField, ResourceChoice, typedIn } from './fields';
import { OWNERS } from './kinds';
import { reachOf, RESOURCES, TASK_PROPERTIES } from './resources';

export type Owner = Pick<Authorization, 'ownerType' | 'ownerId'>;

export const ownerName = ({ ownerType, ownerId }: Owner) => `${OWNERS[ownerType].one} ${ownerId}`;

const describe = (one: Partial<Authorization>) =>
  `${one.ownerType} ${one.ownerId} has ${one.permissionTypes?.toSorted().join(', ')} on ${one.resourceType} ${one.resourcePropertyName || one.resourceId}`;

/** Begins with what `given` has. With a key, that authorization is changed. */
export function Grant({ given = {} }: { given?: Partial<Authorization> }) {
  const key = given.authorizationKey;
  const [ownerType, setOwnerType] = useState(given.ownerType ?? 'USER');
  const [resourceType, setResourceType] = useState(given.resourceType ?? 'PROCESS_DEFINITION');
  const before = resourceType === given.resourceType ? given : {};
  const read = async () => (key ? unlessForbidden(get<Authorization>(`authorizations/${key}`), given) : given);
  const checkUnchanged = useConflictCheck('The authorization', given, read, describe);
  async function save(form: HTMLFormElement) {
    const permissionTypes = new FormData(form).getAll('permission');
    if (!permissionTypes.length) throw new Error('At least one permission is required.');
    const property = typedIn(form, 'property');
    const reach = property ? { resourcePropertyName: property } : { resourceId: typedIn(form, 'resource') || '*' };
    const body = { ownerType, ownerId: typedIn(form, 'owner'), resourceType, ...reach, permissionTypes };
    await checkUnchanged();
    return key ? call('PUT', `authorizations/${key}`, { body }) : post('authorizations', body);
  }
  return (
    <Dialog
      title={key ? 'Edit the authorization' : 'Grant permissions'}
      confirm={key ? 'Save' : 'Grant'}
      done={key ? 'Saved' : 'Granted'}
      onConfirm={save}
    >
      <div class="access-pair">
        <OwnerChoice value={ownerType} onChange={setOwnerType} />
        <PartyField
          key={ownerType}
          party={OWNERS[ownerType]}
          name="owner"
          value={ownerType === given.ownerType ? given.ownerId : ''}
        />
      </div>
      <ResourceChoice value={resourceType} onChange={setResourceType} />
      <Reach key={`reach of ${resourceType}`} type={resourceType} before={before} />
      <fieldset key={resourceType} class="access-permissions">
        <legend>Permissions</legend>
        {RESOURCES[resourceType].permissions.map((one, _, all) => (
          <label key={one} class="choice">
            <input
              type="checkbox"
              name="permission"
              value={one}
              defaultChecked={all.length === 1 || before.permissionTypes?.includes(one)}
            />
            {words(one)}
          </label>
        ))}
      </fieldset>
    </Dialog>
  );
}

function Reach({ type, before }: { type: ResourceType; before: Partial<Authorization> }) {
  const { id, known, choices } = RESOURCES[type];
  const [property, setProperty] = useState(before.resourcePropertyName ?? (before.resourceId ? '' : 'assignee'));
  if (type === 'USER_TASK')
    return (
      <Field label="Tasks">
        <select name="property" value={property} onChange={(event) => setProperty(event.currentTarget.value)}>
          {Object.entries({ ...TASK_PROPERTIES, '': 'All' }).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </Field>
    );
  // One that the API has given an id must not grow to all by being saved.
  if (!id && (before.resourceId ?? '*') === '*') return null;
  return (
    <IdField
      label={id ?? 'Resource ID'}
      name="resource"
      value={before.resourceId}
      hint="* matches all resources, including future ones."
      known={known}
      choices={choices}
    />
  );
}

export const Revoke = ({ authorization: one }: { authorization: Authorization }) => (
  <Dialog
    title="Revoke these permissions?"
    confirm="Revoke"
    done="Revoked"
    danger
    onConfirm={() => call('DELETE', `authorizations/${one.authorizationKey}`)}
  >
    <p class="user-text">
      The {ownerName(one)} loses these permissions, unless another authorization also grants them:{' '}
      {one.permissionTypes.map(words).join(', ')}.
    </p>
    <p class="user-text">
      {words(one.resourceType)}: {reachOf(one)}
    </p>
  </Dialog>
);
