// Throughput and incidents over time.
import type { ThroughputBucket } from '../../api/types';
import { Loading } from '../../ui/Empty';
import { count, words } from '../../ui/format';
import { Section } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { PinButton } from '../dashboard/PinButton';
import { COUNTS, flowOf, IncidentChart, InstanceChart, intervalOf, raisedOf } from './charts';
import { warningOf } from './CoverageNote';
import { Groups } from './Groups';
import type { useThroughput } from './statistics';

export function OverTime({ throughput: { data, error } }: { throughput: ReturnType<typeof useThroughput> }) {
  if (!data) return error ? null : <Loading />;
  const by = data.groupBy ? ` by ${data.groupBy}` : '';
  const instances = by ? 'Started instances' : 'Instances';
  return (
    <>
      {by && (
        <Section
          title={`Counts and durations${by}`}
          actions={<PinButton chart="groups" title={`Counts and durations${by}`} />}
        >
          <Groups data={data} />
        </Section>
      )}
      <div class="split even">
        <Section
          card
          title={`${instances} ${intervalOf(data)}${by}`}
          actions={<PinButton chart="instances" title={instances + by} />}
        >
          <p class="quiet">{flowOf(data)}</p>
          <InstanceChart data={data} />
        </Section>
        <Section
          card
          title={`Incidents ${intervalOf(data)}${by}`}
          actions={<PinButton chart="incidents" title={`Incidents${by}`} />}
        >
          <p class="quiet">{raisedOf(data)}</p>
          <IncidentChart data={data} />
        </Section>
      </div>
      <Numbers buckets={data.buckets} warning={warningOf(data)} />
    </>
  );
}

const Numbers = ({ buckets, warning }: { buckets: ThroughputBucket[]; warning: string }) => (
  <details class="analysis-numbers">
    <summary>Show chart data as a table</summary>
    <SaveButton<ThroughputBucket>
      entity="throughput"
      source={() => buckets}
      warning={() => warning}
      columns={(['from', ...COUNTS, 'isIncomplete'] as const).map((name) => [name, (bucket) => bucket[name] ?? false])}
    />
    <Table label="Instances and incidents over time">
      <thead>
        <tr>
          <th>From</th>
          {COUNTS.map((name) => (
            <th key={name} class="number">
              {words(name)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {buckets.toReversed().map((bucket) => (
          <tr key={bucket.from}>
            <td>
              <Time iso={bucket.from} /> {bucket.isIncomplete && <span class="wrong">incomplete</span>}
            </td>
            {COUNTS.map((name) => (
              <td key={name} class="number">
                {count(bucket[name])}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  </details>
);
