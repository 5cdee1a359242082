// Renames and deletes a file.
import { useState } from 'preact/hooks';
import { go, to } from '../../app/address';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { discardDraft, drafts, keepDraft } from './drafts';
import { isChanged, kindOf, type ModelFile } from './file';
import { deleteFile, renameFile } from './folder';
import type { Owner } from './owners';
import { entryOf } from './Status';

export function RenameFile({ owner }: { owner: Owner }) {
  const [name, setName] = useState(owner.file.name);

  async function rename() {
    const { file } = owner;
    const newName = name.trim();
    if (newName === file.name) return;
    if (!/[^/]\.\w+$/.test(newName) || kindOf(newName) !== file.kind)
      throw new Error(`Enter a name that ends with .${file.kind}.`);
    const isTaken = (one: ModelFile) =>
      one.name === newName && one.tenantId === file.tenantId && one.folder?.path === file.folder?.path;
    if (drafts.get()?.some(isTaken)) throw new Error(`A draft is already named ${newName}. Choose another name.`);
    if (file.folder) await renameFile(file.name, newName, entryOf(file)?.hash ?? file.folder.hash);
    else keepDraft({ ...file, name: newName });
  }

  const hint = owner.file.folder
    ? 'Write folder/name to move the file. Its IDs and your unsaved changes stay.'
    : 'The draft is deployed and downloaded under this name. Its IDs stay.';
  return (
    <Dialog title={`Rename ${owner.file.name}`} confirm="Rename" onConfirm={rename}>
      <Field label="File name" hint={hint}>
        <input
          required
          class="mono"
          autocomplete="off"
          maxLength={200}
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      </Field>
    </Dialog>
  );
}

/** Deletes only the content that the user has seen in the editor. */
export function DeleteFile({ file }: { file: ModelFile }) {
  async function remove() {
    await deleteFile(file.name, file.folder!.hash);
    go(to('editor'), true);
    discardDraft(file.id);
  }
  return (
    <Dialog title={`Delete ${file.name}`} confirm="Delete" danger done={`${file.name} deleted`} onConfirm={remove}>
      <p>
        The file is deleted from the folder{isChanged(file) && ', with your unsaved changes'}. This cannot be undone.
        Versions that are already deployed stay.
      </p>
    </Dialog>
  );
}
