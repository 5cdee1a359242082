import { useEffect, useRef } from 'preact/hooks';
import type { DecisionInstance } from '../../api/types';
import { go } from '../../app/address';
import { DiagramFrame } from '../../diagram/DiagramFrame';
import { Empty } from '../../ui/Empty';
import { type GraphNode, logicOf, type Model } from './model';
import { useDrawn } from './useDrawn';
import type { Mark } from './viewer';

export interface GraphProps {
  model: Model;
  /** The id of the one that the page shows. */
  selected: string;
  /** The decisions of one evaluation. */
  evaluated?: DecisionInstance[];
  linkOf: (node: GraphNode) => string;
}

/** The requirements graph. A click on a decision or a knowledge model leads to it. */
export function Graph({ model, selected, evaluated, linkOf }: GraphProps) {
  const link = useRef(linkOf);
  link.current = linkOf;
  const choose = (node: GraphNode) => logicOf(node.element) && go(link.current(node));
  const { container, drawn, failure, isBusy } = useDrawn(
    ({ drawGraph }, into, signal) => drawGraph(into, model, choose, signal),
    [model],
  );

  function markOf({ id, element }: GraphNode): Mark {
    const classes = [logicOf(element) ? 'diagram-element' : '', id === selected ? 'is-selected' : ''];
    const own = evaluated?.findLast((one) => one.decisionDefinitionId === id);
    if (!own) return { classes };
    return own.state === 'FAILED'
      ? { classes: [...classes, 'is-incident'], badge: { kind: 'incident', text: 'Failed' } }
      : { classes: [...classes, 'is-completed'], badge: { kind: 'completed', text: (own.result ?? '').slice(0, 60) } };
  }
  useEffect(() => drawn?.mark(markOf), [drawn, selected, evaluated]);

  return (
    <section class={`card decision-graph ${model.nodes.length > 8 ? 'is-large' : ''}`}>
      <div class="card-head">
        <h2>Requirements</h2>
        {model.isLaidOut && (
          <span class="quiet">The file has no diagram of all decisions, so the layout is automatic</span>
        )}
      </div>
      {failure && <Empty title="The graph cannot be displayed">{failure}</Empty>}
      <DiagramFrame container={container} view={drawn} isSelectable isBusy={isBusy} hidden={Boolean(failure)} />
    </section>
  );
}
