// The controls that saved views and dashboards share.
import './views.css';
import { useState } from 'preact/hooks';
import type { SavedView, SavedViewRequest } from '../api/types';
import { user } from '../app/user';
import { t } from '../i18n/strings';
import { Field } from '../ui/Field';
import { chosenTenant, DEFAULT_TENANT } from '../ui/TenantChoice';
import { MAX_NAME_LENGTH } from './api';

interface ChoiceProps {
  label: string;
  views: SavedView[];
  chosen: SavedView | undefined;
  onChoose: (view: SavedView) => void;
}

/** Lists the user's own views, and those that others have shared. */
export function ViewChoice({ label, views, chosen, onChoose }: ChoiceProps) {
  const group = (title: string, some: SavedView[]) =>
    some.length > 0 && (
      <optgroup label={title}>
        {some.map(({ savedViewKey, name, isOwn, owner }) => (
          <option key={savedViewKey} value={savedViewKey}>
            {isOwn || !owner ? name : `${name} (${owner})`}
          </option>
        ))}
      </optgroup>
    );
  return (
    <select
      class="view-choice"
      aria-label={label}
      value={chosen?.savedViewKey ?? ''}
      onChange={({ currentTarget }) => onChoose(views.find((one) => one.savedViewKey === currentTarget.value)!)}
    >
      <option value="" disabled hidden={!!chosen}>
        {label}
      </option>
      {group(
        t.views.own,
        views.filter((one) => one.isOwn),
      )}
      {group(
        t.views.shared,
        views.filter((one) => !one.isOwn),
      )}
    </select>
  );
}

interface NameProps {
  name: string;
  label?: string;
  hint?: string;
  onInput?: (name: string) => void;
}

export const NameField = ({ name, label = t.common.name, hint, onInput }: NameProps) => (
  <Field label={label} hint={hint}>
    <input
      name="view-name"
      defaultValue={name}
      maxLength={MAX_NAME_LENGTH}
      autocomplete="off"
      required
      onInput={(event) => onInput?.(event.currentTarget.value.trim())}
    />
  </Field>
);

export function nameIn(form: HTMLFormElement) {
  const name = String(new FormData(form).get('view-name')).trim();
  if (!name) throw new Error(t.common.nameRequired);
  return name;
}

/** Chooses who sees a view. Without accounts, everyone is the same user. */
export function SharingFields({ view }: { view?: SavedView }) {
  const [visibility, setVisibility] = useState<string>(view?.visibility ?? 'PRIVATE');
  if (user().name === null) return null;
  const tenant = view?.tenantId ?? chosenTenant();
  const tenants = [...new Set([...user().tenants, tenant])];
  const groups = [...new Set([...user().groups, ...(view?.groupIds ?? [])])].sort();
  const isShared = visibility !== 'PRIVATE';
  const hasTenants = tenants.some((one) => one !== DEFAULT_TENANT);
  return (
    <>
      <Field label={t.views.visibleTo} hint={isShared && t.views.sharingHint}>
        <select name="visibility" value={visibility} onChange={(event) => setVisibility(event.currentTarget.value)}>
          <option value="PRIVATE">{view && !view.isOwn ? t.views.onlyOwner : t.views.onlyMe}</option>
          <option value="TENANT">{hasTenants ? t.views.everyoneInTenant : t.views.everyone}</option>
          <option value="GROUPS">{t.views.groups}</option>
        </select>
      </Field>
      {isShared && hasTenants && (
        <Field label={t.views.tenant}>
          <select name="tenant">
            {tenants.map((one) => (
              <option key={one} value={one} selected={one === tenant}>
                {one}
              </option>
            ))}
          </select>
        </Field>
      )}
      {visibility === 'GROUPS' && groups.length > 0 && (
        <fieldset class="view-groups">
          <legend class="field-name">{t.views.groups}</legend>
          {groups.map((id) => (
            <label key={id} class="choice user-text">
              <input type="checkbox" name="group" value={id} defaultChecked={view?.groupIds.includes(id)} />
              {id}
            </label>
          ))}
        </fieldset>
      )}
      {visibility === 'GROUPS' && (
        <Field label={groups.length ? t.views.otherGroupId : t.views.groupId}>
          <input name="group" autocomplete="off" />
        </Field>
      )}
    </>
  );
}

/** What `SharingFields` say; nothing if the form does not have them. */
export function sharingIn(form: HTMLFormElement): Partial<SavedViewRequest> {
  const said = new FormData(form);
  const visibility = said.get('visibility') as SavedView['visibility'] | null;
  if (!visibility) return {};
  const groupIds = said
    .getAll('group')
    .map((id) => String(id).trim())
    .filter(Boolean);
  if (visibility === 'GROUPS' && !groupIds.length) throw new Error(t.views.groupRequired);
  const tenantId = visibility === 'PRIVATE' ? undefined : String(said.get('tenant') ?? DEFAULT_TENANT);
  return { visibility, tenantId, groupIds };
}
