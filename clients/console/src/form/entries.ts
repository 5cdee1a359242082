// Between the texts in number and date fields and the values that form-js holds for them.
import { decimalOf, notation, readTime, twoDigits, writeTime } from '../i18n/notation';
import { t } from '../i18n/strings';
import type { Component } from './schema';
import { isLongInteger } from './values';

/** One for each input: that of a number or a date, and that of a time. */
export type Texts = [string, string];

type Reading = { value: string | number | null } | { fault: string };

/**
 * Texts that cannot be read are the field's value, each after this invisible character. So they stay with their row and
 * in a draft, and the validation keeps the form from being submitted.
 */
const UNREAD = '\u2063';

export const isUnread = (value: unknown): value is string => typeof value === 'string' && value.startsWith(UNREAD);

const has12Hours = ({ use24h }: Component) => !use24h && notation.has12Hours;

export const timeText = (field: Component, minutes: number) => writeTime(minutes, has12Hours(field));

export const dayOf = (date: Date) =>
  `${String(date.getFullYear()).padStart(4, '0')}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;

const minutesOf = (date: Date) => date.getHours() * 60 + date.getMinutes();

const isPast = ({ disallowPassedDates }: Component, day: string | null) =>
  !!disallowPassedDates && !!day && day < dayOf(new Date());

function numberFault({ decimalDigits }: Component, text: string) {
  return t.form.invalidNumber(notation.writeNumber(decimalDigits === 0 ? '12500' : '12500.5'), text);
}

const dateFault = (text: string) => t.form.invalidDate(notation.writeDay(t.form.datePattern), text);

function readNumber(field: Component, text: string): Reading {
  const decimal = notation.readNumber(text);
  if (decimal === null) return { fault: numberFault(field, text) };
  if (field.serializeToString) return { value: decimal };
  const shortest = decimal.replace(/^(-?)0+(?=\d)/, '$1').replace(/\.0+$|(\.\d*[1-9])0+$/, '$1');
  if (isLongInteger(shortest)) return { value: shortest };
  const value = Number(shortest);
  return decimalOf(value) === shortest ? { value: value || 0 } : { fault: t.form.tooManyDigits(text) };
}

function offsetOf(date: Date) {
  const minutes = Math.round(date.getTimezoneOffset());
  return (minutes > 0 ? '-' : '+') + writeTime(Math.abs(minutes), false);
}

function readDateTime(field: Component, [dateText, clockText]: Texts): Reading {
  const { subtype = 'date', timeInterval, timeSerializingFormat: format } = field;
  const day = subtype === 'time' ? dayOf(new Date()) : notation.readDay(dateText);
  const minutes = readTime(clockText, has12Hours(field));
  if (dateText && !day) return { fault: dateFault(dateText) };
  if (dateText && isPast(field, day)) return { fault: t.form.pastDate(dateText) };
  if (subtype === 'date') return { value: day };
  if (clockText && minutes === null) return { fault: t.form.invalidTime(timeText(field, 870), clockText) };
  if (!day || minutes === null) return { fault: t.formJs['Date and time must both be entered.'] };
  if (timeInterval && minutes % timeInterval) return { fault: t.form.offInterval(timeInterval, clockText) };
  const local = `${day}T${writeTime(minutes, false)}`;
  const ofField = (text: string) => ({ value: subtype === 'time' ? text.slice(11) : text });
  if (format !== 'utc_offset' && format !== 'utc_normalized') return ofField(local);
  // A time without a day has the offset of this moment.
  const offset = offsetOf(subtype === 'time' ? new Date() : new Date(local));
  if (subtype !== 'time' && minutesOf(new Date(local)) !== minutes) return { fault: t.form.skippedTime(clockText) };
  return ofField(format === 'utc_offset' ? local + offset : `${new Date(local + offset).toJSON().slice(0, 16)}Z`);
}

function read(field: Component, [first, second]: Texts): Reading {
  const texts: Texts = [first.trim(), second.trim()];
  if (!texts.some(Boolean)) return { value: null };
  return field.type === 'number' ? readNumber(field, texts[0]) : readDateTime(field, texts);
}

/** What form-js holds for these texts. */
export function valueOf(field: Component, texts: Texts) {
  const reading = read(field, texts);
  return 'value' in reading ? reading.value : texts.map((text) => UNREAD + text.replaceAll(UNREAD, ' ')).join('');
}

/** A variable that its field cannot hold is shown as it is, to be corrected or emptied. It must not silently become null. */
export function unsuitable(field: Component, value: unknown) {
  const text = typeof value === 'string' ? value.trim() : JSON.stringify(value);
  if (value === null || !text || field.readonly || field.disabled) return null;
  const texts = field.subtype === 'time' ? ['', text] : [text, ''];
  return texts.map((one) => UNREAD + one.replaceAll(UNREAD, ' ')).join('');
}

/** The day, and the minutes since midnight if there is a time, in the browser's zone. */
function localOf({ subtype }: Component, value: string): [string, number?] {
  const full = subtype === 'time' ? `${dayOf(new Date())}T${value}` : value;
  const [, day, hour, minute, zone] = /^(\d{4}-\d\d-\d\d)(?:T(\d\d?):(\d\d)[\d:.]*(.*))?$/.exec(full) ?? [];
  if (day && !zone) return hour ? [day, Number(hour) * 60 + Number(minute)] : [day];
  const date = new Date(full.replace(/\[.+\]$/, ''));
  if (Number.isNaN(date.getTime())) return [''];
  if (subtype !== 'time') return [dayOf(date), minutesOf(date)];
  return ['', (date.getUTCHours() * 60 + date.getUTCMinutes() - new Date().getTimezoneOffset() + 1440) % 1440];
}

/** How a value of form-js is shown. */
export function textsOf(field: Component, value: unknown): Texts {
  if (isUnread(value)) return value.split(UNREAD).slice(1, 3) as Texts;
  if (typeof value !== 'string' && typeof value !== 'number') return ['', ''];
  // Such a long number is rather an ID than an amount.
  if (field.type === 'number') return [notation.writeNumber(value, !isLongInteger(value)), ''];
  const [day, minutes] = localOf(field, String(value));
  const clock = minutes === undefined ? '' : timeText(field, minutes);
  if (field.subtype === 'time') return ['', clock || String(value)];
  return [day ? notation.writeDay(day) : String(value), field.subtype === 'datetime' ? clock : ''];
}

/** Why the value of a number or date field cannot be submitted, apart from the rules that form-js checks. */
export function faultOf(field: Component, value: unknown): string | undefined {
  if (field.type !== 'number' && field.type !== 'datetime') return undefined;
  const texts = textsOf(field, value);
  if (isUnread(value)) {
    const reading = read(field, texts);
    // A draft can be from a time when the browser had another locale.
    return 'fault' in reading ? reading.fault : t.form.enterAgain;
  }
  // The day of a variable or a draft may have passed.
  const isEditable = !field.readonly && !field.disabled;
  return isEditable && isPast(field, notation.readDay(texts[0])) ? t.form.pastDate(texts[0]) : undefined;
}

/** The texts after a step up or down, to the next multiple of the increment. Unreadable texts stay. */
export function stepped(field: Component, texts: Texts, direction: 1 | -1): Texts {
  const now = texts[0].trim() ? notation.readNumber(texts[0]) : '0';
  if (now === null) return texts;
  const increment = decimalOf(Math.abs(Number(field.increment)) || Number(`1e-${field.decimalDigits || 0}`));
  const places = Math.max(...[now, increment].map((one) => one.split('.')[1]?.length ?? 0));
  function scaled(decimal: string) {
    const [whole, fraction = ''] = decimal.split('.');
    return BigInt(whole + fraction.padEnd(places, '0'));
  }
  const [from, step] = [scaled(now), scaled(increment)];
  const beyond = ((from % step) + step) % step;
  const next = direction > 0 ? from - beyond + step : from - (beyond || step);
  const digits = String(next < 0 ? -next : next).padStart(places + 1, '0');
  const point = digits.length - places;
  const decimal = `${next < 0 ? '-' : ''}${digits.slice(0, point)}.${digits.slice(point)}`.replace(/\.?0*$/, '');
  return [notation.writeNumber(decimal), ''];
}
