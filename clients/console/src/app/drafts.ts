// Unsent input, which the browser stores for each user. If its storage is unavailable or full, a draft lasts as long as
// the tab.

const MOST_DRAFTS = 50;
const MOST_CHARACTERS = 1_000_000;
const KEPT_MS = 30 * 86_400_000;
const FILE_TABLE = 'drafts';

export interface Draft<T = unknown> {
  savedAt: string;
  content: T;
}

const inTab = new Map<string, string>();

// Several servers may stand behind one host, each below its own path.
const server = () => `skep-draft ${location.pathname} `;
const prefix = (user: string) => `${server()}${encodeURIComponent(user)} `;

function stored<T>(use: (storage: Storage) => T, otherwise: T) {
  try {
    return use(localStorage);
  } catch {
    return otherwise;
  }
}

const text = (name: string) => inTab.get(name) ?? stored((storage) => storage.getItem(name), null);

function names(start: string) {
  const kept = stored((storage) => Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? ''), []);
  return [...new Set([...inTab.keys(), ...kept])].filter((name) => name.startsWith(start));
}

function drop(name: string) {
  inTab.delete(name);
  stored((storage) => storage.removeItem(name), undefined);
}

function read<T>(name: string): Draft<T> | null {
  try {
    const draft = JSON.parse(text(name) ?? 'null') as Draft<T> | null;
    return draft && Date.parse(draft.savedAt) > Date.now() - KEPT_MS ? draft : null;
  } catch {
    return null;
  }
}

/** Drops what is too old, and the oldest of what is too much beside a draft of this size. */
export function tidyDrafts(room = 0, except = '') {
  const others = names(server())
    .filter((name) => name !== except)
    .map((name) => ({ name, savedAt: read(name)?.savedAt ?? '' }))
    .sort((a, b) => b.savedAt.localeCompare(a.savedAt));
  let characters = room;
  for (const [at, { name, savedAt }] of others.entries()) {
    characters += text(name)?.length ?? 0;
    if (!savedAt || at + (room ? 1 : 0) >= MOST_DRAFTS || characters > MOST_CHARACTERS) drop(name);
  }
}

export const draftOf = <T>(user: string, subject: string) => read<T>(prefix(user) + subject);

export const hasDraft = (user: string, subject: string) => text(prefix(user) + subject) !== null;

export const hasAnyDraft = (user: string) => names(prefix(user)).some((name) => read(name));

/** Gives whether it outlasts the tab. */
export function saveDraft(user: string, subject: string, content: unknown) {
  const name = prefix(user) + subject;
  const json = JSON.stringify({ savedAt: new Date().toISOString(), content });
  const fits = json.length <= MOST_CHARACTERS / 4;
  if (fits) tidyDrafts(json.length, name);
  drop(name);
  const isKept = fits && stored((storage) => (storage.setItem(name, json), true), false);
  if (!isKept) inTab.set(name, json);
  return isKept;
}

export const removeDraft = (user: string, subject: string) => drop(prefix(user) + subject);

/** The IndexedDB database in which the editor keeps a user's drafts. */
const fileDatabase = (user: string) => `${prefix(user)}files`;

/**
 * Uses the editor's drafts in one transaction, and resolves when that is committed. No connection stays open, so that
 * signing out can delete the database.
 */
export function withFileDrafts<T>(
  user: string,
  mode: IDBTransactionMode,
  use: (table: IDBObjectStore) => IDBRequest<T>,
) {
  return new Promise<T>((resolve, reject) => {
    const opening = indexedDB.open(fileDatabase(user));
    opening.onupgradeneeded = () => opening.result.createObjectStore(FILE_TABLE, { keyPath: 'id' });
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      try {
        const transaction = opening.result.transaction(FILE_TABLE, mode);
        const request = use(transaction.objectStore(FILE_TABLE));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = () => reject(transaction.error);
      } catch (error) {
        reject(error);
      } finally {
        opening.result.close();
      }
    };
  });
}

export function removeDrafts(user: string) {
  names(prefix(user)).forEach(drop);
  stored(() => void indexedDB.deleteDatabase(fileDatabase(user)), undefined);
}

/** Transfers drafts to a user who gave their name only after typing. */
export function moveDrafts(from: string, to: string) {
  for (const name of names(prefix(from))) {
    const draft = read(name);
    drop(name);
    if (draft) saveDraft(to, name.slice(prefix(from).length), draft.content);
  }
}
