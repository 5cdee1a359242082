// Reads and writes numbers, days and times as a locale does. Reading never guesses: it gives null instead.
import { LOCALES } from './locale';

/** Pasted text can have marks for the writing direction, and several kinds of spaces, apostrophes and minus signs. */
const tidy = (text: string) =>
  text
    .replace(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[\u00a0\u2009\u202f]/g, ' ')
    .replaceAll('’', "'")
    .replaceAll('−', '-')
    .trim();

export const twoDigits = (value: number) => String(value).padStart(2, '0');

/** The digits of a number without an exponent, such as `-1250.5`. */
export const decimalOf = (value: number) =>
  value.toLocaleString('en-US', { useGrouping: false, maximumSignificantDigits: 21 });

const THOUSANDS = /^[1-9]\d{0,2}(_\d{3})+$/;
const LAKHS = /^[1-9]\d?(_\d\d)*_\d{3}$/;

export class Notation {
  readonly #integers: Intl.NumberFormat;
  readonly #group: string;
  readonly #point: string;
  readonly #groupings: RegExp[];
  readonly #dateSeparator: string;
  readonly #dateOrder: ('day' | 'month' | 'year')[];
  /** Whether times are written with AM and PM. */
  readonly has12Hours: boolean;

  constructor(locales: string[]) {
    this.#integers = new Intl.NumberFormat(locales, { numberingSystem: 'latn' });
    const parts = this.#integers.formatToParts(1234567.5);
    const part = (type: string) => parts.find((one) => one.type === type)?.value ?? '';
    this.#group = tidy(part('group')) || ' ';
    this.#point = part('decimal');
    this.#groupings = part('integer') === '12' ? [THOUSANDS, LAKHS] : [THOUSANDS];
    const numeric = { day: '2-digit', month: '2-digit', year: 'numeric', calendar: 'gregory' } as const;
    const date = new Intl.DateTimeFormat(locales, numeric).formatToParts(0);
    this.#dateOrder = date.flatMap(({ type }) => (type === 'day' || type === 'month' || type === 'year' ? type : []));
    this.#dateSeparator = /[./-]/.exec(date.map(({ value }) => value).join(''))?.[0] ?? '/';
    this.has12Hours = !!new Intl.DateTimeFormat(locales, { hour: 'numeric' }).resolvedOptions().hour12;
  }

  /** A decimal such as `-1250.50`, with all digits that were typed. Separators of groups have to be in their places. */
  readNumber(text: string): string | null {
    const [, sign, rest = ''] = /^([-+]?)([^_]*)$/.exec(tidy(text)) ?? [];
    const [whole = '', fraction = '', ...more] = rest.split(this.#point);
    const groups = whole.replaceAll(whole.includes(' ') ? ' ' : this.#group, '_');
    const isWhole = /^\d*$/.test(whole) || this.#groupings.some((one) => one.test(groups));
    if (!isWhole || !/^\d*$/.test(fraction) || more.length || !(whole || fraction)) return null;
    return `${sign === '-' ? '-' : ''}${groups.replaceAll('_', '') || '0'}${fraction && `.${fraction}`}`;
  }

  /** Keeps all digits of a decimal. Any other text stays as it is. */
  writeNumber(value: string | number, isGrouped = true): string {
    const decimal = typeof value === 'number' ? decimalOf(value) : value;
    const [, sign, whole, fraction] = /^(-?)(\d+)(?:\.(\d+))?$/.exec(decimal) ?? [];
    if (!whole) return decimal;
    const groups = isGrouped && !whole.startsWith('0') ? this.#integers.format(BigInt(whole)) : whole;
    return `${sign}${groups}${fraction ? this.#point + fraction : ''}`;
  }

  /** A day such as `2027-03-04`, from that form or the locale's. The year needs four digits. */
  readDay(text: string): string | null {
    const typed = tidy(text);
    const parts = typed.split(this.#dateSeparator).map((one) => one.trim());
    // Some locales end a date with a period.
    if (parts.length === 4 && !parts[3] && this.#dateSeparator === '.') parts.pop();
    const part = (name: 'day' | 'month' | 'year') => parts[this.#dateOrder.indexOf(name)] ?? '';
    const isLocal = parts.length === 3 && parts.every(Boolean);
    const local = isLocal ? [part('year'), part('month').padStart(2, '0'), part('day').padStart(2, '0')].join('-') : '';
    const day = [typed, local].find((one) => /^[1-9]\d{3}-\d\d-\d\d$/.test(one));
    // Date turns 31 February into a day in March.
    return day && new Date(day).toJSON()?.startsWith(day) ? day : null;
  }

  /** @param day such as `2027-03-04`, or `yyyy-mm-dd` for the pattern */
  writeDay(day: string): string {
    const [year, month, ofMonth] = day.split('-');
    return this.#dateOrder.map((name) => ({ year, month, day: ofMonth })[name]).join(this.#dateSeparator);
  }
}

/** That of the browser. */
export const notation = new Notation(LOCALES);

/** Minutes since midnight. On a clock with 12 hours `9:30` is ambiguous, while `09:30` and `21:30` are not. */
export function readTime(text: string, has12Hours: boolean): number | null {
  const [, hours, minutes, half] = /^(\d\d?)(?:[:.h]([0-5]\d))?(?: ?([ap])\.? ?m\.?)?$/i.exec(tidy(text)) ?? [];
  if (!hours) return null;
  const [hour, minute] = [Number(hours), Number(minutes ?? 0)];
  if (half) return hour < 1 || hour > 12 ? null : ((hour % 12) + (half.toLowerCase() === 'p' ? 12 : 0)) * 60 + minute;
  const isAmbiguous = has12Hours && hour <= 12 && !hours.startsWith('0');
  return !minutes || hour > 23 || isAmbiguous ? null : hour * 60 + minute;
}

/** @param minutes since midnight */
export function writeTime(minutes: number, has12Hours: boolean): string {
  const [hour, minute] = [Math.floor(minutes / 60), twoDigits(minutes % 60)];
  return has12Hours ? `${hour % 12 || 12}:${minute} ${hour < 12 ? 'AM' : 'PM'}` : `${twoDigits(hour)}:${minute}`;
}
