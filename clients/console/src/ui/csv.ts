// Lists as CSV (RFC 4180), for spreadsheets.

/**
 * One cell. Spreadsheets run text that begins like a formula, so an apostrophe goes before it; numbers stay numbers.
 */
export function cell(value: unknown) {
  if (value === null || value === undefined) return '';
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  const isNumber = typeof value === 'number' || /^-?\d{1,15}(\.\d+)?$/.test(text);
  const safe = !isNumber && /^\s*[=+\-@|%\t\r\n＝＋－＠]/.test(text) ? `'${text}` : text;
  return /[",;\t\r\n']|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** The names of columns, and what they show. */
export type Columns<T> = [string, (row: T) => unknown][];

export function csv<T>(columns: Columns<T>, rows: T[]) {
  const lines = [
    columns.map(([name]) => cell(name)),
    ...rows.map((row) => columns.map(([, value]) => cell(value(row)))),
  ];
  return lines.map((line) => line.join(',')).join('\r\n') + '\r\n';
}

/** Hands a file to the user. */
export function download(name: string, content: Blob) {
  const address = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
