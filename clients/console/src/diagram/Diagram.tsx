// A BPMN diagram as its author drew it or with an automatic layout, and what happens in it.
import 'bpmn-js/dist/assets/bpmn-js.css';
import './diagram.css';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { explain } from '../api/client';
import { READ_PROCESS } from '../app/needs';
import { lacks } from '../app/user';
import { t } from '../i18n/strings';
import { Empty } from '../ui/Empty';
import { DiagramFrame } from './DiagramFrame';
import type { Drawing } from './drawing';
import { looksOf, type Marks } from './looks';
import { type Model, readModel } from './model';
import { useModel } from './models';

export type { Counts, Heat, Marks, Role } from './looks';

export interface DiagramProps extends Marks {
  /** What is drawn: one of these three. */
  definitionKey?: string;
  xml?: string;
  model?: Model | null;
  /** The process that is meant, if the file has several. */
  processId?: string;
  /** Names the diagram for screen readers. */
  label?: string;
  /** An activity, event or gateway was clicked. A collapsed sub-process leads in instead. */
  onSelect?: (elementId: string) => void;
  /** A click selects a collapsed sub-process too; its arrow still leads in. */
  selectsCollapsed?: boolean;
  /** Grows for a tall model, up to most of the window, so that all of the model is in view. */
  grows?: boolean;
}

const MOST_NAMED = 3;

function tryToRead(xml: string, processId: string | undefined) {
  try {
    return readModel(xml, processId);
  } catch (error) {
    return error as Error;
  }
}

async function withDiagram(model: Model) {
  if (model.diagram >= 0) return model;
  const { withLayout } = await import('./layout/layout');
  return readModel(withLayout(model.xml), model.processId);
}

/** It is `--diagram-height` high, 380 px unless set, or fills a column of flex. Put it into a card. */
export function Diagram(props: DiagramProps) {
  const { definitionKey, xml, processId } = props;
  const deployed = useModel(definitionKey, processId);
  const given = useMemo(() => (xml === undefined ? undefined : tryToRead(xml, processId)), [xml, processId]);
  const model = props.model === undefined ? (given ?? deployed) : props.model;
  if (model === undefined) return <div class="diagram" aria-busy="true" />;
  if (model === null) {
    const lack = lacks(READ_PROCESS, processId);
    return <Empty title={lack ? 'You do not have permission to view the model' : t.diagram.gone}>{lack}</Empty>;
  }
  if (model instanceof Error) return <Empty title={t.diagram.broken}>{model.message}</Empty>;
  return <Drawn {...props} model={model} />;
}

function Drawn(props: DiagramProps & { model: Model }) {
  const { model, selected, onSelect } = props;
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [outcome, setOutcome] = useState<{ model: Model; drawing?: Drawing; failure?: string }>();
  const { drawing, failure } = outcome?.model === model ? outcome : { drawing: undefined, failure: undefined };
  const undrawn = drawing?.undrawn.map(({ id, name }) => `“${name || id}”`) ?? [];
  const leastHeight = useMemo(() => (props.grows ? drawing?.readableHeight() : 0), [drawing]);

  useLayoutEffect(() => {
    let made: Drawing | undefined;
    let isWanted = true;
    function choose(id: string) {
      const { selectsCollapsed, onSelect } = latest.current;
      if (selectsCollapsed || !made?.enter(id)) onSelect?.(id);
    }
    async function draw() {
      const [{ Drawing }, laidOut] = await Promise.all([import('./drawing'), withDiagram(model)]);
      if (!isWanted) return;
      made = new Drawing(container.current!, laidOut);
      await made.open(latest.current.label ?? t.diagram.title, choose);
      if (!isWanted) return;
      made.paint(looksOf(latest.current, model.nodes));
      made.begin();
      setOutcome({ model, drawing: made });
    }
    draw().catch((error) => isWanted && setOutcome({ model, failure: explain(error) }));
    return () => {
      isWanted = false;
      made?.close();
    };
  }, [model]);
  useLayoutEffect(() => drawing?.paint(looksOf(props, model.nodes)));
  useLayoutEffect(() => void (selected && drawing?.reveal(selected)), [drawing, selected]);

  return (
    <>
      {failure && <Empty title={t.diagram.broken}>{failure}</Empty>}
      <DiagramFrame
        container={container}
        view={drawing}
        leastHeight={leastHeight}
        isSelectable={Boolean(onSelect)}
        isBusy={!drawing}
        hidden={Boolean(failure)}
      />
      {undrawn.length > 0 && (
        <p class="hint diagram-note">
          The file has no shape for {undrawn.slice(0, MOST_NAMED).join(', ')}
          {undrawn.length > MOST_NAMED && ` and ${undrawn.length - MOST_NAMED} more`}.
        </p>
      )}
    </>
  );
}
