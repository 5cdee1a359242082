// The charts of throughput, for Analysis and for the dashboard.
import './analysis.css';
import type { ThroughputBucket, ThroughputGroup } from '../../api/types';
import { count, counted, span, when, words } from '../../ui/format';
import { Chart } from './Chart';
import type { Series } from './plot';
import type { ThroughputData } from './statistics';

export const COUNTS = ['started', 'completed', 'canceled', 'incidents'] as const;
type Count = (typeof COUNTS)[number];

const LOOKS = [undefined, 'dashed', 'dotted'] as const;
const MOST_LABEL_CHARS = 40;

export const total = (buckets: ThroughputBucket[], name: Count) =>
  buckets.reduce((sum, bucket) => sum + bucket[name], 0);

export const flowOf = ({ buckets }: ThroughputData) =>
  COUNTS.slice(0, 3)
    .map((name) => `${count(total(buckets, name))} ${name}`)
    .join(', ');

export const raisedOf = ({ buckets }: ThroughputData) => `${counted(total(buckets, 'incidents'), 'incident')} raised`;

const UNITS: Record<number, string> = { 60_000: 'minute', 3_600_000: 'hour', 86_400_000: 'day' };

/** Such as `per hour`. */
export const intervalOf = ({ bucketMs }: ThroughputData) => `per ${UNITS[bucketMs] ?? span(bucketMs)}`;

/**
 * Shows a value as JSON, which distinguishes the string "1" from the number 1, and from the names of the other groups.
 */
export function labelOf({ kind, value }: ThroughputGroup) {
  if (value === null) return kind === 'OTHER' ? 'Other values' : 'Not set';
  return value.length > MOST_LABEL_CHARS ? `${value.slice(0, MOST_LABEL_CHARS)}…` : value;
}

const seriesOf = ({ buckets }: { buckets: ThroughputBucket[] }, name: Count, colour: string): Series => ({
  label: words(name),
  colour,
  values: buckets.map((bucket) => bucket[name]),
});

function peak(buckets: ThroughputBucket[], name: Count) {
  const most = buckets.toSorted((a, b) => b[name] - a[name])[0];
  return most?.[name] ? ` Peak: ${count(most[name])} in the interval starting ${when(most.from)}.` : '';
}

/** Draws `series`, or else `name` for each group. */
function TimeChart(props: { data: ThroughputData; name: Count; summary: string; series: Series[] }) {
  const { data, name, summary, series } = props;
  const { buckets, bucketMs, groups = [] } = data;
  const grouped = groups.map((group, at) => ({
    ...seriesOf(group, name, `--chart-group-${at}`),
    label: labelOf(group),
    look: LOOKS[at % LOOKS.length],
  }));
  const shaded = buckets.filter(({ isIncomplete }) => isIncomplete).map(({ from }) => Date.parse(from));
  return (
    <>
      <Chart
        summary={`${summary}.${peak(buckets, name)}`}
        times={buckets.map(({ from }) => Date.parse(from))}
        bucketMs={bucketMs}
        series={grouped.length ? grouped : series}
        shaded={shaded}
      />
      {shaded.length > 0 && <p class="hint">Shaded intervals are incomplete.</p>}
    </>
  );
}

export const InstanceChart = ({ data }: { data: ThroughputData }) => (
  <TimeChart
    data={data}
    name="started"
    summary={`Chart of instances ${intervalOf(data)}: ${flowOf(data)}`}
    series={[
      seriesOf(data, 'started', '--chart-started'),
      { ...seriesOf(data, 'completed', '--chart-completed'), look: 'dashed' },
      { ...seriesOf(data, 'canceled', '--chart-canceled'), look: 'dotted' },
    ]}
  />
);

export const IncidentChart = ({ data }: { data: ThroughputData }) => (
  <TimeChart
    data={data}
    name="incidents"
    summary={`Chart of incidents ${intervalOf(data)}: ${raisedOf(data)}`}
    series={[{ ...seriesOf(data, 'incidents', '--stopped-fill'), look: 'bars' }]}
  />
);
