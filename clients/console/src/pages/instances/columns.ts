// The variables that a list shows as columns, and the list as a file.
import { searchAll } from '../../api/client';
import { isLongNumber, parse } from '../../api/json';
import type { ProcessInstance, Variable } from '../../api/types';
import type { Columns } from '../../ui/csv';

/** By the keys of instances, then by the names of columns. */
export type Values = Map<string, Map<string, string>>;

export const MOST_COLUMNS = 10;
const KEYS_AT_ONCE = 200;

export const columnsOf = (query: URLSearchParams) =>
  [...new Set(query.getAll('column'))].filter(Boolean).slice(0, MOST_COLUMNS);

/** What instances have in their own scope. A column such as `customer.name` leads into an object. */
export async function readValues(keys: string[], columns: string[], whole: boolean, signal?: AbortSignal) {
  const values: Values = new Map(keys.map((key) => [key, new Map()]));
  const names = [...new Set(columns.flatMap((column) => [column, column.split('.')[0]]))];
  for (let from = 0; names.length && from < keys.length; from += KEYS_AT_ONCE) {
    const some = { $in: keys.slice(from, from + KEYS_AT_ONCE) };
    const filter = { processInstanceKey: some, scopeKey: some, name: { $in: names } };
    const query = { filter, signal, whole: whole || columns.some((column) => column.includes('.')) };
    for (const variable of await searchAll<Variable>('variables', query, KEYS_AT_ONCE * names.length))
      for (const column of columns) {
        const text = textAt(variable, column);
        if (text !== undefined) values.get(variable.processInstanceKey)?.set(column, text);
      }
  }
  return values;
}

function textAt({ name, value, isTruncated }: Variable, column: string) {
  const [first, ...path] = column === name ? [name] : column.split('.');
  if (first !== name) return undefined;
  if (isTruncated && !path.length && !isJson(value)) return `${value}…`;
  const member = path.reduce<unknown>(memberOf, parse(value));
  return typeof member === 'string' || member === undefined ? member : JSON.stringify(member);
}

function memberOf(value: unknown, name: string) {
  const isObject = typeof value === 'object' && value && !Array.isArray(value) && !isLongNumber(value);
  return isObject && Object.hasOwn(value, name) ? (value as Record<string, unknown>)[name] : undefined;
}

function isJson(text: string) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

export type Saved = ProcessInstance & { values?: Map<string, string> };

export const savedColumns = (columns: string[]): Columns<Saved> => [
  ['Key', (one) => one.processInstanceKey],
  ['Process', (one) => one.processDefinitionId],
  ['Name', (one) => one.processDefinitionName],
  ['Version', (one) => one.processDefinitionVersion],
  ['State', (one) => one.state],
  ['Incident', (one) => (one.hasIncident ? 'yes' : 'no')],
  ['Business id', (one) => one.businessId],
  ['Started', (one) => one.startDate],
  ['Ended', (one) => one.endDate],
  ['Called by', (one) => one.parentProcessInstanceKey],
  ['Tags', (one) => one.tags?.join(' ')],
  ['Tenant', (one) => one.tenantId],
  ...columns.map((column): Columns<Saved>[number] => [column, (one) => one.values?.get(column)]),
];
