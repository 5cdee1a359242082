// What is rarely done with the open file.
import type Modeler from 'bpmn-js/lib/Modeler';
import { useId, useRef } from 'preact/hooks';
import { act } from '../../app/command';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { show } from '../../ui/Dialog';
import { DeleteFile, RenameFile } from './FileDialogs';
import { SourceDialog } from './SourceDialog';
import { entryOf } from './Status';
import type { OpenFile } from './Workspace';

export function FileMenu({ open: { file, owner, current } }: { open: OpenFile }) {
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  const isGone = file.folder && !entryOf(file) && 'The file is no longer in the folder.';

  function place({ currentTarget }: MouseEvent) {
    const { bottom, left } = (currentTarget as HTMLElement).getBoundingClientRect();
    menu.current!.style.setProperty('--top', `${bottom}px`);
    menu.current!.style.setProperty('--left', `${left}px`);
  }

  function choose(action: () => unknown) {
    menu.current!.hidePopover();
    void act('', async () => {
      await current();
      await action();
    });
  }

  async function exportPicture(modeler: Modeler | null) {
    if (!modeler) throw new Error('The diagram is not drawn, so it cannot be exported.');
    const { svg } = await modeler.saveSVG();
    download(`${file.name.replace(/^.*[/\\]|\.[^.]*$/g, '')}.svg`, new Blob([svg], { type: 'image/svg+xml' }));
  }

  return (
    <>
      <Button kind="plain" popovertarget={id} onClick={place}>
        More
      </Button>
      <div class="editor-menu" id={id} ref={menu} popover="auto">
        <Button kind="plain" onClick={() => choose(() => show(<SourceDialog owner={owner} />))}>
          Edit as {file.kind === 'form' ? 'JSON' : 'XML'}
        </Button>
        {file.kind === 'bpmn' && (
          <Button kind="plain" onClick={() => choose(() => exportPicture(owner.modeler.get()))}>
            Export as SVG
          </Button>
        )}
        <Button kind="plain" disabled={isGone} onClick={() => choose(() => show(<RenameFile owner={owner} />))}>
          Rename file
        </Button>
        {file.folder && (
          <Button kind="plain" disabled={isGone} onClick={() => choose(() => show(<DeleteFile file={owner.file} />))}>
            Delete file
          </Button>
        )}
      </div>
    </>
  );
}
