// The files that were opened last. Each has one owner, which runs the state machine of text.ts, connects it to the
// drafts and the folder, and keeps the file's editor with its undo history while another file or page is shown.
import { render } from 'preact';
import { session } from '../../app/session';
import { store, type Store } from '../../app/store';
import type { Editing } from '../../editor/editing';
import { discardDraft, drafts, findDraft, keepDraft } from './drafts';
import { bytesOf, type ModelFile } from './file';
import { listing, renamed, writeFile } from './folder';
import { next, opening, type TextEvent, type TextState } from './text';

/** An editor needs many times the memory of its text. The open file is kept at any size. */
const MOST_FILES = 10;
const MOST_CHARACTERS = 4_000_000;

/** The file that was opened last comes first. */
let owners: Owner[] = [];

const inFolder = (id: string) => listing.get()?.models.find((one) => one.file?.id === id)?.file;

export class Owner {
  readonly state: Store<TextState>;
  readonly modeler = store<Editing['modeler']>(null);
  /** The editor is rendered into this element, which is in the page only while the file is shown. */
  readonly element = Object.assign(document.createElement('div'), { className: 'editor-main' });
  /** Source text that the user has typed, but not applied. */
  source?: { from: ModelFile; text: string };

  constructor(file: ModelFile) {
    const draft = findDraft(file.id);
    this.state = store(opening(draft ?? file, !!draft));
  }

  get file() {
    return this.state.get().file;
  }

  send(event: TextEvent) {
    const { id } = this.file;
    this.state.set(next(this.state.get(), event));
    const { file, isDraft } = this.state.get();
    if (!isDraft) discardDraft(file.id);
    else if (findDraft(file.id) !== file) keepDraft(file);
    if (file.id !== id) discardDraft(id);
  }

  /** Writes the file to the folder, in place of the content with this hash. */
  async save(replacedHash: string | null) {
    const { file } = this;
    if (file.text === file.base.text && replacedHash === file.folder?.hash) return;
    let saved: ModelFile | undefined;
    this.send({ type: 'saving' });
    try {
      saved = await writeFile(file.name, { bytes: bytesOf(file), text: file.text }, replacedHash);
    } finally {
      this.send({ type: 'saveEnded', saved });
    }
  }

  followDraft() {
    const { file, isDraft } = this.state.get();
    const draft = findDraft(file.id);
    if (draft !== (isDraft ? file : undefined)) this.send({ type: 'stored', draft });
  }

  followFolder() {
    const { file, original } = this.state.get();
    if (file.folder && inFolder(file.id) !== original) this.send({ type: 'found', original: inFolder(file.id) });
  }

  closeEditor() {
    render(null, this.element);
  }
}

function forget(isForgotten: (owner: Owner) => boolean) {
  const forgotten = owners.filter(isForgotten);
  owners = owners.filter((one) => !forgotten.includes(one));
  for (const one of forgotten) one.closeEditor();
}

export function ownerOf(file: ModelFile) {
  const known = owners.find((one) => one.file.id === file.id);
  if (known) return known;
  const owner = new Owner(file);
  owners.push(owner);
  return owner;
}

/** Closes the editors that were not used for the longest time. Their drafts stay. */
export function markOpened(owner: Owner) {
  owners = [owner, ...owners.filter((one) => one !== owner)];
  let characters = 0;
  forget((one) => {
    characters += one.file.text.length;
    return one !== owner && (owners.indexOf(one) >= MOST_FILES || characters > MOST_CHARACTERS);
  });
}

/** The file that has taken the place of this one. A rename while the page was closed is recognized by the content. */
function successorOf({ id, name, kind, folder }: ModelFile) {
  const now = listing.get();
  if (!folder || folder.path !== now?.path || now.models.some((one) => one.name === name)) return undefined;
  const isSame = (one: ModelFile) =>
    renamed.has(name) ? one.name === renamed.get(name) : !!findDraft(id) && one.folder?.hash === folder.hash;
  const found = now.models.flatMap(({ file }) => (file?.kind === kind && isSame(file) ? file : []));
  return found.length === 1 && !findDraft(found[0]!.id) ? found[0] : undefined;
}

/** Unsaved changes and the editor follow a file that was renamed. */
export function followRenames() {
  const files = [...owners.map((one) => one.file), ...(drafts.get() ?? [])];
  for (const file of new Map(files.map((one) => [one.id, one])).values()) {
    const original = successorOf(file);
    if (!original) continue;
    renamed.set(file.name, original.name);
    forget((one) => one.file.id === original.id);
    ownerOf(file).send({ type: 'moved', original });
  }
}

drafts.subscribe(() => {
  if (drafts.get()) for (const one of owners) one.followDraft();
});
listing.subscribe(() => {
  followRenames();
  for (const one of owners) one.followFolder();
});
session.subscribe(() => forget(() => session.get().state !== 'in'));
