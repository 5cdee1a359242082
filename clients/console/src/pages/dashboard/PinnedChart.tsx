// Loads and draws a pinned chart, with the permissions and masks that the user has now.
import { explain } from '../../api/client';
import type { ProcessDefinition, SavedViewChart } from '../../api/types';
import { Diagram } from '../../diagram/Diagram';
import { useModel } from '../../diagram/models';
import { MaskedNote } from '../../search/MaskedNote';
import { Empty, Loading } from '../../ui/Empty';
import { flowOf, IncidentChart, InstanceChart, intervalOf, raisedOf } from '../analysis/charts';
import { IncompleteNote } from '../analysis/CoverageNote';
import { Groups } from '../analysis/Groups';
import { heatOf, hottest, measureOf } from '../analysis/heat';
import { useDefinitions, useDurations, useThroughput, variablesOf, type View } from '../analysis/statistics';

const TYPES = ['instances', 'incidents', 'groups', 'heat'] as const;
export type ChartType = (typeof TYPES)[number];

const Failure = ({ error }: { error: unknown }) =>
  error ? (
    <p class="problem user-text" role="alert">
      {explain(error)}
    </p>
  ) : null;

export function PinnedChart({ chart }: { chart: SavedViewChart }) {
  const type = TYPES.find((one) => one === chart.type);
  if (!type) return <Empty title="Unknown type of chart">This version of Skep cannot draw it.</Empty>;
  return <KnownChart chart={type} text={chart.query} />;
}

function KnownChart({ chart, text }: { chart: ChartType; text: string }) {
  const query = new URLSearchParams(text);
  const process = {
    processDefinitionId: query.get('process') ?? undefined,
    tenantId: query.get('tenant') ?? undefined,
  };
  const version = Number(query.get('version'));
  const needsDefinition = chart === 'heat' || version > 0;
  const { data, error } = useDefinitions(
    needsDefinition ? { ...process, ...(version ? { version } : { isLatestVersion: true }) } : null,
  );
  if (!data) return error ? null : <Loading />;
  const [definition] = data;
  if (needsDefinition && !definition)
    return <Empty title="Process not found">It was deleted, or you do not have permission to view it.</Empty>;
  const subject = { ...process, processDefinitionKey: version ? definition?.processDefinitionKey : undefined };
  const view = { subject, query, quiet: true };
  return (
    <>
      <MaskedNote variables={variablesOf(query)} />
      {chart === 'heat' ? <Heat view={view} definition={definition!} /> : <Throughput view={view} chart={chart} />}
    </>
  );
}

function Throughput({ view, chart }: { view: View; chart: Exclude<ChartType, 'heat'> }) {
  const { data, error } = useThroughput(view);
  if (!data) return error ? <Failure error={error} /> : <Loading />;
  const Content = { instances: InstanceChart, incidents: IncidentChart, groups: Groups }[chart];
  const drawn = chart === 'instances' && data.groupBy ? 'started instances ' : '';
  return (
    <>
      <Failure error={error} />
      <IncompleteNote of={data} />
      {chart !== 'groups' && (
        <p>
          {chart === 'incidents' ? raisedOf(data) : flowOf(data)}{' '}
          <span class="quiet">({drawn + intervalOf(data)})</span>
        </p>
      )}
      <Content data={data} />
    </>
  );
}

function Heat({ view, definition }: { view: View; definition: ProcessDefinition }) {
  const { data, error } = useDurations(view);
  const model = useModel(definition.processDefinitionKey, definition.processDefinitionId);
  if (!data) return error ? <Failure error={error} /> : <Loading />;
  const measure = measureOf(view.query);
  const drawn = data.elements.filter(({ elementId }) => model?.nodes.has(elementId));
  return (
    <>
      <Failure error={error} />
      <IncompleteNote of={data} />
      <p>{measure.name}</p>
      <Diagram
        model={model}
        processId={definition.processDefinitionId}
        label={`Heat map: ${measure.name}`}
        heat={heatOf(drawn, measure, hottest(drawn, measure))}
      />
    </>
  );
}
