// Which of a user's tasks are new since the previous search.
import type { Found } from '../api/client';
import type { Task } from '../api/types';

/** Both searches have the newest tasks first, and may hold only a part of them. */
export function arrivals(before: Found<Task>, now: Found<Task>) {
  const known = new Set(before.items.map((task) => task.userTaskKey));
  const wasWhole = before.items.length >= before.page.totalItems;
  // An older task may only have moved up, because a newer one has ended.
  const oldest = wasWhole ? '' : (before.items.at(-1)?.creationDate ?? '');
  return now.items.filter((task) => !known.has(task.userTaskKey) && (wasWhole || (task.creationDate ?? '') > oldest));
}
