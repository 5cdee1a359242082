// An open file: the bar, its editor, and the panels.
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { fromText } from '../../api/encoding';
import { wantsRoom } from '../../app/room';
import { useStore } from '../../app/store';
import { useTitle } from '../../app/title';
import type { Editing, Folder } from '../../editor/editing';
import { findDraft } from './drafts';
import { type Badges, Drawer } from './Drawer';
import { EditorBar } from './EditorBar';
import { isChanged, type ModelFile } from './file';
import { FileTabs } from './FileTabs';
import { listing, writeFile } from './folder';
import { KeptEditor } from './KeptEditor';
import { Notices } from './Notices';
import { type Owner, ownerOf } from './owners';
import { finishTyping } from './typing';
import { useFileSet, useStable } from './useFileSet';
import { useLinks } from './useLinks';

const create: Folder['create'] = async ({ name, text }) => void (await writeFile(name, fromText(text), null));

export interface OpenFile {
  file: ModelFile;
  owner: Owner;
  /** What is wrong with the file in its editor. */
  fault?: string;
  /** Waits for what the user has just typed, and gives the file with it. */
  current: () => Promise<ModelFile>;
  /** Writes the file to the folder, in place of the content with this hash. */
  save: (replacedHash: string | null) => Promise<void>;
}

/** Render it with the ID of the file as its key. */
export function Workspace({ file: located, files }: { file: ModelFile; files: ModelFile[] }) {
  const [owner] = useState(() => ownerOf(located));
  const { file, editor } = useStore(owner.state);
  const modeler = useStore(owner.modeler);
  const [badges, setBadges] = useState<Badges>({});
  const { kind, name, text, tenantId } = file;
  useTitle(name);

  useLayoutEffect(() => {
    if (file.folder) owner.followFolder();
    else if (!findDraft(located.id)) owner.send({ type: 'found', original: located });
  }, [located]);

  useLayoutEffect(() => {
    wantsRoom.set(true);
    return () => wantsRoom.set(false);
  }, []);

  async function current() {
    const label = modeler?.get<{ isActive(): boolean; complete(): void }>('directEditing');
    if (label?.isActive()) label.complete();
    await finishTyping();
    return owner.file;
  }

  async function save(replacedHash: string | null) {
    await current();
    await owner.save(replacedHash);
  }

  const { others, forEditing } = useFileSet(file, files);
  const draft = useMemo(() => ({ name, text }), [name, text]);
  const unsaved = useStable([file, ...others].filter(isChanged).map((one) => one.name));
  const scenarioChangeCount = useStore(listing)?.scenarioChangeCount ?? 0;
  const folder = useMemo(
    () => (file.folder ? { create, unsaved, scenarioChangeCount } : null),
    [unsaved, scenarioChangeCount],
  );
  const editing = useMemo<Editing>(
    () => ({ kind, draft, tenantId, ...forEditing, folder, modeler }),
    [draft, forEditing, folder, modeler],
  );
  useLinks(modeler, file, files, current);
  const open: OpenFile = { file, owner, fault: editor.fault || file.loss, current, save };

  return (
    <div class="editor-workspace">
      <EditorBar open={open} badges={badges} files={files} />
      <FileTabs set={forEditing.set} open={file} />
      <Notices open={open} />
      <Drawer editing={editing} badges={badges} setBadges={setBadges}>
        <KeptEditor owner={owner} editing={editing} />
      </Drawer>
    </div>
  );
}
