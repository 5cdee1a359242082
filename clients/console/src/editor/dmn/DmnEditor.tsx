// The editor for decisions: dmn-js, with a properties panel beside its requirements diagram.
import type Modeler from 'dmn-js/lib/Modeler';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { useAddress } from '../../app/address';
import { notify } from '../../app/notice';
import { KeyText } from '../../ui/Copy';
import type { EditorProps } from '../editing';
import { useShowCell } from '../problems/showCell';
import { useSheet } from '../useSheet';
import { type Commands, type View, ViewBar } from '../ViewBar';
import sheet from './dmn.css' with { type: 'css' };
import { type OpenFile, openFile } from './file';
import { createModeler } from './modeler';

const UPGRADED = 'DMN 1.1 cannot store a diagram. Because you have changed the diagram, the file is saved as DMN 1.3.';
const AS_XML = 'To change it, choose More, and then Edit as XML.';

export default function DmnEditor(props: EditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const properties = useRef<HTMLElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [open, setOpen] = useState<{ modeler: Modeler; file: OpenFile } | null>();
  const [, redraw] = useState({});

  useSheet(sheet);
  useShowCell(open?.modeler, container.current);
  useLayoutEffect(() => {
    let file: OpenFile | undefined;
    let isMounted = true;
    const { modeler, destroy } = createModeler(container.current!, properties.current!, () => {
      redraw({});
      file?.write().then(
        (text) => latest.current.onChange(text),
        (error) => isMounted && latest.current.onFault(`The last change is not in the draft. ${explain(error)}`),
      );
    });
    modeler.on('views.changed', () => redraw({}));
    async function start() {
      file = await openFile(modeler, props.text, () => latest.current.onFault(UPGRADED));
      if (!isMounted) return;
      // A file with a single decision opens at its table.
      const [diagram, first] = modeler.getViews();
      await modeler.open((modeler.getDefinitions().drgElement?.length === 1 && first) || diagram!);
      if (!isMounted) return;
      setOpen({ modeler, file });
    }
    start().catch((error) => {
      if (!isMounted) return;
      setOpen(null);
      latest.current.onFault(explain(error));
    });
    return () => {
      isMounted = false;
      destroy();
    };
  }, []);

  // A task has opened the file for one of its decisions.
  const at = useAddress().query.get('at');
  useLayoutEffect(() => {
    const view = open?.modeler.getViews().find(({ element }) => element.id === at);
    if (view && view.element !== open!.modeler.getActiveView()?.element)
      open!.modeler.open(view).catch((error) => notify(explain(error), true));
  }, [open, at]);

  const shown = open?.modeler.getActiveView();
  const hidden = open?.file.hidden ?? [];
  const boxed = open?.file.boxed ?? [];
  return (
    <div class="dmn-editor" aria-busy={open === undefined} hidden={open === null}>
      <ViewBar
        views={open ? viewsOf(open.modeler) : []}
        commands={open?.modeler.getActiveViewer()?.get<Commands>('commandStack')}
      />
      <p role="note" hidden={!hidden.length && !boxed.length}>
        The editor cannot show {[...hidden, ...boxed.slice(0, 3).map((name) => `the logic of “${name}”`)].join(', ')}
        {boxed.length > 3 && ` and ${boxed.length - 3} more`}. Saving keeps that part of the file. {AS_XML}
      </p>
      {shown?.element.$type === 'dmn:Decision' && (
        <div class="dmn-id">
          Decision ID <KeyText value={shown.element.id} what="Decision ID" />
          {shown.type === 'decisionTable' && <span class="quiet">You can paste rows from a spreadsheet.</span>}
        </div>
      )}
      <div class="dmn-canvas" ref={container} />
      <section class="dmn-properties" aria-label="Properties" ref={properties} />
    </div>
  );
}

function viewsOf(modeler: Modeler): View[] {
  const definitions = modeler.getDefinitions();
  const withLogic = (definitions.drgElement ?? []).filter((one) => one.decisionLogic || modeler.getView(one));
  return [definitions, ...withLogic].map((element) => {
    const view = modeler.getView(element);
    return {
      name: element === definitions ? 'Requirements' : element.name || element.id,
      isShown: element === modeler.getActiveView()?.element,
      show: view
        ? () => void modeler.open(view).catch((error) => notify(explain(error), true))
        : `This decision is neither a table nor a literal expression. ${AS_XML}`,
    };
  });
}
