// Making, changing and deleting a user, a group, or one of another kind.
import { call, get, post, unlessForbidden } from '../../api/client';
import { go, to } from '../../app/address';
import { useConflictCheck } from '../../app/conflict';
import { user } from '../../app/user';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { words } from '../../ui/format';
import { typedIn } from './fields';
import { type Entry, type EntryField, idOf, type Kind, linkTo, pathOf, USERS } from './kinds';

/** A new one without `entry`. */
export function EditEntry({ kind, entry }: { kind: Kind; entry?: Entry }) {
  const fields = entry ? kind.fields : [{ ...kind.id, isRequired: true }, ...kind.fields];
  const read = async () => entry && unlessForbidden(get<Entry>(pathOf(kind, idOf(kind, entry))), entry);
  const checkUnchanged = useConflictCheck(`The ${kind.one}`, entry, read, (one) =>
    kind.fields
      .filter(({ type }) => type !== 'password')
      .map(({ name, label }) => `${label} “${one?.[name] ?? ''}”`)
      .join(', '),
  );
  async function save(form: HTMLFormElement) {
    // Spaces belong to a password.
    const valueOf = ({ name, type }: EntryField) =>
      type === 'password' ? String(new FormData(form).get(name)) : typedIn(form, name);
    const body = Object.fromEntries(fields.map((one) => [one.name, valueOf(one)]));
    const path = pathOf(kind, idOf(kind, entry ?? body));
    await checkUnchanged();
    if (entry) return call('PUT', path, { body });
    await post(kind.path, body);
    go(linkTo(kind, idOf(kind, body)));
  }
  return (
    <Dialog
      title={entry ? `Edit the ${kind.one} ${idOf(kind, entry)}` : `New ${kind.one}`}
      confirm={entry ? 'Save' : 'Create'}
      done={entry ? 'Saved' : `${words(kind.one)} created`}
      onConfirm={save}
    >
      {fields.map(({ name, label, hint, type, isRequired }) => {
        const isKept = type === 'password' && !!entry;
        const text = { name, defaultValue: entry?.[name] ?? '', required: isRequired && !isKept };
        return (
          <Field key={name} label={label} hint={isKept ? 'Leave empty to keep the current password.' : hint}>
            {type === 'password' ? (
              <input {...text} type="password" autocomplete="new-password" />
            ) : (
              <input {...text} inputMode={type} autocomplete="off" />
            )}
          </Field>
        );
      })}
    </Dialog>
  );
}

export function DeleteEntry({ kind, id }: { kind: Kind; id: string }) {
  async function remove() {
    await call('DELETE', pathOf(kind, id));
    go(to(['access', kind.path]));
  }
  return (
    <Dialog
      title={`Delete the ${kind.one} ${id}?`}
      confirm={`Delete ${kind.one}`}
      done={`${words(kind.one)} deleted`}
      danger
      onConfirm={remove}
    >
      {kind === USERS && id === user().name && <p class="problem">This is your own account.</p>}
      <p>{kind.loss} This cannot be undone.</p>
    </Dialog>
  );
}
