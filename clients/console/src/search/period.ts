// The period in an address: `period=1h`, or `from` and `to`. `date` names the field if a list has several dates.
// Relative times stay as they were typed, and are resolved each time the list is read.
import { zone } from '../app/preferences';
import { lookUp, t } from '../i18n/strings';
import { parseDuration } from '../ui/duration';
import { engineNow } from '../ui/format';
import { choiceIn, valueIn } from './query';

/** A date by which a list can be filtered. */
export interface DateField {
  /** In the filter of the search. */
  field: string;
  label: string;
  /** Whether it can be in the future, as a due date. Only such dates follow a moved engine clock. */
  isAhead?: boolean;
  /** The periods to offer; by default `PAST` or `AHEAD`. */
  periods?: string[];
}

export const PAST = ['1h', 'today', 'yesterday', '24h', '7d', '30d'];
export const CALENDAR = ['this month', 'last month', 'this quarter', 'last quarter'];
export const AHEAD = ['overdue', 'next 1h', 'today', 'tomorrow', 'next 7d'];

/** A comparison of a search. A last day is included by `$lt` on the next midnight. */
export type Range = { $gte?: string; $lte?: string; $lt?: string };

export interface Clock {
  nowMs: number;
  /** Whether days begin at midnight in UTC, or in the browser's zone. */
  isUtc: boolean;
}

export const clockFor = (isAhead = false): Clock => ({
  nowMs: isAhead ? engineNow() : Date.now(),
  isUtc: zone.get() === 'utc',
});

const DAYS_FROM_TODAY = new Map([
  ['yesterday', -1],
  ['today', 0],
  ['tomorrow', 1],
]);
const MONTHS = /^(last|this) (month|quarter)$/;
const DAY = /^[1-9]\d{3}-\d\d-\d\d$/;
const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[-+]\d\d:?\d\d)?)$/i;
const DURATION = /^\d+[a-z]+$/;

export const isDuration = (text: string) => DURATION.test(text);

/** `Date` takes February 30 for a day in March. */
const exists = (day: string) => new Date(`${day}T00:00Z`).toJSON()?.startsWith(day);

function midnight(date: Date, isUtc: boolean, later: number) {
  return isUtc
    ? Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate() + later)
    : new Date(date.getFullYear(), date.getMonth(), date.getDate() + later).getTime();
}

/** A calendar month or quarter, such as `last month`. */
function monthsOf(word: string, { nowMs, isUtc }: Clock): [number, number] {
  const now = new Date(nowMs);
  const [year, month] = isUtc ? [now.getUTCFullYear(), now.getUTCMonth()] : [now.getFullYear(), now.getMonth()];
  const length = word.endsWith('month') ? 1 : 3;
  const first = month - (month % length) - (word.startsWith('last') ? length : 0);
  const start = (of: number) => (isUtc ? Date.UTC(year, of) : new Date(year, of).getTime());
  return [start(first), start(first + length)];
}

/** In ms; NaN if the text is not a time. A day, month or quarter has an end. */
function spanOf(text: string, { nowMs, isUtc }: Clock): [start: number, end?: number] {
  const word = text.toLowerCase();
  const day = (date: Date, later: number): [number, number] => [
    midnight(date, isUtc, later),
    midnight(date, isUtc, later + 1),
  ];
  if (word === 'now') return [nowMs];
  if (DAYS_FROM_TODAY.has(word)) return day(new Date(nowMs), DAYS_FROM_TODAY.get(word)!);
  if (MONTHS.test(word)) return monthsOf(word, { nowMs, isUtc });
  if (DAY.test(text)) return exists(text) ? day(new Date(`${text}T12:00${isUtc ? 'Z' : ''}`), 0) : [NaN];
  // A time without a zone is local, also if the user sees times in UTC. Existing bookmarks rely on that.
  const [, date, time] = TIME.exec(text) ?? [];
  if (date) return [exists(date) ? Date.parse(`${date}T${time!.toUpperCase()}`) : NaN];
  const isAhead = word.startsWith('in ');
  try {
    return [nowMs + (isAhead ? 1 : -1) * parseDuration('', isAhead ? text.slice(3) : text)];
  } catch {
    return [NaN];
  }
}

/** The start of a time or day, and the end of a day. Throws if the text is neither. */
export function readMoment(text: string, clock: Clock) {
  const [start, end] = spanOf(text.trim(), clock).map((ms) => new Date(ms!).toJSON());
  if (!/^[1-9]\d{3}-/.test(start ?? '') || end?.startsWith('+')) throw new Error(t.period.invalidTime(text));
  return { start: start!, end };
}

/** A `period` as `from` and `to`; null if it is not a period. */
export function boundsOf(period: string, isAhead = false): [from: string, to: string] | null {
  if (period === 'overdue') return ['', 'now'];
  if (DAYS_FROM_TODAY.has(period) || MONTHS.test(period)) return [period, period];
  if (period.startsWith('next ') && isDuration(period.slice(5))) return ['now', `in ${period.slice(5)}`];
  // An open end keeps the newest items in the list if the browser's clock is slow.
  return isDuration(period) ? [period, isAhead ? 'now' : ''] : null;
}

/** `from` and `to` as typed, which may be empty. Throws if `period` is invalid. */
export function typedBounds(query: URLSearchParams, isAhead = false, standard = ''): [from: string, to: string] {
  const [period, from = '', to = ''] = ['period', 'from', 'to'].map((name) => valueIn(query, name));
  if (period && (from || to)) throw new Error(t.period.twoPeriods);
  if (from || to || !(period || standard)) return [from, to];
  const bounds = boundsOf(period || standard, isAhead);
  if (!bounds) throw new Error(t.period.invalid(period!));
  return bounds;
}

/** Throws if a bound is invalid, or the period ends before it starts. */
export function rangeOf([from, to]: [string, string], clock: Clock): Range {
  const $gte = from && readMoment(from, clock).start;
  const last = to ? readMoment(to, clock) : null;
  if ($gte && last && (last.end ? $gte >= last.end : $gte > last.start)) throw new Error(t.period.reversed);
  return { ...($gte && { $gte }), ...(last && (last.end ? { $lt: last.end } : { $lte: last.start })) };
}

/** The date that the address names, by default the first. */
export const dateIn = (query: URLSearchParams, dates: DateField[]) =>
  dates.find(({ field }) => field === query.get('date')) ?? dates[0]!;

/**
 * The period as a part of a search's filter, such as `{startDate: {$gte}}`, or `{}`. Throws if it is invalid.
 *
 * The result changes with the time. Call it in each read, and do not use it as an input of `useLive`.
 */
export function periodFilter(query: URLSearchParams, dates: DateField[]): Record<string, Range> {
  choiceIn(
    query,
    'date',
    dates.map(({ field }) => field),
  );
  const { field, isAhead } = dateIn(query, dates);
  const bounds = typedBounds(query, isAhead);
  return bounds.some(Boolean) ? { [field]: rangeOf(bounds, clockFor(isAhead)) } : {};
}

/** Such as `Last 7 days` or `2026-03-01 to today`. */
export function describePeriod(query: URLSearchParams, standard: string) {
  const [from, to] = [query.get('from'), query.get('to')];
  if (from || to) return t.period.range(from || '…', to || 'now');
  return lookUp(t.period.names, query.get('period') || standard);
}
