// The inbox's address as a search of tasks.
import { doesTasks, may, user } from '../../app/user';
import { t } from '../../i18n/strings';
import { businessFilter, variableFilter } from '../../search/grammar';
import { type DateField, periodFilter } from '../../search/period';
import { choiceIn, keyIn, valueIn } from '../../search/query';
import { OPEN_STATES } from './task';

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

/** Whether a view decides the assignee, so that there can be no filter by it. */
export const setsAssignee = (who: string) => who === '' || who === 'mine';

export const taskDates = (): DateField[] => [
  { field: 'dueDate', label: t.filters.dates.dueDate, isAhead: true },
  { field: 'followUpDate', label: t.filters.dates.followUpDate, isAhead: true, periods: ['today', 'next 7d'] },
  { field: 'creationDate', label: t.filters.dates.creationDate, periods: ['1h', 'today', '7d'] },
  { field: 'completionDate', label: t.filters.dates.completionDate, periods: ['today', 'yesterday', '7d'] },
];

/** The alternatives that find a text in what a row shows, ignoring case. */
export const showingText = (text: string) =>
  ['name', 'summary', 'businessId'].map((field) => ({ [field]: { $containsIgnoreCase: text } }));

export const hasEnded = (query: URLSearchParams) => whoOf(query) === 'done' || whoOf(query) === 'canceled';

export const standardSort = (query: URLSearchParams) => (hasEnded(query) ? '-completionDate' : '-creationDate');

const SEARCHES = ['text', 'business', 'instance', 'var', 'assignee', 'candidate', 'period', 'from', 'to'];

/** The lists to work from leave postponed tasks out, unless the user is searching. */
const hidesPostponed = (query: URLSearchParams) =>
  ['me', '', 'mine'].includes(whoOf(query)) && !SEARCHES.some((name) => query.get(name));

export const namesIn = (text: string | null) =>
  [...new Set((text ?? '').split(',').map((name) => name.trim()))].filter(Boolean);

/** The variables that are shown as columns. */
export const columnsOf = (query: URLSearchParams) => namesIn(query.get('columns')).slice(0, MOST_COLUMNS);

/** The filter at this moment. Throws if the address has a value that is not understood. */
export function taskFilter(query: URLSearchParams, name: string) {
  const who = whoOf(query);
  const text = (part: string) => valueIn(query, part) ?? '';
  choiceIn(query, 'who', ['unassigned', ...Object.keys(t.filters.who)]);
  if (text('assignee') && setsAssignee(who)) throw new Error(t.filters.assigneeInView(t.filters.who.all));
  const filter: Record<string, unknown> = {
    state: who === 'done' ? 'COMPLETED' : who === 'canceled' ? 'CANCELED' : { $in: OPEN_STATES },
    ...periodFilter(query, taskDates()),
  };
  if (who === '') filter.assignee = { $exists: false };
  else if (who === 'mine') filter.assignee = name;
  else if (text('assignee')) filter.assignee = text('assignee');
  if (who === 'me') filter.isForMe = true;
  if (who === 'postponed' || hidesPostponed(query)) filter.hasPostponement = who === 'postponed';
  if (text('group')) filter.candidateGroup = text('group');
  if (text('candidate')) filter.candidateUser = text('candidate');
  if (text('process')) filter.processDefinitionId = text('process');
  if (text('tenant')) filter.tenantId = text('tenant');
  if (text('instance')) filter.processInstanceKey = keyIn(query, 'instance');
  if (text('text')) filter.$or = showingText(text('text'));
  if (who === 'postponed' && !text('assignee')) {
    // The server also finds the tasks that colleagues have and have postponed.
    const owners = [{ assignee: { $exists: false } }, ...(name ? [{ assignee: name }] : [])];
    const texts: object[] = text('text') ? showingText(text('text')) : [{}];
    filter.$or = owners.flatMap((owner) => texts.map((one) => ({ ...owner, ...one })));
  }
  if (text('business')) filter.businessId = businessFilter(text('business'));
  if (query.has('var')) filter.variables = query.getAll('var').map(variableFilter);
  return filter;
}
