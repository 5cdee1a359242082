// Moves the task filters and pinned charts that release 0.4 has stored in this browser to the cluster.
import { explain } from '../api/client';
import type { SavedView, SavedViewRequest } from '../api/types';
import { notify } from '../app/notice';
import { user } from '../app/user';
import { t } from '../i18n/strings';
import { DASHBOARD, isNameTaken, listViews, MAX_CHARTS, MAX_NAME_LENGTH, postView, savedQuery } from './api';

/** How often to choose a name again after another tab has taken it. */
const ATTEMPTS = 5;
const SUFFIX_LENGTH = ' (100)'.length;

type Entry = Record<string, unknown>;
type Content = Required<Pick<SavedViewRequest, 'name' | 'path' | 'query' | 'charts'>>;

/** A view to create, and the entries in the browser that it replaces. */
interface Move {
  view: Content;
  entries: Entry[];
}

const hasTexts = (entry: Entry | null, ...names: string[]) => names.every((name) => typeof entry?.[name] === 'string');
const oneLine = (text: unknown) => String(text).replace(/\p{Cc}/gu, ' ');

function filterMoves(entries: Entry[]): Move[] {
  return entries
    .filter((entry) => hasTexts(entry, 'name', 'view'))
    .map((entry) => ({
      view: { name: oneLine(entry.name), path: 'tasks', query: savedQuery(String(entry.view)), charts: [] },
      entries: [entry],
    }));
}

function pinMoves(entries: Entry[]): Move[] {
  const pins = entries.filter((entry) => hasTexts(entry, 'title', 'chart', 'query')).slice(0, MAX_CHARTS);
  const charts = pins.map((pin) => ({ title: oneLine(pin.title), type: String(pin.chart), query: String(pin.query) }));
  return pins.length
    ? [{ view: { name: t.views.myDashboard, path: DASHBOARD, query: '', charts }, entries: pins }]
    : [];
}

/** Where release 0.4 has stored the views of a page for the current user. */
function sourceOf(path: string) {
  const { name } = user();
  if (path === 'tasks') return { key: `skep-task-filters ${location.pathname} ${name ?? ''}`, moves: filterMoves };
  if (path === DASHBOARD)
    return { key: `skep-dashboard ${JSON.stringify([location.pathname, name])}`, moves: pinMoves };
  return null;
}

/** Empty if the browser blocks its storage, or the entry is no list. Such an entry is left as it is. */
function read(key: string): Entry[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key) ?? '[]');
    return Array.isArray(stored) ? stored : [];
  } catch {
    return [];
  }
}

/** Reads again, because a tab that still runs release 0.4 may have added entries. */
function remove(key: string, entries: Entry[]) {
  const moved = new Set(entries.map((entry) => JSON.stringify(entry)));
  const rest = read(key).filter((entry) => !moved.has(JSON.stringify(entry)));
  if (rest.length) localStorage.setItem(key, JSON.stringify(rest));
  else localStorage.removeItem(key);
}

const contentOf = ({ query, charts }: Content | SavedView) =>
  JSON.stringify([query, charts.map((chart) => [chart.title, chart.type, chart.query])]);

/** Returns once the cluster has the view. If another view has its name, it gets a number. */
async function store(view: Content) {
  const numbered = (number: number) =>
    number === 1 ? view.name : `${view.name.slice(0, MAX_NAME_LENGTH - SUFFIX_LENGTH)} (${number})`;
  for (let attempt = 1; ; attempt++) {
    const own = new Map((await listViews(view.path)).filter((one) => one.isOwn).map((one) => [one.name, one]));
    let number = 1;
    for (; own.has(numbered(number)); number++) if (contentOf(own.get(numbered(number))!) === contentOf(view)) return;
    try {
      return void (await postView({ ...view, name: numbered(number) }));
    } catch (error) {
      if (!isNameTaken(error) || attempt === ATTEMPTS) throw error;
    }
  }
}

const reported = new Set<string>();
const running = new Map<string, Promise<void>>();

async function moveAll(key: string, moves: Move[]) {
  const { name } = user();
  let failure: unknown;
  for (const { view, entries } of moves) {
    if (user().name !== name) return;
    try {
      await store(view);
      remove(key, entries);
    } catch (error) {
      failure ??= error;
    }
  }
  if (!failure) notify(t.views.movedFromBrowser);
  else if (!reported.has(key)) notify(t.views.stillInBrowser(explain(failure)), true);
  if (failure) reported.add(key);
}

/** Never fails: what cannot be moved stays in the browser for the next call, and a notice appears once. */
export async function takeOver(path: string) {
  const source = sourceOf(path);
  const moves = source?.moves(read(source.key)) ?? [];
  if (!source || !moves.length) return;
  const { key } = source;
  if (!running.has(key))
    running.set(
      key,
      moveAll(key, moves).finally(() => running.delete(key)),
    );
  await running.get(key);
}
