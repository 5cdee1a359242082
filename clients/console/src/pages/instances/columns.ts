// The variables that a list shows as columns, and the list as a file.
import { post, searchAll } from '../../api/client';
import { isLongNumber, parse } from '../../api/json';
import type { ProcessInstance, Throughput, Variable } from '../../api/types';
import type { Range } from '../../search/period';
import { type Columns, valueCell } from '../../ui/csv';
import { warningOf } from '../analysis/CoverageNote';
import { type Filter, isOfRunning } from './filters';

/** Parsed values by the keys of instances, then by the names of columns. */
export type Values = Map<string, Map<string, unknown>>;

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
        const value = valueAt(variable, column);
        if (value !== undefined) values.get(variable.processInstanceKey)?.set(column, value);
      }
  }
  return values;
}

function valueAt({ name, value, isTruncated }: Variable, column: string) {
  const [first, ...path] = column === name ? [name] : column.split('.');
  if (first !== name) return undefined;
  if (isTruncated && !path.length && !isJson(value)) return `${value}…`;
  return path.reduce<unknown>(memberOf, parse(value));
}

/** A value as a list shows it. */
export const textOf = (value: unknown) =>
  typeof value === 'string' || value === undefined ? value : JSON.stringify(value);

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

export type Saved = ProcessInstance & { values?: Map<string, unknown> };

export const savedColumns = (columns: string[]): Columns<Saved> => [
  ['Key', (one) => one.processInstanceKey],
  ['Process', (one) => one.processDefinitionId],
  ['Name', (one) => one.processDefinitionName],
  ['Version', (one) => one.processDefinitionVersion],
  ['State', (one) => one.state],
  ['Incident', (one) => (one.hasIncident ? 'yes' : 'no')],
  ['Business id', (one) => valueCell(one.businessId)],
  ['Started', (one) => one.startDate],
  ['Ended', (one) => one.endDate],
  ['Called by', (one) => one.parentProcessInstanceKey],
  ['Tags', (one) => one.tags?.join(' ')],
  ['Tenant', (one) => one.tenantId],
  ...columns.map((column): Columns<Saved>[number] => [column, (one) => savedValue(one.values?.get(column))]),
  ['Duration (s)', ({ duration }) => (typeof duration === 'number' ? duration / 1000 : null)],
];

const savedValue = (value: unknown) => (value === null ? 'null' : valueCell(value));

/** Why ended instances of a list may be missing. Statistics report that for the list's period. */
export async function lossWarning(filter: Filter) {
  if (isOfRunning(filter)) return '';
  const { $gte, $lt, $lte } = (filter.endDate ?? filter.startDate ?? {}) as Range;
  const to = $lt ?? ($lte ? new Date(Date.parse($lte) + 1).toISOString() : '9999-01-01');
  const { processDefinitionId, tenantId } = filter;
  const period = { processDefinitionId, tenantId, from: $gte ?? '1970-01-01', to };
  return warningOf(await post<Throughput>('process-definitions/statistics/throughput', { filter: period }));
}
