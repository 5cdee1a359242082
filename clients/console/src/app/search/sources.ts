// Where the global search looks. It asks only for what is on a page that the user may open.
import { get, search, searchAll, unlessForbidden, unlessMissing } from '../../api/client';
import type * as api from '../../api/types';
import { lookUp, t } from '../../i18n/strings';
import { taskFilter } from '../../pages/tasks/filter';
import { findEntries, hasLines, mayBeList, MOST_ENTRIES } from '../../search/entries';
import { isKey } from '../../search/grammar';
import { contains, wordsOf } from '../../search/text';
import { to } from '../address';
import { mayOpen, places } from '../entrance';
import {
  decisions,
  evaluations,
  find,
  incidents,
  instances,
  joined,
  type Kind,
  KINDS,
  notes,
  processes,
  processResult,
  tasks,
} from './kinds';
import { type Answer, matchIn, type Result, type Source } from './results';

const MOST_DEFINITIONS = 5000;
const JOB_TYPE_MINUTES = 24 * 60;
/** Of each source that searches a text. */
const MOST_MATCHES = 4;
/** The server's limit for `$containsWords`. */
const MOST_WORDS = 20;
/** Of the instances in a pasted list. */
const MOST_LISTED = 50;

const RUNNING = { $in: ['ACTIVE', 'SUSPENDED'] };
const ENDED = { $in: ['COMPLETED', 'TERMINATED'] };

interface Matches<T> {
  kind: Kind<T>;
  filter: object;
  /** Is searched if `filter` finds nothing: the same for the text's words, in any order and without accents. */
  loose?: object;
  /** The date by which the newest come first. */
  newest?: string;
  /** The list that has all matches. */
  all?: Result;
  resultOf?: (item: T, signal: AbortSignal) => Promise<Result>;
}

function source<T>(name: Source['name'], text: string, matches: Matches<T>, after?: Source): Source {
  const { kind, filter, loose, newest, all, resultOf = async (one) => kind.resultOf(one, text) } = matches;
  async function read(signal: AbortSignal): Promise<Answer> {
    const sort = newest ? [{ field: newest, order: 'DESC' as const }] : [];
    const ask = (by: object) => find(kind, { filter: by, sort, limit: MOST_MATCHES, signal });
    const exact = await ask(filter);
    const { items, page } = exact.items.length || !loose ? exact : await ask(loose);
    const results = await Promise.all(items.map((one) => resultOf(one, signal)));
    if (page.totalItems <= items.length) return { results };
    // The lists match the text as a whole, so they would be empty for its words.
    return all && exact.items.length ? { results: [...results, all] } : { results, isCut: true };
  }
  return { name, read, after };
}

const list = (title: string, href: string): Result => ({ kind: 'List', title, href });

/** Whether a search for the words of a text can find more than the text itself. */
const mayBeLoose = (text: string) => /\p{L}|\S\s+\S/u.test(text) && wordsOf(text).length <= MOST_WORDS;

/** Shows the variable by which an instance was found, and leads to its scope. */
async function variableResult(instance: api.ProcessInstance, text: string, signal: AbortSignal): Promise<Result> {
  const { processInstanceKey } = instance;
  const first = async (value: object, whole: boolean) =>
    (await search<api.Variable>('variables', { filter: { processInstanceKey, value }, limit: 1, signal, whole }))
      .items[0];
  const read = async (whole: boolean) =>
    (await first({ $containsIgnoreCase: text }, whole)) ??
    (mayBeLoose(text) ? await unlessMissing(first({ $containsWords: text }, whole), undefined) : undefined);
  let variable = await read(false);
  if (variable?.isTruncated && !contains(variable.value, text)) variable = await read(true);
  const own = instances.resultOf(instance, text);
  // The variable may have changed in the meantime.
  if (!variable) return own;
  const element = variable.scopeKey === processInstanceKey ? null : variable.scopeKey;
  const href = to(['instance', processInstanceKey], { element });
  return { kind: 'Variable', title: matchIn(variable, text), detail: joined(own.title, own.detail), href };
}

/** The searches that read many items. What has ended is most of the history, so it comes last. */
function textSources(text: string): Source[] {
  const part = { $containsIgnoreCase: text };
  const words = { $containsWords: text };
  const ifLoose = (filter: object) => (mayBeLoose(text) ? filter : undefined);
  const by = (field: string, rest: object = {}) => ({
    filter: { ...rest, [field]: part },
    loose: ifLoose({ ...rest, [field]: words }),
  });
  const { showAll } = t.globalSearch;
  const ids = (state: object) => ({
    kind: instances,
    ...by('businessId', { state }),
    newest: 'startDate',
    all: list(showAll.businessIds, to('instances', { part: text })),
  });
  const values = (state: object): Matches<api.ProcessInstance> => ({
    kind: instances,
    ...by('variableValue', { state }),
    newest: 'startDate',
    all: list(showAll.variables, to('instances', { value: text })),
    resultOf: (one, signal) => variableResult(one, text, signal),
  });
  const errors = (state: unknown) => ({ kind: incidents, ...by('errorMessage', { state }), newest: 'creationTime' });
  // The views of the inbox that have each task once.
  const taskSources = Object.entries(t.filters.who)
    .filter(([who]) => !['me', '', 'mine'].includes(who))
    .reduce<Source[]>((earlier, [who, view]) => {
      const filter = taskFilter(new URLSearchParams({ who, text }), '');
      const loose = ifLoose({ ...filter, $or: ['name', 'summary', 'businessId'].map((field) => ({ [field]: words })) });
      const all = list(showAll.tasks(view), to('tasks', { who, text }));
      const name = who === 'done' || who === 'canceled' ? 'endedTasks' : 'tasks';
      const matches = { kind: tasks, filter, loose, newest: 'creationDate', all };
      return [...earlier, source(name, text, matches, earlier.at(-1))];
    }, []);
  const byId = source('businessIds', text, ids(RUNNING));
  const byValue = source('variables', text, values(RUNNING));
  const byError = source('errors', text, {
    ...errors('ACTIVE'),
    all: list(showAll.errors, to('instances', { error: text })),
  });
  return [
    byId,
    ...taskSources.filter(({ name }) => name === 'tasks'),
    byError,
    byValue,
    source('notes', text, { kind: notes, ...by('text'), newest: 'creationTime' }, byError),
    source('endedBusinessIds', text, ids(ENDED), byId),
    source('endedVariables', text, values(ENDED), byValue),
    ...taskSources.filter(({ name }) => name !== 'tasks'),
    source('resolvedErrors', text, errors({ $neq: 'ACTIVE' }), byError),
  ];
}

/** Of a list of keys and business IDs. Nothing if the text turns out not to be a list. */
async function readList(text: string, signal: AbortSignal): Promise<Answer> {
  const kind: Kind<api.ProcessInstance | api.Task> = mayOpen(instances.page) ? instances : tasks;
  const { entries, found, ids, failure } = await findEntries<api.ProcessInstance | api.Task>(kind, text, signal);
  if (entries[0] === text) return { results: [], failure };
  const keys = entries.filter((one) => !found.has(one) && isKey(one));
  const others = new Map<string, Result>();
  await Promise.all(
    KINDS.filter((other) => other !== kind && keys.length).map(async (other) => {
      const { items } = await find(other, { filter: { [other.keyField]: { $in: keys } }, limit: MOST_ENTRIES, signal });
      for (const one of items) others.set((one as Record<string, string>)[other.keyField]!, other.resultOf(one, ''));
    }),
  );
  const own = entries.flatMap((one) => found.get(one) ?? []).map((one) => kind.resultOf(one, ''));
  const all = list(t.globalSearch.showAll.listed, to('instances', { id: ids.filter((one) => !others.has(one)) }));
  return {
    results: [
      ...(kind === instances && own.length > 1 ? [all, ...own.slice(0, MOST_LISTED)] : own),
      ...keys.flatMap((key) => others.get(key) ?? []),
    ],
    failure,
    list: { size: entries.length, missing: entries.filter((one) => !found.has(one) && !others.has(one)) },
  };
}

/** The searches for a text, in the order of their results. */
export function sourcesOf(text: string): Source[] {
  const hasItems = mayOpen(instances.page) || mayOpen(tasks.page);
  const listed: Source[] =
    hasItems && mayBeList(text) ? [{ name: 'keys', read: (signal) => readList(text, signal) }] : [];
  if (hasLines(text)) return listed;
  const exact = (kind: Kind<unknown>, field: string, all?: Result) =>
    source('keys', text, { kind, filter: { [field]: text }, all });
  const [, evaluationKey = ''] = /^(\d+)-\d{1,4}$/.exec(text) ?? [];
  return [
    ...(isKey(text) ? KINDS.map((kind) => exact(kind, kind.keyField)) : []),
    ...(isKey(evaluationKey) ? [exact(evaluations, 'decisionEvaluationInstanceKey')] : []),
    // The exact ID comes first, because many others may contain it.
    exact(instances, 'businessId', list(t.globalSearch.showAll.exact, to('instances', { id: text }))),
    ...listed,
    ...textSources(text),
  ];
}

export const pages = (): Result[] =>
  places().map(([path, { title }]) => ({ kind: 'Page', title: lookUp(t.places, title), href: `#/${path}` }));

/** Processes, decisions and job types. They are read once, and matched in the browser regardless of case. */
export function nameSources(): Source[] {
  const latest =
    <T>({ page, entity }: Kind<T>, resultOf: (item: T) => Result) =>
    async (signal: AbortSignal) => {
      const query = { filter: { isLatestVersion: true }, signal };
      const all = mayOpen(page) ? await unlessForbidden(searchAll<T>(entity, query, MOST_DEFINITIONS), []) : [];
      return { results: all.map(resultOf), isCut: all.length === MOST_DEFINITIONS };
    };
  async function jobTypes(signal: AbortSignal): Promise<Answer> {
    if (!mayOpen('workers')) return { results: [] };
    const { items } = await unlessForbidden(get<api.Workers>(`workers?minutes=${JOB_TYPE_MINUTES}`, signal), {
      items: [],
    });
    return {
      results: items.map(({ jobType }) => ({
        kind: 'Job type',
        title: jobType,
        href: to('workers', { type: jobType }),
      })),
    };
  }
  return [
    latest(processes, (one) => processResult(one)),
    latest(decisions, (one) => decisions.resultOf(one, '')),
    jobTypes,
  ].map((read) => ({ name: 'names', read }));
}
