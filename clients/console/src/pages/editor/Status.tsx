// Whether a file is saved and deployed.
import { useStore } from '../../app/store';
import type { StateKind } from '../../ui/State';
import { isChanged, type ModelFile } from './file';
import { type Entry, listing } from './folder';

const OF_FOLDER: Record<Entry['status'], [string, StateKind]> = {
  PENDING: ['Saved, deploying…', 'running'],
  DEPLOYED: ['Saved and deployed', 'ended'],
  SKIPPED: ['Saved, not deployed: no process is executable', 'canceled'],
  REJECTED: ['Saved, not deployed', 'stopped'],
};

/** The folder's own version of the file. */
export const entryOf = (file: ModelFile) => file.folder && listing.get()?.models.find((one) => one.name === file.name);

function statusOf(file: ModelFile, hasChanges: boolean): [string, StateKind] {
  const entry = entryOf(file);
  if (file.folder) return entry && !hasChanges ? OF_FOLDER[entry.status] : ['Unsaved changes', 'running'];
  if (!file.version) return ['Draft', 'running'];
  return hasChanges
    ? [`Draft based on version ${file.version.number}`, 'running']
    : [`Version ${file.version.number}`, 'ended'];
}

export function Status({ file, isTyping = false }: { file: ModelFile; isTyping?: boolean }) {
  useStore(listing);
  const [text, kind] = statusOf(file, isTyping || isChanged(file));
  return <span class={`state ${kind}`}>{text}</span>;
}

export const Rejection = () => (
  <div class="problem editor-rejection user-text" role="status" tabIndex={0}>
    <strong>The folder is not deployed.</strong> {useStore(listing)?.rejection}
  </div>
);
