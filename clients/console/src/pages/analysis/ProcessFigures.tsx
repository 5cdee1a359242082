// All figures of a process, or of one of its versions.
import type { ProcessDefinition, TimeFigures } from '../../api/types';
import { useAddress } from '../../app/address';
import { useModel } from '../../diagram/models';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { Section } from '../../ui/Page';
import { PinButton } from '../dashboard/PinButton';
import { nameOf } from '../instances/definitions';
import { CoverageNote } from './CoverageNote';
import { Elements } from './Elements';
import { duration, shareOf } from './figures';

import { hottest } from './heat';
import { HeatChoice, HeatMap, useMeasure } from './HeatMap';
import { OverTime } from './OverTime';
import { type Subject, useDurations, useThroughput } from './statistics';
import { Versions } from './Versions';
import { Waiting } from './Waiting';

/** `shown` has the diagram; there is none of a deleted process. */
export function ProcessFigures({ subject, shown }: { subject: Subject; shown: ProcessDefinition | undefined }) {
  const { query } = useAddress();
  const { data, error } = useDurations({ subject, query });
  const throughput = useThroughput({ subject, query });
  const model = useModel(shown?.processDefinitionKey, shown?.processDefinitionId);
  const measure = useMeasure();
  if (!data) return error ? null : <Loading />;
  const { instances, elements, versions } = data;
  const drawn = elements.filter(({ elementId }) => model?.nodes.has(elementId));
  const most = hottest(drawn, measure);
  if (!elements.length && !versions.length)
    return (
      <>
        <CoverageNote of={data} />
        <div class="card">
          {data.isIncomplete ? (
            <Empty title="The history has no instances for this period" />
          ) : (
            <Empty title="No instances are running or ended in this period">Choose a longer period.</Empty>
          )}
        </div>
      </>
    );
  return (
    <>
      <Summary instances={instances} isIncomplete={data.isIncomplete} />
      <CoverageNote of={data} />
      {shown && (
        <Section
          card
          title={
            <>
              Heat map{' '}
              {!subject.processDefinitionKey && shown.version > 1 && (
                <span class="hint analysis-aside">of all versions, drawn on version {shown.version}</span>
              )}
            </>
          }
          actions={
            <>
              <HeatChoice most={most} />
              <PinButton chart="heat" title={`Heat map of ${nameOf(shown)}`} />
            </>
          }
        >
          <HeatMap definition={shown} elements={drawn} most={most} />
        </Section>
      )}
      {measure.isOfWaits && <Waiting elements={elements} model={model} />}
      <Elements elements={elements} model={model} coverage={data} />
      <p class="hint">
        Durations cover instances and elements completed in the period, and may be up to 2.5% too low. p95 is the 95th
        percentile.
      </p>
      <OverTime throughput={throughput} />
      {versions.length > 1 && <Versions versions={versions} coverage={data} />}
    </>
  );
}

function Summary({ instances, isIncomplete }: { instances: TimeFigures; isIncomplete: boolean }) {
  const atLeast = (number: number) => `${isIncomplete ? '≥ ' : ''}${count(number)}`;
  const { onTime } = instances;
  const figures = [
    [atLeast(instances.completed), 'completed'],
    [duration(instances.medianMs), 'median'],
    [duration(instances.p95Ms), 'p95'],
    ...(onTime ? [[shareOf(onTime), `on time (${count(onTime.count)} of ${count(onTime.total)})`]] : []),
    [atLeast(instances.canceled), 'canceled'],
    [atLeast(instances.incidents), instances.incidents === 1 ? 'incident' : 'incidents'],
    [count(instances.active), 'active now'],
  ];
  return (
    <ul class="figures analysis-summary" aria-label="Instances">
      {figures.map(([value, name]) => (
        <li key={name} class="figure">
          <strong>{value}</strong> {name}
        </li>
      ))}
    </ul>
  );
}
