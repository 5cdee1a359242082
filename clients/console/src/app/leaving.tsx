// Signing out deletes the editor's drafts, so it asks first if there are any.
import { t } from '../i18n/strings';
import { Dialog, show } from '../ui/Dialog';
import { fileDatabase } from './drafts';
import { signOut } from './session';
import { store } from './store';
import { user } from './user';

/** The names of the drafts that the editor has in this tab, also of those that are not stored. */
export const openDrafts = store<string[]>([]);

function storedDrafts() {
  return new Promise<string[]>((resolve, reject) => {
    const opening = indexedDB.open(fileDatabase(user().name ?? ''));
    // Only the editor creates the database.
    opening.onupgradeneeded = () => opening.transaction!.abort();
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const reading = opening.result.transaction('drafts').objectStore('drafts').getAll();
      reading.onsuccess = () => resolve(reading.result.map((one: { name: string }) => one.name));
      reading.onerror = () => reject(reading.error);
      opening.result.close();
    };
  });
}

export async function askAndSignOut() {
  const names = [...new Set([...(await storedDrafts().catch(() => [])), ...openDrafts.get()])];
  if (!names.length) return signOut();
  show(
    <Dialog title={t.shell.signOut} confirm={t.signIn.deleteDrafts} danger onConfirm={signOut}>
      <p class="user-text">{t.signIn.draftsLeft(names.join(', '))}</p>
    </Dialog>,
  );
}
