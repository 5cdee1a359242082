import { address, go, to } from '../../app/address';
import { Dialog } from '../../ui/Dialog';
import { discardDraft } from './drafts';
import { linkOfVersion, type ModelFile } from './file';

/** Asks before it drops a draft. */
export function Discard({ file }: { file: ModelFile }) {
  function discard() {
    const { query } = address();
    if (query.get('draft') === file.id)
      go(file.version ? linkOfVersion(file.kind, file.version.key, query.get('set') ?? undefined) : to('editor'), true);
    discardDraft(file.id);
  }
  return (
    <Dialog
      title={`Discard ${(file.folder ?? file.version) ? 'the changes to ' : ''}${file.name}`}
      confirm="Discard"
      danger
      onConfirm={discard}
    >
      <p>The draft is deleted from this browser. This cannot be undone.</p>
    </Dialog>
  );
}
