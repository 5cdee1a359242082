// The editor for processes: bpmn-js with its properties panel.
import '../../diagram/diagram.css';
import type Modeler from 'bpmn-js/lib/Modeler';
import type CommandStack from 'diagram-js/lib/command/CommandStack';
import type Canvas from 'diagram-js/lib/core/Canvas';
import type ContextPad from 'diagram-js/lib/features/context-pad/ContextPad';
import type Selection from 'diagram-js/lib/features/selection/Selection';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { theme } from '../../app/preferences';
import { useStore } from '../../app/store';
import type { EditorProps } from '../editing';
import { IsEditorShown, useSheet } from '../useSheet';
import sheet from './bpmn.css' with { type: 'css' };
import { type OpenFile, openFile } from './file';
import { createModeler, fit, onFailedCommand } from './modeler';
import { FolderTemplates } from './templates/FolderTemplates';
import { Tools } from './Tools';

const MOST_NAMED = 3;
const FAILED =
  'The editor could not complete the last change, and has taken it back. Earlier changes are kept, but cannot be undone.';

/** Lets a diagram that enters the page take keys, unless something else has the focus. */
function resume(modeler: Modeler) {
  const canvas = modeler.get<Canvas>('canvas');
  // A dialog whose opener is gone leaves the focus on the page's content.
  if (document.activeElement?.id === 'content') canvas.focus();
  else canvas.restoreFocus();
  // Outside the page, the buttons of the selection are placed in the corner.
  const selection = modeler.get<Selection>('selection').get();
  const contextPad = modeler.get<ContextPad>('contextPad');
  if (contextPad.isOpen()) contextPad.open(selection.length === 1 ? selection[0] : selection, true);
}

export default function BpmnEditor(props: EditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const properties = useRef<HTMLElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [open, setOpen] = useState<{ modeler: Modeler; file: OpenFile } | null>();
  const [hasProperties, setProperties] = useState(true);
  const [diagram, setDiagram] = useState(0);
  const [failures, setFailures] = useState(0);
  const [hasFailed, setFailed] = useState(false);
  const text = useRef(props.text);
  const scheme = useStore(theme);

  useSheet(sheet);
  useLayoutEffect(() => {
    const modeler = createModeler(container.current!, properties.current!);
    const canvas = modeler.get<Canvas>('canvas');
    const sizes = new ResizeObserver(() => container.current?.isConnected && canvas.resized());
    let isMounted = true;
    async function start() {
      const opened = text.current;
      const file = await openFile(modeler, opened, diagram);
      if (!isMounted) return;
      modeler.on('commandStack.changed', () => {
        setFailed(false);
        // An undo leaves traces, such as the empty shape of a label.
        const isUndone = !modeler.get<CommandStack>('commandStack').canUndo();
        file.write().then(
          (written) => latest.current.onChange((text.current = isUndone ? opened : written)),
          (error) => isMounted && latest.current.onFault(`The last change is not in the draft. ${explain(error)}`),
        );
      });
      // A new modeler starts from the last complete change, once that is written.
      onFailedCommand(modeler, () =>
        setTimeout(() => {
          setFailed(true);
          setFailures(failures + 1);
        }),
      );
      canvas.getContainer().querySelector('svg')!.setAttribute('aria-label', 'Diagram');
      sizes.observe(container.current!);
      fit(modeler);
      setOpen({ modeler, file });
      latest.current.onModeler(modeler);
    }
    start().catch((error) => {
      if (!isMounted) return;
      setOpen(null);
      latest.current.onFault(explain(error));
    });
    return () => {
      isMounted = false;
      sizes.disconnect();
      setOpen(undefined);
      latest.current.onModeler(null);
      modeler.destroy();
    };
  }, [diagram, failures]);

  // A label that is being typed reaches the draft only when it is closed.
  const isShown = useContext(IsEditorShown);
  useLayoutEffect(() => {
    if (!isShown) open?.modeler.get<{ complete(): void }>('directEditing').complete();
  }, [isShown]);

  useLayoutEffect(() => {
    if (isShown && open) resume(open.modeler);
  }, [isShown, open]);

  const hidden = open?.file.hidden ?? [];
  return (
    <div class="bpmn-editor" aria-busy={open === undefined} hidden={open === null}>
      <div class="bpmn-notes">
        {hasFailed && <p role="note">{FAILED}</p>}
        {open && props.editing.folder && <FolderTemplates modeler={open.modeler} />}
        {open?.file.isCamunda7 && (
          <p role="note">
            This is a Camunda 7 model, and the editor shows only the settings of Camunda 8. Convert it first with{' '}
            <code class="mono">skep convert {props.editing.draft.name}</code>.
          </p>
        )}
        {hidden.length > 0 && (
          <p role="note">
            The editor cannot show {hidden.slice(0, MOST_NAMED).join(', ')}
            {hidden.length > MOST_NAMED && ` and ${hidden.length - MOST_NAMED} more`}. Saving keeps what is not shown.
          </p>
        )}
      </div>
      <div class="diagram" data-scheme={scheme}>
        <div class="bpmn-canvas" ref={container} />
        {open && (
          <Tools modeler={open.modeler} hasProperties={hasProperties} onProperties={setProperties}>
            {open.file.diagrams.length > 1 && (
              <select
                aria-label="Process"
                value={diagram}
                onChange={({ currentTarget }) => setDiagram(Number(currentTarget.value))}
              >
                {open.file.diagrams.map(({ index, name }) => (
                  <option value={index}>{name}</option>
                ))}
              </select>
            )}
          </Tools>
        )}
      </div>
      <section class="bpmn-properties" aria-label="Properties" ref={properties} hidden={!hasProperties} />
    </div>
  );
}
