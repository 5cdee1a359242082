// The saved views of a page, and the user's changes to them.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { SavedView, SavedViewRequest } from '../api/types';
import { useLive } from '../app/live';
import { t } from '../i18n/strings';
import { isNameTaken, isOutdated, listViews, postView, putView, removeView } from './api';
import { takeOver } from './takeover';

const POLL_MS = 60_000;

const reloads = new Set<() => Promise<void>>();

/** The user's own views and then the shared ones, each by name. The caller shows a failure. */
export function useViews(path: string) {
  const live = useLive(
    async (signal) => {
      await takeOver(path);
      const views = await listViews(path, signal);
      return views.sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || a.name.localeCompare(b.name));
    },
    [path],
    { concerns: () => false, everyMs: POLL_MS, poll: true, quiet: true },
  );
  const latest = useRef(live);
  latest.current = live;
  useLayoutEffect(() => {
    const reload = () => latest.current.refresh();
    reloads.add(reload);
    return () => void reloads.delete(reload);
  }, []);
  return live;
}

/** Returns once the lists show the change, so that the user's next change names the new version. */
async function change<T>(request: Promise<T>, isOfExisting: boolean) {
  try {
    return await request;
  } catch (cause) {
    if (isNameTaken(cause)) throw new Error(t.views.nameTaken, { cause });
    throw isOfExisting && isOutdated(cause) ? new Error(t.views.outdated, { cause }) : cause;
  } finally {
    await Promise.all([...reloads].map((reload) => reload()));
  }
}

export const createView = (view: SavedViewRequest) => change(postView(view), false);
export const updateView = (view: SavedView, changes: Partial<SavedViewRequest>) => change(putView(view, changes), true);
export const deleteView = (view: SavedView) => change(removeView(view), true);
