// Signing out deletes the user's drafts, so it asks first if there are any.
import { t } from '../i18n/strings';
import { Dialog, show } from '../ui/Dialog';
import { hasAnyDraft, withFileDrafts } from './drafts';
import { signOut } from './session';
import { store } from './store';
import { user } from './user';

/** The names of the drafts that the editor has in this tab, also of those that are not stored. */
export const openDrafts = store<string[]>([]);

export async function askAndSignOut() {
  const reading = withFileDrafts<{ name: string }[]>(user().name ?? '', 'readonly', (table) => table.getAll());
  const stored = await reading.catch(() => []);
  const names = [...new Set([...stored.map((one) => one.name), ...openDrafts.get()])];
  const hasInput = hasAnyDraft(user().name ?? '');
  if (!names.length && !hasInput) return signOut();
  show(
    <Dialog title={t.shell.signOut} confirm={t.signIn.deleteDrafts} danger onConfirm={signOut}>
      {hasInput && <p>{t.signIn.inputLeft}</p>}
      {names.length > 0 && <p class="user-text">{t.signIn.draftsLeft(names.join(', '))}</p>}
    </Dialog>,
  );
}
