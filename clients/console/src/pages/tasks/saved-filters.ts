// Named views of the inbox, which the browser keeps for each user.
import { user } from '../../app/user';
import { t } from '../../i18n/strings';

const MOST_FILTERS = 50;

export interface SavedFilter {
  name: string;
  /** As `viewOf` gives it. */
  view: string;
}

// Several servers may stand behind one host, each below its own path.
const storageKey = () => `skep-task-filters ${location.pathname} ${user().name ?? ''}`;

/** The query without the open task and the page, in an order that makes equal views equal texts. */
export function viewOf(query: URLSearchParams) {
  const view = new URLSearchParams(query);
  view.delete('task');
  view.delete('page');
  view.sort();
  return String(view);
}

export function savedFilters(): SavedFilter[] {
  try {
    const stored = JSON.parse(localStorage.getItem(storageKey()) ?? '[]') as SavedFilter[];
    return stored.filter(({ name, view }) => typeof name === 'string' && typeof view === 'string');
  } catch {
    return [];
  }
}

function write(filters: SavedFilter[]) {
  try {
    localStorage.setItem(storageKey(), JSON.stringify(filters));
  } catch (cause) {
    throw new Error(t.savedFilters.noStorage, { cause });
  }
}

const allBut = (name: string) => savedFilters().filter((one) => one.name !== name);

/** Replaces a filter of the same name. Throws if there are too many, or the browser stores nothing. */
export function saveFilter(filter: SavedFilter) {
  const others = allBut(filter.name);
  if (others.length >= MOST_FILTERS) throw new Error(t.savedFilters.tooMany(MOST_FILTERS));
  write([...others, filter].sort((a, b) => a.name.localeCompare(b.name)));
}

export const deleteFilter = (name: string) => write(allBut(name));
