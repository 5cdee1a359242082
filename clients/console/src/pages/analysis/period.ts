// The period that an address names: `period=30d`, or the days `from` and `to`, both included.
import { engineNow } from '../../ui/format';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const WIDTHS = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 3 * HOUR, DAY];
const MOST_BUCKETS = 100;

export const STANDARD_PERIOD = '7d';
export const PERIODS = new Map([
  ['1h', { name: 'Last hour', ms: HOUR }],
  ['24h', { name: 'Last 24 hours', ms: DAY }],
  ['7d', { name: 'Last 7 days', ms: 7 * DAY }],
  ['30d', { name: 'Last 30 days', ms: 30 * DAY }],
  ['90d', { name: 'Last 90 days', ms: 90 * DAY }],
  ['365d', { name: 'Last year', ms: 365 * DAY }],
]);

export interface Period {
  from: string;
  /** Not included. */
  to: string;
  bucketMs: number;
}

const widthFor = (ms: number) =>
  WIDTHS.find((width) => ms / width <= MOST_BUCKETS) ?? Math.ceil(ms / MOST_BUCKETS / (7 * DAY)) * 7 * DAY;

const offsetAt = (ms: number, isUtc: boolean) => (isUtc ? 0 : -new Date(ms).getTimezoneOffset() * MINUTE);

/** As a date input has it. */
export const dayOf = (ms: number, isUtc: boolean) => new Date(ms + offsetAt(ms, isUtc)).toISOString().slice(0, 10);

/** The start of a day, or of one after it; NaN if it is no day. */
function midnight(day: string, isUtc: boolean, later: number) {
  if (!/^\d{4}-\d\d-\d\d$/.test(day)) return NaN;
  const date = new Date(`${day}T00:00${isUtc ? 'Z' : ''}`);
  return isUtc ? date.getTime() + later * DAY : date.setDate(date.getDate() + later);
}

const period = (fromMs: number, toMs: number, bucketMs: number): Period => ({
  from: new Date(fromMs).toISOString(),
  to: new Date(toMs).toISOString(),
  bucketMs,
});

/** In whole buckets that begin at round times of the zone. A text says why there is none. */
export function periodOf(query: URLSearchParams, isUtc: boolean, nowMs = engineNow()): Period | string {
  if (query.has('from') || query.has('to')) {
    const [from, to] = [query.get('from') ?? '', query.get('to') ?? ''];
    const [fromMs, toMs] = [midnight(from, isUtc, 0), midnight(to, isUtc, 1)];
    if (fromMs >= 0 && fromMs < toMs) return period(fromMs, toMs, widthFor(toMs - fromMs));
    return `Expected a first day in 1970 or later and a last day on or after it, but got “${from}” and “${to}”.`;
  }
  const name = query.get('period') ?? STANDARD_PERIOD;
  const ms = PERIODS.get(name)?.ms;
  if (!ms) return `Expected a period of ${[...PERIODS.keys()].join(', ')}, but got “${name}”.`;
  const bucketMs = widthFor(ms);
  const offset = offsetAt(nowMs, isUtc);
  const floor = (time: number) => Math.floor((time + offset) / bucketMs) * bucketMs - offset;
  return period(floor(nowMs - ms), floor(nowMs) + bucketMs, bucketMs);
}
