// Reads notes, and keeps them current.
import { type Found, post, unlessForbidden } from '../api/client';
import type { Note } from '../api/types';
import { useLive } from '../app/live';

/** The server's limit for a note and for the reason of a cancellation. */
export const MOST_CHARACTERS = 2000;
/** More than an instance can have. */
const ALL = 1000;

/**
 * Oldest first. Null until they are loaded, and if the server has no notes or the user may not read them.
 *
 * @param source such as `notes`
 * @param query of the request, with its question mark
 */
export function useNotes(instanceKey: string, source: string, filter: Record<string, string> = {}, query = '') {
  const { data } = useLive(
    (signal) =>
      unlessForbidden(post<Found<Note>>(`${source}/search${query}`, { filter, page: { limit: ALL } }, signal), null),
    [source, JSON.stringify(filter)],
    {
      // The server reports a note of a task as a change of that task.
      concerns: ({ processInstanceKeys, entities }) =>
        processInstanceKeys.includes(instanceKey) && (entities.includes('notes') || entities.includes('user-tasks')),
    },
  );
  return data?.items ?? null;
}
