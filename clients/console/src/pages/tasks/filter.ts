// The inbox's address as a search of tasks.
import { doesTasks, may, user } from '../../app/user';
import { t } from '../../i18n/strings';
import { businessFilter, variableFilter } from '../../search/grammar';
import { OPEN_STATES } from './task';
import { fromField } from './times';

/** Who does tasks by their permissions begins with those that are theirs or wait for them. */
const beginsWithOwn = () => !may('work') && doesTasks();

export const whoChoices = () =>
  Object.entries(t.filters.who).filter(([who]) => who !== 'me' || beginsWithOwn() || user().groups.length);

/** For a link: an empty value would be left out of it. */
export const whoInLink = (who: string) => (who === '' && beginsWithOwn() ? 'unassigned' : who);

/** The server gives so many variables of each task. */
export const MOST_COLUMNS = 10;

const oneOf = <T extends object>(all: T, text: string | null, otherwise: keyof T) =>
  text !== null && Object.hasOwn(all, text) ? (text as keyof T) : otherwise;

export const whoOf = (query: URLSearchParams) =>
  oneOf(t.filters.who, query.get('who') ?? (beginsWithOwn() ? 'me' : ''), '');

export const dateOf = (query: URLSearchParams) => oneOf(t.filters.dates, query.get('date'), 'dueDate');

export const hasEnded = (query: URLSearchParams) => whoOf(query) === 'done' || whoOf(query) === 'canceled';

export const standardSort = (query: URLSearchParams) => (hasEnded(query) ? '-completionDate' : '-creationDate');

export const namesIn = (text: string | null) =>
  [...new Set((text ?? '').split(',').map((name) => name.trim()))].filter(Boolean);

/** The variables that are shown as columns. */
export const columnsOf = (query: URLSearchParams) => namesIn(query.get('columns')).slice(0, MOST_COLUMNS);

function startOf(day: string, days: number) {
  const time = fromField(`${day}T00:00`, days);
  if (!time) throw new Error(t.filters.invalidDate(day));
  return time;
}

/** Throws if the address has what is not understood. */
export function taskFilter(query: URLSearchParams, name: string) {
  const who = whoOf(query);
  const text = (part: string) => query.get(part) ?? '';
  const filter: Record<string, unknown> = {
    state: who === 'done' ? 'COMPLETED' : who === 'canceled' ? 'CANCELED' : { $in: OPEN_STATES },
  };
  if (who === '') filter.assignee = { $exists: false };
  else if (who === 'mine') filter.assignee = name;
  else if (text('assignee')) filter.assignee = text('assignee');
  if (who === 'me') filter.isForMe = true;
  if (text('group')) filter.candidateGroup = text('group');
  if (text('candidate')) filter.candidateUser = text('candidate');
  if (text('process')) filter.processDefinitionId = text('process');
  if (text('instance')) filter.processInstanceKey = text('instance');
  if (text('business')) filter.businessId = businessFilter(text('business'));
  if (query.has('var')) filter.variables = query.getAll('var').map(variableFilter);
  if (text('from') || text('to')) {
    filter[dateOf(query)] = {
      ...(text('from') ? { $gte: startOf(text('from'), 0) } : {}),
      ...(text('to') ? { $lt: startOf(text('to'), 1) } : {}),
    };
  }
  return filter;
}
