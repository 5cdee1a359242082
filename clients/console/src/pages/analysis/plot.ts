// Draws counts over time with uPlot.
import 'uplot/dist/uPlot.min.css';
import uPlot from 'uplot';
import { count, when } from '../../ui/format';

export interface Series {
  label: string;
  /** The name of a CSS variable. */
  colour: string;
  values: number[];
  look?: 'dashed' | 'dotted' | 'bars';
}

export interface Plotted {
  /** Where the buckets begin, in epoch milliseconds. */
  times: number[];
  bucketMs: number;
  series: Series[];
  /** Those of `times` whose buckets get a background. */
  shaded: number[];
}

const HEIGHT = 220;
const DAY_MS = 86_400_000;
const DASHES = { dashed: [6, 4], dotted: [2, 3], bars: [] };
const WHOLE_STEPS = Array.from({ length: 12 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
const SHORT = new Intl.NumberFormat('en', { notation: 'compact' });

/** A canvas knows neither variables nor `light-dark()`. */
function resolve(place: HTMLElement, variable: string) {
  place.style.color = `var(${variable})`;
  const { color } = getComputedStyle(place);
  place.style.color = '';
  return color;
}

function tick(ms: number, stepMs: number, isUtc: boolean) {
  const format = (parts: Intl.DateTimeFormatOptions) =>
    new Date(ms).toLocaleString('en-GB', { ...parts, timeZone: isUtc ? 'UTC' : undefined });
  if (stepMs >= 28 * DAY_MS) return format({ month: 'short', year: 'numeric' });
  const clock = format({ hour: '2-digit', minute: '2-digit' });
  return stepMs >= DAY_MS || clock === '00:00' ? format({ day: 'numeric', month: 'short' }) : clock;
}

function seriesOf({ label, colour, look }: Series, place: HTMLElement): uPlot.Series {
  const stroke = resolve(place, colour);
  const shape =
    look === 'bars'
      ? { paths: uPlot.paths.bars!({ size: [0.8, 40] }), fill: stroke, width: 0 }
      : { width: 2, dash: look ? DASHES[look].map((length) => length * devicePixelRatio) : [] };
  return { label, stroke, points: { show: false }, value: (_, at) => (at === null ? '–' : count(at)), ...shape };
}

function shade(chart: uPlot, times: number[], bucketMs: number, colour: string) {
  const { ctx, bbox } = chart;
  const x = (ms: number) => Math.round(chart.valToPos(ms, 'x', true));
  ctx.save();
  ctx.fillStyle = colour;
  for (const ms of times) {
    const [left, right] = [x(ms - bucketMs / 2), x(ms + bucketMs / 2)];
    ctx.fillRect(left, bbox.top, right - left, bbox.height);
  }
  ctx.restore();
}

/** Follows the width of its place, until what it gives is called. */
export function plot(place: HTMLElement, { times, bucketMs, series, shaded }: Plotted, isUtc: boolean) {
  const line = { stroke: resolve(place, '--line'), width: 1 };
  const axis = {
    stroke: resolve(place, '--quiet'),
    font: `12px ${getComputedStyle(place).fontFamily}`,
    grid: line,
    ticks: line,
  };
  const chart = new uPlot(
    {
      width: place.clientWidth,
      height: HEIGHT,
      ms: 1,
      ...(isUtc ? { tzDate: (ms: number) => uPlot.tzDate(new Date(ms), 'Etc/UTC') } : {}),
      legend: {
        markers: {
          width: 2,
          dash: (_, at) =>
            (({ dashed: 'dashed', dotted: 'dotted', bars: 'solid' }) as const)[series[at - 1]?.look ?? 'bars'],
        },
      },
      hooks: { drawClear: [(drawn) => shade(drawn, shaded, bucketMs, resolve(place, '--stopped-soft'))] },
      cursor: { y: false, drag: { x: false, y: false } },
      scales: {
        x: { range: (_, first, last) => [first - bucketMs / 2, last + bucketMs / 2] },
        y: { range: (_, __, most) => [0, Math.max(1, Math.ceil(most * 1.05))] },
      },
      axes: [
        { ...axis, size: 30, space: 70, values: (_, at, __, ___, step) => at.map((ms) => tick(ms, step, isUtc)) },
        { ...axis, size: 44, incrs: WHOLE_STEPS, values: (_, at) => at.map((value) => SHORT.format(value)) },
      ],
      series: [
        { label: 'From', value: (_, ms) => (ms === null ? '–' : when(new Date(ms).toISOString())) },
        ...series.map((one) => seriesOf(one, place)),
      ],
    },
    [times, ...series.map(({ values }) => values)],
    place,
  );
  const resized = new ResizeObserver(() =>
    requestAnimationFrame(() => place.isConnected && chart.setSize({ width: place.clientWidth, height: HEIGHT })),
  );
  resized.observe(place);
  return () => {
    resized.disconnect();
    chart.destroy();
  };
}
