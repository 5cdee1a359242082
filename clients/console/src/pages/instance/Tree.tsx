// The tree of element instances. What is in a scope is read while it is open.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import type { ElementInstance } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { words } from '../../ui/format';
import { State } from '../../ui/State';
import { Tabs } from '../../ui/Tabs';
import { type Elements, isScope, labelOf, readItems, readOwnItems } from './lineage';
import type { Past } from './replay';
import { ShowMore } from './ShowMore';
import { concernsInstance, durationOf, findElements, IN_ORDER, type Standing } from './standing';

const FIRST = 100;
const FIRST_ITEMS = 20;
const MORE = 200;
/** Of the scopes in one, so many open by themselves. */
const MOST_OPEN = 3;

/** By the query `state` of the address. */
const STATES = new Map([
  ['', { label: 'All', filter: {} }],
  ['incident', { label: 'Incidents', filter: { hasIncident: true } }],
  ['active', { label: 'Running', filter: { state: 'ACTIVE' } }],
  ['completed', { label: 'Completed', filter: { state: 'COMPLETED' } }],
  ['canceled', { label: 'Canceled', filter: { state: 'TERMINATED' } }],
]);

/** The search for the elements that the tree shows with a query. */
export const elementSearch = (processInstanceKey: string, query: URLSearchParams) => ({
  filter: { processInstanceKey, ...STATES.get(query.get('state') ?? '')?.filter },
  sort: IN_ORDER,
});

interface TreeProps {
  standing: Standing;
  /** The selected element and those around it. */
  selected: Elements;
}

export function Tree(props: TreeProps) {
  const address = useAddress();
  const asked = address.query.get('state') ?? '';
  const state = STATES.has(asked) ? asked : '';
  const tabs = [...STATES].map(([name, { label }]) => ({
    label,
    href: changed(address, { state: name }),
    current: name === state,
  }));
  return (
    <div class="tree">
      <Tabs kind="choices" label="Elements by state" tabs={tabs} />
      <Level key={state} {...props} scope={state ? null : props.standing.instance.processInstanceKey} first={FIRST} />
    </div>
  );
}

/** What is in a scope; without one, whatever has the chosen state, at any depth. */
function Level({ scope, first, ...props }: TreeProps & { scope: string | null; first: number }) {
  const { standing, selected } = props;
  const { troubled, model, past } = standing;
  const key = standing.instance.processInstanceKey;
  const { query } = useAddress();
  const [limit, setLimit] = useState(first);
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const wanted = [...new Map([...selected, ...troubled]).values()].filter(
    (one) => one.elementInstanceScopeKey === scope,
  );

  async function read(signal: AbortSignal) {
    const filter = scope ? { elementInstanceScopeKey: scope } : elementSearch(key, query).filter;
    const { items, total, isMore } = await findElements(standing, filter, limit, signal);
    const all = [
      ...wanted.filter((one) => !items.some((it) => it.elementInstanceKey === one.elementInstanceKey)),
      ...items,
    ];
    const labels = await (scope ? readOwnItems : readItems)(all, model, signal);
    return { all, labels, left: total - all.length, isMore };
  }
  const { data } = useLive(
    read,
    [scope, limit, model, past?.history, past?.index, wanted.map((one) => one.elementInstanceKey).join()],
    { keep: true, concerns: concernsInstance(key, standing) },
  );
  if (!data) return null;

  const { labels, left, isMore } = data;
  const hasStopped = (one: ElementInstance) => one.hasIncident || troubled.has(one.elementInstanceKey);
  // Among items, which have no order that matters, trouble comes first.
  const isPinned = (one: ElementInstance) => labels.has(one.elementInstanceKey) && hasStopped(one);
  const rows = data.all.filter((one) => one.type !== 'PROCESS').sort((a, b) => +isPinned(b) - +isPinned(a));
  const busy = rows.filter((one) => isScope(one) && one.state === 'ACTIVE');
  const opening = busy.length > MOST_OPEN ? busy.filter(hasStopped).slice(0, MOST_OPEN) : busy;
  if (!rows.length && !scope) return <Empty title="No elements in this state" />;
  if (!rows.length && past && scope === key) return <p class="quiet">No element had started yet.</p>;

  return (
    <ul>
      {rows.map((one) => {
        const own = one.elementInstanceKey;
        const opens = Boolean(scope) && isScope(one);
        const isOpen = opens && (toggled.get(own) ?? (opening.includes(one) || selected.has(own)));
        return (
          <li key={own}>
            <Row element={one} item={labels.get(own)} hasStopped={hasStopped(one)} past={past}>
              {opens && (
                <Button
                  aria-label={`Contents of ${labelOf(one)}`}
                  aria-expanded={isOpen}
                  onClick={() => setToggled(new Map(toggled).set(own, !isOpen))}
                >
                  {isOpen ? '▾' : '▸'}
                </Button>
              )}
            </Row>
            {isOpen && (
              <Level {...props} scope={own} first={one.type === 'MULTI_INSTANCE_BODY' ? FIRST_ITEMS : FIRST} />
            )}
          </li>
        );
      })}
      {(left > 0 || isMore) && (
        <li class="tree-more">
          <ShowMore limit={limit} step={MORE} left={left} isMore={isMore} onLimit={setLimit} />
        </li>
      )}
    </ul>
  );
}

interface RowProps {
  element: ElementInstance;
  item: string | undefined;
  hasStopped: boolean;
  past: Past | undefined;
  /** What opens it. */
  children: ComponentChildren;
}

function Row({ element, item, hasStopped, past, children }: RowProps) {
  const { elementInstanceKey: key, type } = element;
  const address = useAddress();
  const nowMs = useNow();
  const isSelected = address.query.get('element') === key;
  const shape = type.endsWith('_EVENT') ? 'event' : type.endsWith('_GATEWAY') ? 'gateway' : '';
  return (
    <div class={`tree-row ${isSelected ? 'selected' : ''}`}>
      <span class="tree-twist">{children}</span>
      <span class={`tree-shape ${shape}`} title={words(type)} />
      <a href={changed(address, { element: isSelected ? null : key })} aria-current={isSelected || undefined}>
        {labelOf(element)}
        {type === 'MULTI_INSTANCE_BODY' && <span class="quiet"> (all items)</span>}
        {item && <span class="instance-item"> {item}</span>}
      </a>
      <span class="quiet number wide-only">{durationOf(element, past, nowMs)}</span>
      <State state={element.state} hasIncident={hasStopped} />
    </div>
  );
}
