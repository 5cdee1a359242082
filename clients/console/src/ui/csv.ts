// Lists as CSV (RFC 4180), for spreadsheets. The CLI's `Csv` follows the same rules.
import { isLongNumber } from '../api/json';

/** For a German spreadsheet: semicolons, decimal commas, and times in UTC or in the browser's zone. */
export type German = { isUtc: boolean };

/** A text of a user, which is not written as a time even if it looks like one. */
export class UserText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;
const FORMULA = /^\s*[=+\-@|%\t\r\n＝＋－＠]/;
/** Texts that a spreadsheet would convert to a number, date or truth value. */
const CONVERTIBLE = /^((?=.*\d)[-+\d\s.,:/%()$€E]+|true|false|wahr|falsch)$/i;

function germanTime(iso: string, { isUtc }: German) {
  const ms = Date.parse(iso);
  const shifted = new Date(isUtc ? ms : ms - new Date(ms).getTimezoneOffset() * 60_000);
  return shifted.toISOString().replace(/^(\d+)-(\d+)-(\d+)T(.{8}).*/, '$3.$2.$1 $4');
}

/** Undefined for a text, and for an integer with more digits than spreadsheets keep. */
function germanValue(value: unknown, german: German) {
  if (typeof value === 'boolean') return value ? 'WAHR' : 'FALSCH';
  if (typeof value === 'string' && TIMESTAMP.test(value)) return germanTime(value, german);
  const number = isLongNumber(value) ? value.rawJSON : typeof value === 'number' ? String(value) : undefined;
  return number && !/^-?\d{16,}$/.test(number) ? number.replace('.', ',') : undefined;
}

function textOf(value: unknown) {
  if (value instanceof UserText) return value.text;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** A spreadsheet that expects the other separator ignores the quotes, and starts new cells inside a text. */
function withoutInnerFormulas(text: string, german?: German) {
  const starts = german ? /(?<=[,\t\r\n])(?=[ "]*[-=+@])/g : /(?<=[;\t\r\n])(?=[ "]*[-=+@])/g;
  return /[(|]/.test(text) ? text.replace(starts, "'") : text;
}

/** One cell. An apostrophe keeps a spreadsheet from running a text as a formula, or a German one from converting it. */
export function cell(value: unknown, german?: German) {
  if (value === null || value === undefined) return '';
  const written = german && germanValue(value, german);
  if (written) return written;
  const text = withoutInnerFormulas(textOf(value), german);
  const isNumber = typeof value === 'number' || /^-?\d{1,15}(\.\d+)?$/.test(text);
  const isAtRisk = german ? FORMULA.test(text) || CONVERTIBLE.test(text) : !isNumber && FORMULA.test(text);
  const safe = isAtRisk ? `'${text}` : text;
  return /[",;\t\r\n']|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** The names of columns, and what they show. */
export type Columns<T> = [string, (row: T) => unknown][];

export function csv<T>(columns: Columns<T>, rows: T[], german?: German) {
  const lines = [
    columns.map(([name]) => cell(name, german)),
    ...rows.map((row) => columns.map(([, value]) => cell(value(row), german))),
  ];
  return lines.map((line) => line.join(german ? ';' : ',')).join('\r\n') + '\r\n';
}

/** The cell for the parsed value of a variable. */
export const valueCell = (value: unknown) => (typeof value === 'string' ? new UserText(value) : value);

/** Hands a file to the user. */
export function download(name: string, content: Blob) {
  const address = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
