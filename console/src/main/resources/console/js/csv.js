// Lists as CSV (RFC 4180), for spreadsheets.

/**
 * One cell. Spreadsheets run text that begins like a formula, so an apostrophe goes before it; numbers stay numbers.
 * @param {unknown} value
 */
export function cell(value) {
  if (value === null || value === undefined) return '';
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  const isNumber = typeof value === 'number' || /^-?\d{1,15}(\.\d+)?$/.test(text);
  const safe = !isNumber && /^\s*[=+\-@|%\t\r\n＝＋－＠]/.test(text) ? `'${text}` : text;
  return /[",;\t\r\n']|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** @template T @param {[string, (row: T) => unknown][]} columns names and what they show @param {T[]} rows */
export function csv(columns, rows) {
  const lines = [columns.map(([name]) => cell(name)), ...rows.map((row) => columns.map(([, value]) => cell(value(row))))];
  return lines.map((line) => line.join(',')).join('\r\n') + '\r\n';
}

/** Hands a file to the user. The mark at its start tells Excel that it is UTF-8. @param {string} name @param {string} text */
export function download(name, text) {
  const address = URL.createObjectURL(new Blob(['\uFEFF', text], { type: 'text/csv;charset=utf-8' }));
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
