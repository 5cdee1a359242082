// Reads lists of tasks.
import { type Found, post, search, searchAll } from '../../api/client';
import { parse } from '../../api/json';
import type { SortOrder, Task, TaskVariable, TaskVariables } from '../../api/types';
import { notify } from '../../app/notice';
import { t } from '../../i18n/strings';
import type { Columns } from '../../ui/csv';
import { MOST_ROWS } from '../../ui/SaveButton';
import { PAGE } from '../../ui/Table';
import { nameOf, withNames } from './task';

const TASKS_AT_ONCE = 100;

/** A task with the variables that were asked for, as people read them. */
export interface Row extends Task {
  shown: Map<string, string>;
}

export interface Wanted {
  filter: Record<string, unknown>;
  sort: SortOrder[];
  columns: string[];
}

/** The searches whose results follow each other. The server sorts tasks without a date before those that are due. */
function searches({ filter, sort }: Wanted) {
  const { field = '', order } = sort[0] ?? {};
  const oldest: SortOrder = { field: 'creationDate', order: 'ASC' };
  if (field === 'priority') return [{ filter, sort: [...sort, oldest] }];
  if (order !== 'ASC' || !['dueDate', 'followUpDate'].includes(field) || field in filter) return [{ filter, sort }];
  return [
    { filter: { ...filter, [field]: { $exists: true } }, sort },
    { filter: { ...filter, [field]: { $exists: false } }, sort: [oldest] },
  ];
}

export async function readPage(wanted: Wanted, from: number, signal: AbortSignal): Promise<Found<Row>> {
  const tasks: Task[] = [];
  const page = { totalItems: 0, hasMoreTotalItems: false, startCursor: null, endCursor: null };
  for (const one of searches(wanted)) {
    const found = await search<Task>('tasks', {
      ...one,
      from: Math.max(0, from - page.totalItems),
      limit: PAGE,
      signal,
    });
    tasks.push(...withNames(found.items));
    page.totalItems += found.page.totalItems;
    page.hasMoreTotalItems = !!found.page.hasMoreTotalItems;
    if (page.hasMoreTotalItems) break;
  }
  return { items: await withVariables(tasks.slice(0, PAGE), wanted.columns, signal), page };
}

/** The first tasks of the list, up to `most`. */
export async function readFirst(wanted: Wanted, most: number) {
  let tasks: Task[] = [];
  for (const one of searches(wanted)) {
    const before = tasks.length;
    const progress = (read: number) => notify(t.common.loadingRows(before + read));
    tasks = tasks.concat(await searchAll<Task>('tasks', one, most - before, progress));
  }
  return tasks;
}

export const readAll = async (wanted: Wanted) => withVariables(await readFirst(wanted, MOST_ROWS), wanted.columns);

async function withVariables(tasks: Task[], names: string[], signal?: AbortSignal) {
  const rows = new Map(tasks.map((task): [string, Row] => [task.userTaskKey, { ...task, shown: new Map() }]));
  for (let from = 0; names.length && from < tasks.length; from += TASKS_AT_ONCE) {
    const userTaskKeys = tasks.slice(from, from + TASKS_AT_ONCE).map((task) => task.userTaskKey);
    const { items } = await post<TaskVariables>('tasks/variables', { userTaskKeys, names }, signal);
    for (const one of items) rows.get(one.userTaskKey)?.shown.set(one.name, readable(one));
  }
  return [...rows.values()];
}

function readable({ value, isTruncated }: TaskVariable) {
  if (isTruncated) return `${value}…`;
  return value.startsWith('"') ? parse<string>(value) : value;
}

export const csvColumns = (names: string[]): Columns<Row> => [
  [t.field.key, (one) => one.userTaskKey],
  [t.field.task, nameOf],
  [t.field.process, (one) => one.processDefinitionId],
  [t.field.instance, (one) => one.processInstanceKey],
  [t.field.state, (one) => one.state],
  [t.field.assignee, (one) => one.assignee],
  [t.field.groups, (one) => one.candidateGroups.join(' ')],
  [t.field.created, (one) => one.creationDate],
  [t.field.due, (one) => one.dueDate],
  [t.field.completed, (one) => one.completionDate],
  [t.field.priority, (one) => one.priority],
  [t.inbox.csvBusinessId, (one) => one.businessId],
  [t.field.completedBy, (one) => one.completedBy],
  [t.field.summary, (one) => one.summary],
  ...names.map((name): Columns<Row>[number] => [name, (one) => one.shown.get(name)]),
];
