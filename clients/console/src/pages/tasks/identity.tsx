// The user who works on tasks: the signed-in user or, without authentication, the name that the user enters.
import { moveDrafts } from '../../app/drafts';
import { store, useStore } from '../../app/store';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';

const KEPT_AS = 'skep-user';

function kept() {
  try {
    return localStorage.getItem(KEPT_AS) ?? '';
  } catch {
    return '';
  }
}

/** `changes` counts how often the identity has changed to another user. */
const said = store({ name: kept(), changes: 0 });

/** Empty until a user without an account has entered a name. */
export const me = () => user().name ?? said.get().name;

export const useIdentity = () => ({ changes: useStore(said).changes, name: me() });

function say(name: string) {
  const before = said.get();
  if (name === before.name) return;
  if (!before.name) moveDrafts('', name);
  said.set({ name, changes: before.changes + (before.name ? 1 : 0) });
  try {
    localStorage.setItem(KEPT_AS, name);
  } catch {
    // The browser keeps nothing for this page: it asks again after a reload.
  }
}

export const askName = (then?: () => unknown) => show(<NameDialog then={then} />);

/** Does it now, or once the user has given a name. */
export const named = (action: () => unknown) => (me() ? void action() : askName(action));

function NameDialog({ then }: { then?: () => unknown }) {
  function confirm(form: HTMLFormElement) {
    const name = String(new FormData(form).get('name')).trim();
    if (!name) throw new Error(t.common.nameRequired);
    say(name);
    // What follows has its own notices, once this dialogue is gone.
    if (then) setTimeout(then);
  }
  return (
    <Dialog title={t.identity.title} confirm={t.identity.confirm} onConfirm={confirm}>
      <Field label={t.identity.name} hint={t.identity.hint}>
        <input name="name" defaultValue={me()} maxLength={256} autocomplete="username" required />
      </Field>
    </Dialog>
  );
}
