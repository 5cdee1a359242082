// Creates a file: in the folder of `skep dev`, or else as a draft.
import { useRef, useState } from 'preact/hooks';
import { type Content, fromText } from '../../api/encoding';
import { go } from '../../app/address';
import type { Kind } from '../../editor/editing';
import { idFor } from '../../editor/links/names';
import { close, Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';
import { keepDraft, randomId } from './drafts';
import { ALL_KINDS, KINDS, linkOf, type ModelFile } from './file';
import { listing, writeFile } from './folder';
import { EDITORS } from './parts';

export const ID_PATTERN = '[A-Za-z_][\\w.\\-]*';
export const ID_RULE = 'Start with a letter, and use letters, digits, dots, hyphens and underscores.';

/** A file of the folder is never replaced. */
export async function createFile(kind: Kind, name: string, content: Content, tenantId: string): Promise<ModelFile> {
  if (listing.get()) return (await writeFile(name, content, null))!;
  const file = { id: randomId(), kind, name, tenantId, text: content.text, base: content };
  keepDraft(file);
  return file;
}

/** Creates a file of the chosen tenant, and gives the link that opens it. */
export const addFile = async (kind: Kind, name: string, content: Content) =>
  linkOf(await createFile(kind, name, content, chosenTenant()));

/** With `onCancel`, the address has opened the dialog, and the new file takes its place in the history. */
export function NewFile({ kind: first, onCancel }: { kind: Kind; onCancel?: () => void }) {
  const [kind, setKind] = useState(first);
  const [name, setName] = useState('');
  const [ownId, setOwnId] = useState<string>();
  const isCreated = useRef(false);
  const id = ownId ?? idFor(name);

  async function create() {
    const { default: empty } = await EDITORS[kind].empty();
    go(await addFile(kind, `${id}.${kind}`, fromText(empty(id, name.trim()))), !!onCancel);
    isCreated.current = true;
  }

  return (
    <Dialog
      title={`New ${KINDS[kind].label.toLowerCase()}`}
      confirm="Create"
      onConfirm={create}
      onClose={() => (onCancel ? isCreated.current || onCancel() : close())}
    >
      <Field label="Name">
        <input required autocomplete="off" value={name} onInput={(event) => setName(event.currentTarget.value)} />
      </Field>
      <Field label="Type">
        <select value={kind} onChange={(event) => setKind(event.currentTarget.value as Kind)}>
          {ALL_KINDS.map((one) => (
            <option key={one} value={one}>
              {KINDS[one].label}
            </option>
          ))}
        </select>
      </Field>
      <Field label="ID" hint={`The file is named ${id || 'ID'}.${kind}.`}>
        <input
          required
          class="mono"
          autocomplete="off"
          maxLength={200}
          pattern={ID_PATTERN}
          title={ID_RULE}
          value={id}
          onInput={(event) => setOwnId(event.currentTarget.value)}
        />
      </Field>
      {!listing.get() && <TenantChoice />}
    </Dialog>
  );
}
