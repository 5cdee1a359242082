// Both versions side by side, and the target of each element: chosen by two clicks, or from a list.
import { useState } from 'preact/hooks';
import { notify } from '../app/notice';
import { type Counts, Diagram, type Role } from '../diagram/Diagram';
import { type Model, type ModelNode, nameIn } from '../diagram/model';
import { Field } from '../ui/Field';
import { counted } from '../ui/format';
import { fits, mappable } from './plan';

export interface MappingProps {
  from: Model;
  into: Model;
  titles: [string, string];
  /** Where instances stand. */
  counts: ReadonlyMap<string, Counts>;
  targets: ReadonlyMap<string, string>;
  onChoose: (sourceId: string, targetId: string) => void;
}

export function Mapping({ from, into, titles, counts, targets, onChoose }: MappingProps) {
  const [selected, select] = useState('');
  const [hasRest, setHasRest] = useState(false);
  const sources = mappable(from);
  const options = mappable(into);
  const holds = (id: string) => (counts.get(id)?.active ?? 0) + (counts.get(id)?.incidents ?? 0) > 0;
  const matters = ({ id }: ModelNode) => holds(id) || !fits(from.nodes.get(id)!, into.nodes.get(id));
  const rest = sources.filter((node) => !matters(node));

  const now = [...counts].filter(([id]) => holds(id));
  const arriving = new Map<string, Counts>();
  for (const [id, { active = 0, incidents = 0 }] of now) {
    const target = targets.get(id) ?? '';
    const before = arriving.get(target);
    arriving.set(target, { active: active + (before?.active ?? 0), incidents: incidents + (before?.incidents ?? 0) });
  }
  const lost = new Map<string, Role>([...targets].filter(([, target]) => !target).map(([id]) => [id, 'leaving']));

  function chooseTarget(id: string) {
    const source = from.nodes.get(selected);
    if (!source || !targets.has(selected)) notify('Select an element in the source diagram first.');
    else if (fits(source, into.nodes.get(id))) onChoose(selected, id);
    else
      notify(
        `Select an element of the same type as “${nameIn(from, selected)}”. “${nameIn(into, id)}” has a different type.`,
      );
  }

  const row = (node: ModelNode) => (
    <Field
      key={node.id}
      label={node.name || node.id}
      error={holds(node.id) && !targets.get(node.id) ? 'This element is active, so it needs a target.' : null}
    >
      <select
        value={targets.get(node.id)}
        onFocus={() => select(node.id)}
        onChange={({ currentTarget }) => onChoose(node.id, currentTarget.value)}
      >
        <option value="">No target</option>
        {options
          .filter((one) => fits(node, one))
          .map(({ id, name }) => (
            <option key={id} value={id}>
              {name || id}
            </option>
          ))}
      </select>
    </Field>
  );

  return (
    <>
      <div class="migration-diagrams">
        <div role="group" aria-label="Source">
          <p class="quiet">From {titles[0]}</p>
          <Diagram
            model={from}
            label="Source diagram"
            counts={new Map(now)}
            roles={lost}
            selected={selected}
            onSelect={select}
            selectsCollapsed
          />
        </div>
        <div role="group" aria-label="Target">
          <p class="quiet">To {titles[1]}</p>
          <Diagram
            model={into}
            label="Target diagram"
            counts={arriving}
            selected={targets.get(selected)}
            onSelect={chooseTarget}
            selectsCollapsed
          />
        </div>
      </div>
      <p class="quiet" hidden={from.diagram < 0 || into.diagram < 0}>
        Click an element in the source diagram and then its target, or select targets below. Dashed elements are not
        mapped.
      </p>
      <div class="mapping">{sources.filter(matters).map(row)}</div>
      {rest.length > 0 && (
        <details onToggle={({ currentTarget }) => setHasRest(currentTarget.open)}>
          <summary>{counted(rest.length, 'other element')} in both versions</summary>
          {hasRest && <div class="mapping">{rest.map(row)}</div>}
        </details>
      )}
    </>
  );
}
