// The calls for saved views and dashboards, which the cluster stores.
import { call, get, post, Problem } from '../api/client';
import type { SavedView, SavedViewPage, SavedViewRequest } from '../api/types';

/** The path under which dashboards are saved. */
export const DASHBOARD = 'dashboard';
export const MAX_NAME_LENGTH = 100;
export const MAX_CHARTS = 12;

/** The user's own views of a page and those shared with the user, oldest first. */
export async function listViews(path: string, signal?: AbortSignal) {
  const views: SavedView[] = [];
  for (;;) {
    const query = new URLSearchParams({ path, after: views.at(-1)?.savedViewKey ?? '0' });
    const { items, hasMore } = await get<SavedViewPage>(`saved-views?${query}`, signal);
    views.push(...items);
    if (!hasMore) return views;
  }
}

export const postView = (view: SavedViewRequest) => post<SavedView>('saved-views', view);

/** Fails if the view has changed since it was read. */
export function putView(view: SavedView, changes: Partial<SavedViewRequest>) {
  const { version, name, path, query, charts, visibility, tenantId, groupIds } = view;
  const body = { version, name, path, query, charts, visibility, tenantId, groupIds, ...changes };
  return call<SavedView>('PUT', `saved-views/${view.savedViewKey}`, { body });
}

/** Fails if the view has changed since it was read. */
export const removeView = ({ savedViewKey, version }: SavedView) =>
  call('DELETE', `saved-views/${savedViewKey}?version=${version}`);

export const isNameTaken = (error: unknown) => error instanceof Problem && error.title === 'ALREADY_EXISTS';

export const isOutdated = (error: unknown) =>
  error instanceof Problem && (error.title === 'INVALID_STATE' || error.status === 404);

/** The query without the open task and the page number, in an order that makes equal views equal texts. */
export function savedQuery(query: URLSearchParams | string) {
  const saved = new URLSearchParams(query);
  saved.delete('task');
  saved.delete('page');
  saved.sort();
  return String(saved);
}
