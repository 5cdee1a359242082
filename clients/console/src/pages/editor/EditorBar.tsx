// The bar above the editor: the file, its state, and what can be done with it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { go, to } from '../../app/address';
import { useCommand } from '../../app/command';
import { CREATE_INSTANCE, DEPLOY, READ_PROCESS } from '../../app/needs';
import { notify } from '../../app/notice';
import { useStore } from '../../app/store';
import { lacks } from '../../app/user';
import { readRollouts } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { Dialog, show } from '../../ui/Dialog';
import { Icon } from '../../ui/Icon';
import { PageHead } from '../../ui/Page';
import { startInstance } from '../processes/FileActions';
import { DeployDialog } from './DeployDialog';
import { latestOf } from '../../rollout/deployed';
import { Discard } from './Discard';
import { findDraft, unstored } from './drafts';
import { type Badges, chosenPanel } from './Drawer';
import { bytesOf, idsOf, isChanged, linkOf, type ModelFile } from './file';
import { FileMenu } from './FileMenu';
import { listing } from './folder';
import { NewFile } from './NewFile';
import { isInConflict } from './Notices';
import { entryOf, Status } from './Status';
import { hasTypedLabel } from './typing';
import type { OpenFile } from './Workspace';

const CONFLICT = 'The file was changed outside the editor. Choose first which version to keep.';

/** The newest version may be staged or rolled back. */
async function defaultKeyOf(file: ModelFile, id: string) {
  const statuses = await readRollouts().catch(() => []);
  const status = statuses.find((one) => one.processDefinitionId === id && one.tenantId === file.tenantId);
  return status?.defaultVersion?.processDefinitionKey ?? (await latestOf(file, id))?.resourceKey;
}

/** Starts the file's first executable process. */
async function start(file: ModelFile) {
  const ids = idsOf(file);
  const [resourceId] = ids;
  if (!resourceId) throw new Error('This file has no executable process.');
  const resourceKey = file.version && ids.length === 1 ? file.version.key : await defaultKeyOf(file, resourceId);
  if (!resourceKey) throw new Error(`The process ${resourceId} is not deployed.`);
  await startInstance({ resourceKey, resourceId });
}

function whyNotStart(file: ModelFile) {
  if (isChanged(file)) return `${file.folder ? 'Save' : 'Deploy'} your changes first.`;
  if (file.folder && entryOf(file)?.status !== 'DEPLOYED') return 'This file is not deployed.';
  return lacks(CREATE_INSTANCE) ?? lacks(READ_PROCESS);
}

/** Ctrl+S, or Cmd+S. */
function useSaveKey(action: () => void) {
  const latest = useRef(action);
  latest.current = action;
  useLayoutEffect(() => {
    function press(event: KeyboardEvent) {
      if (!(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey || event.key.toLowerCase() !== 's')
        return;
      event.preventDefault();
      event.stopPropagation();
      if (!document.querySelector('dialog[open]')) latest.current();
    }
    addEventListener('keydown', press, true);
    return () => removeEventListener('keydown', press, true);
  }, []);
}

export function EditorBar({ open, badges, files }: { open: OpenFile; badges: Badges; files: ModelFile[] }) {
  const { file, fault, current } = open;
  const { run, busy } = useCommand();
  const isStoring = useStore(unstored).get(file.id) === 'pending';
  const isTyping = useStore(hasTypedLabel);
  useStore(listing);

  async function save() {
    const saving = await current();
    if (isInConflict(saving)) throw new Error(CONFLICT);
    const write = () => open.save(saving.folder!.hash);
    if (!fault || !isChanged(saving)) return write();
    show(
      <Dialog title={`Save ${file.name}`} confirm="Save anyway" danger onConfirm={write}>
        <p class="user-text">{fault}</p>
      </Dialog>,
    );
  }

  async function saveCopy() {
    const copy = await current();
    download(copy.name.replace(/^.*[/\\]/, ''), new Blob([bytesOf(copy)], { type: 'application/octet-stream' }));
  }

  const deploy = async () => show(<DeployDialog open={{ ...(await current()), loss: fault }} />);

  useSaveKey(() =>
    file.folder
      ? run('', save)
      : notify('Your changes stay in this browser. Download or deploy them when you are done.'),
  );

  const choices = files.filter((one) => one.id !== file.id);
  return (
    <PageHead
      class="editor-bar"
      crumbs={
        <a href={to('editor')} aria-label="All files" title="All files">
          <Icon name="previous" />
        </a>
      }
      title={file.name}
      actions={
        <>
          {choices.length > 0 && (
            <select aria-label="Switch file" value="" onChange={(event) => go(event.currentTarget.value)}>
              <option value="" disabled>
                Switch file
              </option>
              {choices.map((one) => (
                <option key={one.id} value={linkOf(one)}>
                  {one.name}
                  {one.folder && isChanged(one) ? ' (unsaved)' : ''}
                </option>
              ))}
            </select>
          )}
          <Button kind="plain" onClick={() => show(<NewFile kind={file.kind} />)}>
            New
          </Button>
          <Button kind="plain" disabled={!findDraft(file.id)} onClick={() => show(<Discard file={file} />)}>
            Discard
          </Button>
          <Button kind="plain" onClick={() => saveCopy()}>
            Download
          </Button>
          <FileMenu open={open} />
          {file.kind === 'bpmn' && (
            <Button disabled={whyNotStart(file)} onClick={() => run('', () => start(file))}>
              Start instance
            </Button>
          )}
          {file.folder ? (
            <Button kind="primary" title="Ctrl+S" busy={busy} onClick={() => run('', save)}>
              Save
            </Button>
          ) : (
            <Button kind="primary" disabled={lacks(DEPLOY, '*')} onClick={deploy}>
              Deploy
            </Button>
          )}
        </>
      }
    >
      <span class="editor-status" role="status" aria-busy={isStoring || isTyping}>
        <Status file={file} isTyping={isTyping} />
      </span>
      {Object.entries(badges).map(
        ([name, badge]) =>
          badge?.isBad && (
            <Button key={name} class="editor-badge bad" title="Show the panel" onClick={() => chosenPanel.set(name)}>
              {`${name}: ${badge.text}`}
            </Button>
          ),
      )}
    </PageHead>
  );
}
