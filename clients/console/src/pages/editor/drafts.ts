// The files that have changes. The browser stores them for each user in IndexedDB, because a model can be larger than
// what app/drafts.ts keeps. All tabs share them, and a tab replaces only the revision that it has seen.
import { withFileDrafts } from '../../app/drafts';
import { openDrafts } from '../../app/leaving';
import { session } from '../../app/session';
import { store } from '../../app/store';
import { user } from '../../app/user';
import type { ModelFile } from './file';

export interface Draft extends ModelFile {
  changedAt: string;
  revision: string;
}

/** Why a draft of this tab is not stored: not yet, because the browser refuses, or because another tab was faster. */
export type Unstored = 'pending' | 'failed' | 'contested';

/** The newest first. Undefined until they are loaded. */
export const drafts = store<Draft[] | undefined>(undefined);
export const unstored = store<ReadonlyMap<string, Unstored>>(new Map());

/** The stored revisions that this tab has seen, by ID. */
const seen = new Map<string, string>();
const tabs = new BroadcastChannel(`skep-editor ${location.pathname}`);
let queue = Promise.resolve();

export const findDraft = (id: string) => drafts.get()?.find((one) => one.id === id);

const isSignedIn = () => session.get().state === 'in';
const inTurn = (step: () => Promise<void>) => (queue = queue.then(() => (isSignedIn() ? step() : undefined)));

function mark(id: string, state: Unstored | null) {
  const next = new Map(unstored.get());
  if (state) next.set(id, state);
  else next.delete(id);
  unstored.set(next);
}

const transact = <T>(mode: IDBTransactionMode, use: (table: IDBObjectStore) => IDBRequest<T>) =>
  withFileDrafts(user().name ?? '', mode, use);

async function read() {
  const stored = await transact<Draft[]>('readonly', (table) => table.getAll()).catch(() => drafts.get() ?? []);
  if (!isSignedIn()) return;
  const isOwn = ({ id }: Draft) => unstored.get().has(id);
  const taken = stored.filter((one) => !isOwn(one));
  for (const { id, revision } of taken) seen.set(id, revision);
  const all = [
    ...(drafts.get() ?? []).filter(isOwn),
    ...taken.map((one) => (findDraft(one.id)?.revision === one.revision ? findDraft(one.id)! : one)),
  ];
  drafts.set(all.sort((a, b) => b.changedAt.localeCompare(a.changedAt)));
}

/** Stores this tab's draft, or removes it. Only `overwrite` replaces a revision of another tab. */
async function write(id: string, overwrite: boolean) {
  if (!unstored.get().has(id)) return;
  const draft = findDraft(id);
  const mayReplace = (stored?: Draft) =>
    overwrite || !stored || stored.revision === seen.get(id) || stored.text === draft?.text;
  try {
    const before = await transact<Draft | undefined>('readwrite', (table) => {
      const reading = table.get(id);
      reading.onsuccess = () => mayReplace(reading.result) && (draft ? table.put(draft) : table.delete(id));
      return reading;
    });
    const isWritten = mayReplace(before);
    if (isWritten && draft) seen.set(id, draft.revision);
    if (isWritten) tabs.postMessage(id);
    if (!isSignedIn() || findDraft(id) !== draft) return;
    mark(id, isWritten || !draft ? null : 'contested');
    if (!isWritten) await read();
  } catch {
    if (isSignedIn() && findDraft(id) === draft) mark(id, draft ? 'failed' : null);
  }
}

function change(id: string, draft?: Draft) {
  if (!isSignedIn()) return;
  drafts.set([...(draft ? [draft] : []), ...(drafts.get() ?? []).filter((one) => one.id !== id)]);
  if (!unstored.get().has(id)) mark(id, 'pending');
  void inTurn(() => write(id, false));
}

/** `crypto.randomUUID` does not exist over plain HTTP. */
export const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

export const loadDrafts = () => inTurn(read);

export const keepDraft = (file: ModelFile) =>
  change(file.id, { ...file, changedAt: new Date().toISOString(), revision: randomId() });

export const discardDraft = (id: string) => void (findDraft(id) && change(id));

/** Settles a contested draft in favor of this tab, or of the other one. */
export function chooseDraft(id: string, isOwn: boolean) {
  if (isOwn) return inTurn(() => write(id, true));
  mark(id, null);
  return loadDrafts();
}

const follow = () => void (document.hidden || !drafts.get() || loadDrafts());
tabs.onmessage = follow;
document.addEventListener('visibilitychange', follow);
addEventListener('beforeunload', (event) => unstored.get().size && event.preventDefault());
drafts.subscribe(() => openDrafts.set(drafts.get()?.map((one) => one.name) ?? []));
session.subscribe(() => {
  if (isSignedIn()) return;
  seen.clear();
  unstored.set(new Map());
  drafts.set(undefined);
});
