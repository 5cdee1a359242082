// Two versions side by side, `a` and `b` of the address.
import type { Durations, ProcessDefinition, TimeFigures } from '../../api/types';
import { changed, go, useAddress } from '../../app/address';
import { nameIn } from '../../diagram/model';
import { useModel } from '../../diagram/models';
import { marked, useRollouts } from '../../rollout/statuses';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { Actions } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { CoverageNote } from './CoverageNote';
import { duration } from './figures';
import { hottest } from './heat';
import { HeatChoice, HeatMap, useMeasure } from './HeatMap';
import { FIGURE_COLUMNS, ON_TIME_COLUMNS, SaveFigures } from './SaveFigures';
import { useDurations } from './statistics';

/** Below this the rounding of durations may be all that differs. */
const LEAST_CHANGE = 0.05;

function useSide(part: 'a' | 'b', definition: ProcessDefinition) {
  const { processDefinitionKey, processDefinitionId } = definition;
  const subject = { processDefinitionKey, processDefinitionId, tenantId: definition.tenantId };
  const { data, error } = useDurations({ subject, query: useAddress().query });
  return { part, definition, data, error, model: useModel(processDefinitionKey, processDefinitionId) };
}

type Side = ReturnType<typeof useSide>;

/** `versions` are the newest first. */
export function Comparison({ versions }: { versions: ProcessDefinition[] }) {
  const { query } = useAddress();
  const chosen = (part: string, usual: number) =>
    query.has(part) ? versions.find(({ version }) => String(version) === query.get(part)) : versions[usual];
  const [a, b] = [chosen('a', 1), chosen('b', 0)];
  if (!a || !b) return <Empty title="Two existing versions are required for a comparison" />;
  return <Compared versions={versions} first={a} second={b} />;
}

function Compared(props: { versions: ProcessDefinition[]; first: ProcessDefinition; second: ProcessDefinition }) {
  const address = useAddress();
  const measure = useMeasure();
  const rollouts = useRollouts();
  const [a, b] = [useSide('a', props.first), useSide('b', props.second)];
  const most = hottest([...(a.data?.elements ?? []), ...(b.data?.elements ?? [])], measure);
  return (
    <>
      <CoverageNote of={b.data} />
      <div class="card-head analysis-flush">
        <h2>Heat maps</h2>
        <HeatChoice most={most} />
      </div>
      <div class="split even">
        {[a, b].map(({ part, definition, data }) => (
          <div class="card" key={part}>
            <div class="card-head">
              <select
                aria-label={part === 'a' ? 'First version' : 'Second version'}
                value={definition.version}
                onChange={(event) => go(changed(address, { [part]: event.currentTarget.value }))}
              >
                {props.versions.map(({ version, processDefinitionKey }) => (
                  <option key={version} value={version}>
                    {marked(`Version ${version}`, rollouts, processDefinitionKey)}
                  </option>
                ))}
              </select>
            </div>
            <HeatMap definition={definition} elements={data?.elements ?? []} most={most} />
          </div>
        ))}
      </div>
      {a.data && b.data ? <Differences a={a} b={b} /> : !a.error && !b.error && <Loading />}
      {a.data && b.data && (
        <Actions>
          <SaveFigures<SavedRow>
            entity="version-comparison"
            source={() => [a, b].flatMap(savedRows)}
            columns={[
              ['version', (row) => row.version],
              ['elementId', (row) => row.elementId],
              ['name', (row) => row.name],
              ...FIGURE_COLUMNS,
              ...ON_TIME_COLUMNS,
            ]}
            coverage={b.data}
          />
        </Actions>
      )}
    </>
  );
}

type SavedRow = TimeFigures & { version: number; elementId?: string; name: string };

const savedRows = ({ definition: { version }, data, model }: Side): SavedRow[] => [
  { ...data!.instances, version, name: 'Process instances' },
  ...data!.elements.map((one) => ({ ...one, version, name: nameIn(model, one.elementId) })),
];

function Differences({ a, b }: { a: Side; b: Side }) {
  const selected = useAddress().query.get('element');
  const find = (data: Durations | undefined, id: string) => data?.elements.find(({ elementId }) => elementId === id);
  const ids = new Set([a, b].flatMap(({ data }) => data?.elements.map(({ elementId }) => elementId) ?? []));
  const slowest = (id: string) => Math.max(...[a, b].map(({ data }) => find(data, id)?.medianMs ?? -1));
  const heads = ['Median', 'p95', 'Completed', 'Incidents'];
  return (
    <Table label="Compare versions" class="list analysis-differences">
      <thead>
        <tr>
          <th rowSpan={2}>Element</th>
          <th rowSpan={2}>Median in version {b.definition.version}</th>
          {[a, b].map(({ part, definition }) => (
            <th key={part} colSpan={heads.length} class="analysis-side">
              Version {definition.version}
            </th>
          ))}
        </tr>
        <tr>
          {[...heads, ...heads].map((head, at) => (
            <th key={at} class={`number ${at % heads.length ? '' : 'analysis-side'}`}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <Row name="Process instances" a={a.data?.instances} b={b.data?.instances} kind="analysis-whole" />
        {[...ids]
          .sort((one, other) => slowest(other) - slowest(one))
          .map((id) => (
            <Row
              key={id}
              name={nameIn(b.model?.nodes.has(id) ? b.model : a.model, id)}
              a={find(a.data, id)}
              b={find(b.data, id)}
              kind={id === selected ? 'chosen' : ''}
            />
          ))}
      </tbody>
    </Table>
  );
}

function Row({
  name,
  a,
  b,
  kind,
}: {
  name: string;
  a: TimeFigures | undefined;
  b: TimeFigures | undefined;
  kind: string;
}) {
  const cells = (figures: TimeFigures | undefined) => (
    <>
      <td class="number analysis-side">{duration(figures?.medianMs)}</td>
      <td class="number">{duration(figures?.p95Ms)}</td>
      <td class="number">{count(figures?.completed ?? 0)}</td>
      <td class="number">{count(figures?.incidents ?? 0)}</td>
    </>
  );
  return (
    <tr class={kind}>
      <td class="main">{name}</td>
      <td>
        <Change before={a?.medianMs ?? null} after={b?.medianMs ?? null} />
      </td>
      {cells(a)}
      {cells(b)}
    </tr>
  );
}

function Change({ before, after }: { before: number | null; after: number | null }) {
  if (before === null || after === null) return <span class="quiet">–</span>;
  const ms = Math.abs(after - before);
  if (ms <= before * LEAST_CHANGE) return <span class="quiet">about the same</span>;
  const share = before ? ` (${after > before ? '+' : '−'}${count(Math.round((ms / before) * 100))} %)` : '';
  return (
    <span class={after > before ? 'wrong' : 'analysis-faster'}>
      {duration(ms)} {after > before ? 'slower' : 'faster'}
      {share}
    </span>
  );
}
