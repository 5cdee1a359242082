// Between the values of the browser's date fields and the API's times, local or in UTC as the user has chosen.
import { zone } from '../../app/preferences';

const isUtc = () => zone.get() === 'utc';

/** `2026-03-01T09:30` as a time of the API, `days` later; empty if it is none. */
export function fromField(value: string, days = 0) {
  const date = new Date(isUtc() ? `${value}Z` : value);
  if (Number.isNaN(date.getTime())) return '';
  if (isUtc()) date.setUTCDate(date.getUTCDate() + days);
  else date.setDate(date.getDate() + days);
  return date.toISOString();
}

export function toField(iso: string | null) {
  if (!iso) return '';
  const date = new Date(iso);
  return new Date(date.getTime() - (isUtc() ? 0 : date.getTimezoneOffset() * 60_000)).toISOString().slice(0, 16);
}
