// What the user must know about the open file, and the choices in a conflict.
import type { ComponentChildren } from 'preact';
import { useCommand } from '../../app/command';
import { useStore } from '../../app/store';
import { LazyDifference } from '../../difference/LazyDifference';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Actions } from '../../ui/Page';
import { chooseDraft, discardDraft, unstored } from './drafts';
import type { ModelFile } from './file';
import { listing, renamed } from './folder';
import { entryOf, Rejection } from './Status';
import type { OpenFile } from './Workspace';

/** Whether the folder no longer has the content that the draft started from. */
export function isInConflict(file: ModelFile) {
  const entry = entryOf(file);
  return !!file.folder && entry?.hash !== file.folder.hash && entry?.file?.text !== file.text;
}

const Choice = ({ text, children }: { text: string; children: ComponentChildren }) => (
  <div class="editor-choice" role="alert">
    <p class="user-text">{text}</p>
    <Actions>{children}</Actions>
  </div>
);

const Comparison = ({ theirs, mine }: { theirs: ModelFile; mine: ModelFile }) => (
  <Dialog title={`What overwriting ${mine.name} would change`} wide>
    <LazyDifference kind={mine.kind} before={theirs.text} after={mine.text} titles={['In the folder', 'Your draft']} />
  </Dialog>
);

function Conflict({ open: { file, save } }: { open: OpenFile }) {
  const { run, busy } = useCommand();
  const entry = entryOf(file);
  const theirs = entry?.file;
  const what = entry ? 'changed' : renamed.has(file.name) ? `renamed to ${renamed.get(file.name)}` : 'deleted';
  return (
    <Choice
      text={`${file.name} was ${what} outside the editor, and you have unsaved changes. To keep both, download yours first.`}
    >
      {theirs && <Button onClick={() => show(<Comparison theirs={theirs} mine={file} />)}>Compare</Button>}
      <Button onClick={() => discardDraft(file.id)}>Discard my changes</Button>
      <Button busy={busy} onClick={() => run('', () => save(entry?.hash ?? null))}>
        {entry ? 'Overwrite the file' : 'Create the file again'}
      </Button>
    </Choice>
  );
}

export function Notices({ open }: { open: OpenFile }) {
  const { file, fault } = open;
  const storage = useStore(unstored).get(file.id);
  useStore(listing);
  return (
    <>
      {isInConflict(file) && <Conflict open={open} />}
      {storage === 'contested' && (
        <Choice text="Another tab has changed this draft too. To keep both, download this one first.">
          <Button onClick={() => chooseDraft(file.id, false)}>Use the other tab’s draft</Button>
          <Button onClick={() => chooseDraft(file.id, true)}>Keep this draft</Button>
        </Choice>
      )}
      {storage === 'failed' && (
        <p class="problem" role="alert">
          The browser cannot store this draft, so it will not survive a reload. {file.folder ? 'Save' : 'Deploy'} or
          download it before you leave.
        </p>
      )}
      {fault && (
        <p class="problem user-text" role="alert">
          {fault}
        </p>
      )}
      {entryOf(file)?.status === 'REJECTED' && <Rejection />}
    </>
  );
}
