// The period of the address, in the intervals of a chart.
import { CALENDAR, type DateField, isDuration, rangeOf, typedBounds } from '../../search/period';
import { understood } from '../../search/query';
import { engineNow } from '../../ui/format';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const WIDTHS = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 3 * HOUR, DAY];
const MOST_BUCKETS = 100;

export const STANDARD_PERIOD = '7d';
export const DATES: DateField[] = [
  {
    field: 'time',
    label: 'Time',
    periods: ['1h', 'today', 'yesterday', '24h', '7d', '30d', '90d', '365d', ...CALENDAR],
  },
];

export interface Period {
  from: string;
  /** Not included. */
  to: string;
  bucketMs: number;
}

const widthFor = (ms: number) =>
  WIDTHS.find((width) => ms / width <= MOST_BUCKETS) ?? Math.ceil(ms / MOST_BUCKETS / (7 * DAY)) * 7 * DAY;

function read(query: URLSearchParams, isUtc: boolean, nowMs: number): Period {
  const bounds = typedBounds(query, false, STANDARD_PERIOD);
  const { $gte, $lt, $lte } = rangeOf(bounds, { nowMs, isUtc });
  const end = $lt ?? $lte;
  let [fromMs, toMs] = [Date.parse($gte ?? ''), end ? Date.parse(end) : nowMs];
  if (!(fromMs >= 0 && fromMs < toMs))
    throw new Error('Enter a start of the period that is in 1970 or later, and before its end.');
  const bucketMs = widthFor(toMs - fromMs);
  if (!end) {
    const offset = isUtc ? 0 : -new Date(nowMs).getTimezoneOffset() * MINUTE;
    if (isDuration(bounds[0])) fromMs = Math.floor((fromMs + offset) / bucketMs) * bucketMs - offset;
    toMs = fromMs + (Math.floor((nowMs - fromMs) / bucketMs) + 1) * bucketMs;
  }
  return { from: new Date(fromMs).toISOString(), to: new Date(toMs).toISOString(), bucketMs };
}

/** A period up to now has whole buckets, which begin at round times of the zone. A text says why there is none. */
export function periodOf(query: URLSearchParams, isUtc: boolean, nowMs = engineNow()): Period | string {
  const { value, fault } = understood(() => read(query, isUtc, nowMs));
  return value ?? fault!;
}
