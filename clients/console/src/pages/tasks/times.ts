// Between the values of the browser's date fields and the API's times, local or in UTC as the user has chosen.
import { zone } from '../../app/preferences';
import { t } from '../../i18n/strings';

const isUtc = () => zone.get() === 'utc';

/** `2026-03-01T09:30` as a time of the API, `days` later; empty if it is none. */
export function fromField(value: string, days = 0) {
  const date = new Date(isUtc() ? `${value}Z` : value);
  if (Number.isNaN(date.getTime())) return '';
  if (isUtc()) date.setUTCDate(date.getUTCDate() + days);
  else date.setDate(date.getDate() + days);
  return date.toISOString();
}

/** Without the limits, browsers take a typed year 27 for the year 0027. */
export const TIME_INPUT = { type: 'datetime-local', min: '1000-01-01T00:00', max: '9999-12-31T23:59' } as const;

/** As `fromField`, for a time that is stored. Throws if the change to daylight saving time skips it. */
export function typedTime(value: string) {
  const time = fromField(value);
  if (toField(time) !== value) throw new Error(t.form.skippedTime(value.slice(11)));
  return time;
}

export function toField(iso: string | null) {
  if (!iso) return '';
  const date = new Date(iso);
  return new Date(date.getTime() - (isUtc() ? 0 : date.getTimezoneOffset() * 60_000)).toISOString().slice(0, 16);
}
