// An open file: the bar, its editor, and the panels.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { fromText } from '../../api/encoding';
import { useStore } from '../../app/store';
import { useTitle } from '../../app/title';
import type { Editing, EditorProps, Folder } from '../../editor/editing';
import { discardDraft, findDraft, keepDraft } from './drafts';
import { Drawer } from './Drawer';
import { EditorBar } from './EditorBar';
import { bytesOf, isChanged, type ModelFile } from './file';
import { FileTabs } from './FileTabs';
import { listing, writeFile } from './folder';
import { Notices } from './Notices';
import { Part } from './Part';
import { EDITORS } from './parts';
import { entryOf } from './Status';
import { finishTyping } from './typing';
import { useFileSet, useStable } from './useFileSet';
import { useLinks } from './useLinks';

const create: Folder['create'] = async ({ name, text }) => void (await writeFile(name, fromText(text), null));

export interface OpenFile {
  file: ModelFile;
  /** What is wrong with the file in its editor. */
  fault?: string;
  /** Waits for what the user has just typed, and gives the file with it. */
  current: () => Promise<ModelFile>;
  /** Writes the file to the folder, in place of the content with this hash. */
  save: (replacedHash: string | null) => Promise<void>;
}

export function Workspace({ file, files }: { file: ModelFile; files: ModelFile[] }) {
  const { id, kind, name, text, tenantId } = file;
  const [modeler, onModeler] = useState<Editing['modeler']>(null);
  const latest = useRef(file);
  latest.current = file;
  useTitle(name);

  // Text that has not come from the editor is from outside, or from another tab, and needs a new editor.
  const editor = useRef({ key: 0, opened: text, text, fault: '' });
  if (editor.current.text !== text) editor.current = { key: editor.current.key + 1, opened: text, text, fault: '' };
  const mounted = editor.current;
  const [, redraw] = useState({});
  const callbacks = useMemo<Pick<EditorProps, 'onChange' | 'onFault'>>(
    () => ({
      onChange(text) {
        if (editor.current !== mounted || text === mounted.text) return;
        mounted.text = text;
        const before = findDraft(id) ?? latest.current;
        keepDraft({ ...before, text, loss: mounted.fault || before.loss });
      },
      onFault(message) {
        mounted.fault = message;
        redraw({});
      },
    }),
    [mounted],
  );

  // A draft ends when the folder has the same text, whether after an undo or a save elsewhere.
  const inFolder = entryOf(file)?.file;
  useLayoutEffect(() => void (inFolder?.text === text && discardDraft(id)), [inFolder, file]);

  // The editor is unmounted after this component, so it can still report.
  useLayoutEffect(() => () => void finishTyping(), []);

  async function current() {
    const label = modeler?.get<{ isActive(): boolean; complete(): void }>('directEditing');
    if (label?.isActive()) label.complete();
    await finishTyping();
    return findDraft(id) ?? latest.current;
  }

  async function save(replacedHash: string | null) {
    const saving = await current();
    if (saving.text === saving.base.text && replacedHash === saving.folder?.hash) return;
    const saved = await writeFile(name, { bytes: bytesOf(saving), text: saving.text }, replacedHash);
    mounted.fault = '';
    // The user may have continued meanwhile.
    const typed = findDraft(id)?.text ?? saving.text;
    if (saved && typed !== saved.text) keepDraft({ ...saved, text: typed });
    else discardDraft(id);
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
  const open: OpenFile = { file, fault: mounted.fault || file.loss, current, save };
  useLinks(modeler, file, files, current);

  return (
    <div class="editor-workspace">
      <EditorBar open={open} files={files} others={others} />
      <FileTabs set={forEditing.set} open={file} />
      <Notices open={open} />
      <div class="editor-main">
        <Part
          key={mounted.key}
          load={EDITORS[kind].load}
          props={{ text: mounted.opened, editing, onModeler, ...callbacks }}
        />
      </div>
      <Drawer editing={editing} />
    </div>
  );
}
