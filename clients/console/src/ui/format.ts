// Times, spans, counts and names as people read them.
import { parse } from '../api/json';
import { zone } from '../app/preferences';
import { store } from '../app/store';
import { languageOf, LOCALES } from '../i18n/locale';
import { language } from '../i18n/strings';

export { count, counted } from '../i18n/numbers';

type Iso = string | null | undefined;

function formatsIn(timeZone: string | undefined) {
  const format = (parts: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(LOCALES, { ...parts, timeZone });
  const minute = { hour: '2-digit', minute: '2-digit' } as const;
  const day = { day: 'numeric', month: 'short' } as const;
  return {
    clock: format({ ...minute, second: '2-digit' }),
    dayAndClock: format({ ...day, ...minute, second: '2-digit' }),
    dayYearClock: format({ ...day, year: 'numeric', ...minute }),
    day: format({ ...day, year: 'numeric' }),
    year: format({ year: 'numeric' }),
    full: format({ dateStyle: 'full', timeStyle: 'long' }),
  };
}

const formats: Record<string, ReturnType<typeof formatsIn>> = {};
const tenths = new Intl.NumberFormat(LOCALES, { minimumFractionDigits: 1 });

const chosenFormats = () => (formats[zone.get()] ??= formatsIn(zone.get() === 'utc' ? 'UTC' : undefined));

/** How far a controlled engine clock is ahead of the browser's, in ms. */
export const clockOffset = store(0);

/** The engine's time in ms. */
export const engineNow = () => Date.now() + clockOffset.get();

/** With weekday, year and time zone. */
export const inFull = (iso: string) =>
  Number.isNaN(Date.parse(iso)) ? iso : chosenFormats().full.format(new Date(iso));

/** The time of today, otherwise with its day; local or in UTC, as the user has chosen. */
export function when(iso: Iso, nowMs = engineNow()) {
  if (!iso) return '';
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return String(iso);
  const isUtc = zone.get() === 'utc';
  const { clock, dayAndClock, dayYearClock, day, year } = chosenFormats();
  const isSame = (part: Intl.DateTimeFormat) => part.format(date) === part.format(nowMs);
  return (isSame(day) ? clock : isSame(year) ? dayAndClock : dayYearClock).format(date) + (isUtc ? ' UTC' : '');
}

/** A span in its two largest units, such as `2 h 5 min`. */
export function span(ms: number) {
  if (!Number.isFinite(ms)) return '';
  if (ms < 0) return '0 ms';
  if (ms < 1000) return `${Math.round(ms)} ms`;
  const seconds = ms / 1000;
  if (seconds < 10) return `${tenths.format(Math.floor(seconds * 10) / 10)} s`;
  if (seconds < 60) return `${Math.floor(seconds)} s`;
  const units = [
    ['d', 86_400],
    ['h', 3600],
    ['min', 60],
    ['s', 1],
  ] as const;
  const at = units.findIndex(([, length]) => seconds >= length);
  const [unit, length] = units[at] ?? ['s', 1];
  const [smaller, part] = units[at + 1] ?? ['s', 1];
  const rest = Math.floor((seconds % length) / part);
  return `${Math.floor(seconds / length)} ${unit}${rest ? ` ${rest} ${smaller}` : ''}`;
}

/** From start to end, or until now. Both are from the history, which ignores a moved clock. */
export function lasted(start: Iso, end: Iso, nowMs = engineNow()) {
  if (!start) return '';
  return span((end ? Date.parse(end) : nowMs - clockOffset.get()) - Date.parse(start));
}

/** How far ahead or back. */
export function fromNow(iso: string, nowMs = engineNow()) {
  const ms = Date.parse(iso) - nowMs;
  return ms >= 0 ? `in ${span(ms)}` : `${span(-ms)} ago`;
}

const RELATIVE_UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;

/** How far ahead or back in one unit, such as `in 3 hours`. It stands in sentences, so it has the page's language. */
export function relative(iso: string, nowMs = engineNow()) {
  const ms = Date.parse(iso) - nowMs;
  const [unit, length] = RELATIVE_UNITS.find(([, length]) => Math.abs(ms) >= length) ?? RELATIVE_UNITS[3];
  const locale = LOCALES.find((one) => languageOf(one) === language) ?? language;
  return new Intl.RelativeTimeFormat(locale).format(Math.round(ms / length), unit);
}

/** `JOB_NO_RETRIES` as `Job no retries`. */
export function words(constant: string) {
  const text = constant.toLowerCase().replaceAll('_', ' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** What an incident's type means. */
export function incidentType(type: string) {
  const known: Record<string, string> = {
    JOB_NO_RETRIES: 'Job failed, no retries left',
    IO_MAPPING_ERROR: 'Variable mapping failed',
    CONDITION_ERROR: 'Condition failed',
    EXTRACT_VALUE_ERROR: 'Expression failed',
    CALLED_ELEMENT_ERROR: 'Called process not found',
    CALLED_DECISION_ERROR: 'Called decision not found',
    DECISION_EVALUATION_ERROR: 'Decision failed',
    UNHANDLED_ERROR_EVENT: 'Unhandled error event',
    MESSAGE_SIZE_EXCEEDED: 'Message size exceeded',
    FORM_NOT_FOUND: 'Form not found',
    RESOURCE_NOT_FOUND: 'Resource not found',
    SECRET_RESOLUTION_ERROR: 'Secret not resolved',
    EXECUTION_LISTENER_NO_RETRIES: 'Execution listener failed',
    TASK_LISTENER_NO_RETRIES: 'Task listener failed',
    AD_HOC_SUB_PROCESS_NO_RETRIES: 'Ad-hoc subprocess job failed',
  };
  return known[type] ?? words(type);
}

/** A JSON value laid out over lines; text that is no JSON stays as it is. */
export function pretty(json: string) {
  try {
    return JSON.stringify(parse(json), null, 2);
  } catch {
    return json;
  }
}
