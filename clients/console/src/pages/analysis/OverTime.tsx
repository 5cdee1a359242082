// Throughput and incidents over time.
import type { ThroughputBucket } from '../../api/types';
import { Loading } from '../../ui/Empty';
import { count, counted, span, when, words } from '../../ui/format';
import { SaveButton } from '../../ui/SaveButton';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { Chart } from './Chart';
import type { useThroughput } from './statistics';

const COUNTS = ['started', 'completed', 'canceled', 'incidents'] as const;
type Count = (typeof COUNTS)[number];

export function OverTime({ throughput: { data, error } }: { throughput: ReturnType<typeof useThroughput> }) {
  if (!data) return error ? null : <Loading />;
  const { buckets, bucketMs } = data;
  const times = buckets.map(({ from }) => Date.parse(from));
  const series = (name: Count, colour: string) => ({
    label: words(name),
    colour,
    values: buckets.map((bucket) => bucket[name]),
  });
  const total = (name: Count) => buckets.reduce((sum, bucket) => sum + bucket[name], 0);
  const flow = `${count(total('started'))} started, ${count(total('completed'))} completed, ${count(total('canceled'))} canceled`;
  const raised = `${counted(total('incidents'), 'incident')} raised`;
  const each = `per ${span(bucketMs)
    .replace(/^1 d$/, 'day')
    .replace(/^1 h$/, 'hour')
    .replace(/^1 min$/, 'minute')}`;
  return (
    <>
      <div class="split even">
        <section class="card">
          <div class="card-head">
            <h2>Instances {each}</h2>
            <span class="quiet">{flow}</span>
          </div>
          <Chart
            summary={`Chart of instances ${each}: ${flow}.${peak(buckets, 'started')}`}
            times={times}
            bucketMs={bucketMs}
            series={[
              series('started', '--chart-started'),
              { ...series('completed', '--chart-completed'), look: 'dashed' },
              { ...series('canceled', '--chart-canceled'), look: 'dotted' },
            ]}
          />
        </section>
        <section class="card">
          <div class="card-head">
            <h2>Incidents {each}</h2>
            <span class="quiet">{raised}</span>
          </div>
          <Chart
            summary={`Chart of incidents ${each}: ${raised}.${peak(buckets, 'incidents')}`}
            times={times}
            bucketMs={bucketMs}
            series={[{ ...series('incidents', '--stopped-fill'), look: 'bars' }]}
          />
        </section>
      </div>
      <Numbers buckets={buckets} />
    </>
  );
}

function peak(buckets: ThroughputBucket[], name: Count) {
  const most = buckets.toSorted((a, b) => b[name] - a[name])[0];
  return most?.[name] ? ` Peak: ${count(most[name])} in the interval starting ${when(most.from)}.` : '';
}

const Numbers = ({ buckets }: { buckets: ThroughputBucket[] }) => (
  <details class="analysis-numbers">
    <summary>Show chart data as a table</summary>
    <SaveButton<ThroughputBucket>
      entity="throughput"
      source={() => buckets}
      columns={(['from', ...COUNTS] as const).map((name) => [name, (bucket) => bucket[name]])}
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
              <Time iso={bucket.from} />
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
