// What people type to find something: a key, a business id, or a comparison of a variable such as `amount>1000`.
import { t } from '../i18n/strings';
import { type Expected, objection } from './unquoted';

/** An entry of a filter's `variables`. A name with dots is a `path`, which also leads into objects. */
export type VariableFilter = ({ name: string } | { path: string }) & { value: Record<string, unknown> };

/** `id` is a number that may be a key as well as a business id. */
export type Term = { kind: 'id' | 'business' | 'variable'; text: string };

/** For the end of a refusal, and for hints. */
export const EXAMPLES = 'city=Bern, zip=80*, amount>=1000, state!=open, customer.name=Ada';

const COMPARISON = /^("(?:[^"\\]|\\.)*"\p{Z}*|[^=!<>~≠≤≥"]*)([=!<>~≠≤≥]+)(.*)$/su;
const QUOTED_TEXT = /^(\*?)("(?:[^"\\]|\\.)*")(\*?)$/s;
const STRING_OR_SPACE = /("(?:[^"\\]|\\.)*")|[ \t\r\n]+/gs;
const TOKEN = /"(?:[^"\\]|\\.)*"|[[{]|[^",[{]+/gs;
const SUSPECT_NAME =
  /[\p{Cc}\p{Cf}'`´‘’‚“”„«»,;&|*()[\]{}]|(^|\p{Z})(and|or|not|where)\p{Z}|\p{Z}(and|or|not|is|in)$|^\$|^-?[\d.]+$/iu;
const PATH = /^[^.\\]+(\.[^.\\]+)+$/;
const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d{1,9})?$/;
/** `1.500` is 1500 in much of Europe. */
const THOUSANDS = /^-?[1-9]\d{0,2}\.\d\d0$/;
const ORDERS: Record<string, string> = { '>': '$gt', '>=': '$gte', '<': '$lt', '<=': '$lte' };

type Refusal = (expected: Expected, advice?: string) => Error;

const trim = (text: string) => text.replace(/^[\t-\r\p{Z}]+|[\t-\r\p{Z}]+$/gu, '');

/** What the text of a search field means; null if it is empty. Throws if it is not understood. */
export function readTerm(typed: string): Term | null {
  const text = typed.trim();
  if (!text) return null;
  if (!/[=<>~≠≤≥]/.test(text)) return { kind: text.length >= 10 && isKey(text) ? 'id' : 'business', text };
  variableFilter(text);
  return { kind: 'variable', text };
}

export const isKey = (text: string) => /^\d{1,19}$/.test(text) && BigInt(text) < 2n ** 63n;

/** The comparison of a business id, in which `*` stands for any text and `?` for any character. */
export const businessFilter = (text: string) => (/[*?]/.test(text) ? { $like: text.replaceAll('\\', '\\\\') } : text);

/**
 * Reads `NAME OPERATOR VALUE`. Throws if it is not understood, or could mean something else.
 *
 * The command line has the same parser in `VariableTerm.java`. The tests of both check every result and error message
 * against `filter-corpus.jsonl`, so a change has to be made in both.
 */
export function variableFilter(term: string): VariableFilter {
  const [, before = '', sign = '', after = ''] = COMPARISON.exec(trim(term)) ?? [];
  const [typed, operator] = [trim(before), sign === '==' ? '=' : sign];
  const refusal: Refusal = (expected, advice = '') =>
    new Error(t.comparison.unreadable(term, t.comparison.expected[expected].replace('{operator}', operator)) + advice);
  if (!typed) throw refusal('a variable as name=value, or with != > >= < <=', t.comparison.quoteInShell);
  if (operator !== '=' && operator !== '!=' && !ORDERS[operator])
    throw refusal('a variable as name=value, or with != > >= < <=');
  const name = typed.startsWith('"') ? unquote(typed, refusal) : typed;
  if (!name || (!typed.startsWith('"') && SUSPECT_NAME.test(name)))
    throw refusal('the name of one variable before the operator', t.comparison.quoteIt);
  return { ...(PATH.test(name) ? { path: name } : { name }), value: comparison(operator, trim(after), refusal) };
}

function comparison(operator: string, value: string, refusal: Refusal): Record<string, unknown> {
  const order = ORDERS[operator];
  /** Takes JSON texts; an order takes the first. */
  const oneOf = (...meanings: string[]) =>
    order ? { [order]: meanings[0] } : { [operator === '=' ? '$in' : '$notIn']: meanings };
  function like(pattern: string) {
    if (operator !== '=') throw refusal('a value without * after {operator}', t.comparison.quoteIt);
    return { $like: pattern };
  }

  if (!value) throw refusal('a value after the operator, or "" for an empty text');
  if (value === '*' && !order) return { $exists: operator === '=' };
  const [isConstant, isContainer] = [/^(true|false|null)$/.test(value), /^[[{]/.test(value)];
  if (order && (isConstant || isContainer)) throw refusal('a number or a text after {operator}');
  if (operator !== '=' && THOUSANDS.test(value))
    throw refusal('a number that cannot be read as thousands, such as 1500 or 1.5');
  // 8001 may mean the number or the text.
  if (isConstant || NUMBER.test(value)) return oneOf(value, JSON.stringify(value));
  if (isContainer) {
    const json = compact(value, refusal);
    // state!=["paid","open"] may mean the list or each of its items, so both are excluded.
    return oneOf(json, ...(operator === '!=' && json.startsWith('[') ? scalarItems(json) : []));
  }
  const [, start = '', quoted, end = ''] = QUOTED_TEXT.exec(value) ?? [];
  if (quoted) {
    const text = unquote(quoted, refusal);
    return quoted === value ? oneOf(JSON.stringify(text)) : like(start + text.replace(/[\\?*]/g, '\\$&') + end);
  }
  const expected = objection(operator, value);
  if (expected) throw refusal(expected, t.comparison.quoteIt);
  return value.includes('*') ? like(value.replace(/[\\?]/g, '\\$&')) : oneOf(JSON.stringify(value));
}

/** Without white space, and with its numbers as they were typed. */
function compact(json: string, refusal: Refusal) {
  try {
    JSON.parse(json);
  } catch {
    throw refusal('a list or an object in valid JSON', t.comparison.quoteIt);
  }
  return json.replace(STRING_OR_SPACE, '$1');
}

/** The items of a compact JSON list as they were typed; none if it holds a list or an object. */
function scalarItems(list: string): string[] {
  const tokens: string[] = list.slice(1, -1).match(TOKEN) ?? [];
  return tokens.includes('[') || tokens.includes('{') ? [] : tokens;
}

function unquote(quoted: string, refusal: Refusal) {
  try {
    return JSON.parse(quoted) as string;
  } catch {
    throw refusal('a quoted text as in JSON, with \\\\ for a backslash');
  }
}
