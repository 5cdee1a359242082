// Turns cells that were copied from a spreadsheet into the FEEL of a decision table.
import { decimalOf, Notation } from '../../i18n/notation';

export interface Column {
  role: 'input' | 'output' | 'annotation';
  /** What its header shows. */
  name: string;
  /** Its `typeRef`. */
  type?: string;
}

const MOST_ROWS = 1000;
const QUOTED = /"([^"]*(?:""[^"]*)*)"(?=[\t\r\n]|$)/y;
const PLAIN = /[^\t\r\n]*/y;

/**
 * The rows of tab-separated text. Spreadsheets put a cell in quotes only if it has a tab, a line break or a quote, so
 * other quotes, as in `"gold"`, belong to the cell.
 */
export function parseRows(text: string): string[][] {
  const rows: string[][] = [[]];
  for (let at = 0; ; at++) {
    QUOTED.lastIndex = PLAIN.lastIndex = at;
    const quoted = QUOTED.exec(text);
    const isQuoted = !!quoted && /["\t\r\n]/.test(quoted[1]!);
    const cell = (isQuoted ? quoted : PLAIN.exec(text)!)[0];
    rows.at(-1)!.push(isQuoted ? quoted[1]!.replaceAll('""', '"').replace(/\r\n?/g, '\n') : cell);
    at += cell.length;
    if (text[at] === '\t') continue;
    if (text.startsWith('\r\n', at)) at++;
    if (at + 1 >= text.length) return rows;
    rows.push([]);
  }
}

/** What an expression in a text column looks like, with `§` for each of its string literals. */
const TEXT_EXPRESSIONS = [
  /^(null|([<>]=?|!=)?\s*§)(\s*,\s*(null|§))*$/,
  /^[a-z][a-z ]*[a-z]\(.*[§?].*\)$/s,
  /^(not|string|upper case|lower case|substring|string join|trim)\(.+\)$/s,
  /^\?\s*(in\b|[<>=!])/,
  /§\s*\+|\+\s*§/,
  /^if\s.+\sthen\s.*§/s,
  /^[[{(].*§.*[\]})]$/s,
];

const ESCAPES: Record<string, string> = { '\n': '\\n', '\t': '\\t', '"': '\\"', '\\': '\\\\' };

function textOf(cell: string) {
  const outline = cell.replaceAll('§', '_').replace(/"(?:[^"\\\n]|\\.)*"/g, '§');
  const isExpression = !outline.includes('"') && TEXT_EXPRESSIONS.some((one) => one.test(outline));
  return isExpression ? cell : `"${cell.replace(/[\n\t"\\]/g, (one) => ESCAPES[one]!)}"`;
}

const [POINT, COMMA] = [new Notation(['en']), new Notation(['de'])];

/** The user's notation decides what `1,000` and `1.000` mean. What only the other notation can read is read in that. */
function numberOf(text: string, notation: Notation) {
  const digits = text.replace(/\s*%$/, '');
  const number = notation.readNumber(digits) ?? POINT.readNumber(digits) ?? COMMA.readNumber(digits);
  return number && digits !== text ? decimalOf(Number(`${number}e-2`)) : number;
}

function numericOf(cell: string, { role }: Column, notation: Notation) {
  if (role === 'input' && /^-?\d+,\d+$/.test(cell) && !notation.readNumber(cell))
    throw new Error(
      `${cell} can be a number or a list. Write ${cell.replace(',', '.')} or ${cell.replace(',', ', ')}.`,
    );
  if (/^[^"]*\p{Sc}[^"]*$/u.test(cell)) throw new Error(`${cell} is not a number. Remove the currency sign.`);
  const number = (text: string) => numberOf(text, notation) ?? text;
  const [, operator, operand] = /^([<>]=?\s*)(.+)$/.exec(cell) ?? [];
  if (operator) return operator + number(operand!);
  const [, opening, from, to, closing] = /^([[\](])(.+?)\.\.(.+)([[\])])$/.exec(cell) ?? [];
  return opening ? `${opening}${number(from!)}..${number(to!)}${closing}` : number(cell);
}

const booleanOf = (cell: string) => (/^(true|wahr)$/i.test(cell) ? 'true' : /^(false|falsch)$/i.test(cell) && 'false');

/** The FEEL for one cell. Throws if it cannot be a value of the column. */
export function feelOf(copied: string, column: Column, notation: Notation): string {
  // XML cannot hold most control characters.
  const cell = copied.replace(/[^\P{Cc}\t\n]/gu, '').trim();
  if (!cell || column.role === 'annotation' || (cell === '-' && column.role === 'input')) return cell;
  if (cell.startsWith('=')) return cell.slice(1).trim();
  const type = column.type?.toLowerCase() ?? 'any';
  if (type === 'string') return textOf(cell);
  if (type === 'boolean') return booleanOf(cell) || cell;
  if (/^(number|integer|long|double)$/.test(type))
    return numericOf(cell.replace(/^"([-\d.,]+)"$/, '$1'), column, notation);
  if (type === 'date') return notation.readDay(cell) ? `date("${notation.readDay(cell)}")` : cell;
  if (type !== 'any') return cell;
  const isNumeric = /^[-+<>=[\]()\d\s.,%]+$/.test(cell) && /\d/.test(cell) && !/\d-\d/.test(cell);
  return isNumeric ? numericOf(cell, column, notation) : booleanOf(cell) || textOf(cell);
}

/**
 * The cells of the rules for these rows, without empty rows or a row of headers. `columns` begins with the column that
 * takes the first cell. Throws if anything does not fit.
 */
export function rulesOf(copied: string[][], columns: Column[], notation: Notation): string[][] {
  const isHeader = (row: string[]) =>
    row.every((cell, at) => cell.trim().toLowerCase() === (columns[at]?.name.toLowerCase() ?? ''));
  const widthOf = (row: string[]) => row.findLastIndex((cell) => cell.trim()) + 1;
  const last = copied.findLastIndex(widthOf);
  if (last >= MOST_ROWS) throw new Error(`Paste at most ${MOST_ROWS} rows at a time.`);
  // In a single column, an empty cell keeps the cells below it in their rules.
  const isKept = (row: string[], at: number) => at <= last && (row.length === 1 || widthOf(row) > 0);
  return copied.flatMap((row, at) => {
    if (!isKept(row, at) || (at === 0 && last > 0 && isHeader(row))) return [];
    if (widthOf(row) > columns.length)
      throw new Error(
        `Row ${at + 1} has ${widthOf(row)} columns, but only ${columns.length} fit from here on: ` +
          `${columns.map(({ name }) => name).join(', ')}. Add columns, or paste further left.`,
      );
    const cells = row.slice(0, columns.length).map((cell, index) => {
      try {
        return feelOf(cell, columns[index]!, notation);
      } catch (error) {
        throw new Error(`Row ${at + 1}, column ${columns[index]!.name}: ${(error as Error).message}`, { cause: error });
      }
    });
    return [cells];
  });
}
