// Changing who has a task, for one task or for many.
import { call, explain, post, Problem, search } from '../../api/client';
import type { Task } from '../../api/types';
import { t } from '../../i18n/strings';
import { displayName } from '../../ui/UserName';
import { me } from './identity';
import { lacksOn } from './permitted';
import { isOpen, waitsFor, withNames } from './task';

const REQUESTS_AT_ONCE = 4;

const path = (task: Task) => `user-tasks/${task.userTaskKey}`;

/** Rejected if the task has been assigned meanwhile, unless `allowOverride` is set. */
export const claim = (task: Task, allowOverride = false) =>
  post(`${path(task)}/assignment`, { assignee: me(), allowOverride, action: 'claim' });

export const assign = (task: Task, assignee: string) => post(`${path(task)}/assignment`, { assignee });

export const unassign = (task: Task) => call('DELETE', `${path(task)}/assignee`);

export interface Change {
  action: 'CLAIM' | 'UPDATE';
  /** Who has the task afterward. */
  assignee: string | null;
  send(task: Task): Promise<unknown>;
}

export interface Failure {
  task: Task;
  reason: string;
}

/** Null if the user can no longer read it, and undefined if the server does not answer. */
async function readAgain({ userTaskKey }: Task) {
  const found = await search<Task>('tasks', { filter: { userTaskKey }, limit: 1 }).catch(() => undefined);
  return found && (withNames(found.items)[0] ?? null);
}

/** Awaits a request about a task. If a colleague was faster, it fails with a message in the user's language. */
export async function unlessOvertaken(task: Task, request: Promise<unknown>) {
  try {
    await request;
  } catch (error) {
    const now = error instanceof Problem && [403, 404, 409].includes(error.status) ? await readAgain(task) : undefined;
    if (now === undefined) throw error;
    if (now === null) throw new Error(t.task.goneMeanwhile, { cause: error });
    if (!isOpen(now)) throw new Error(t.selection.ended, { cause: error });
    const isTaken = now.assignee && now.assignee !== task.assignee && now.assignee !== me();
    throw isTaken ? new Error(t.task.takenMeanwhile(displayName(now.assignee!)), { cause: error }) : error;
  }
}

/** Why the server refused, from the task as it is now. Undefined if it already has the wanted assignee. */
async function reasonFor(error: unknown, before: Task, change: Change) {
  if (!(error instanceof Problem) || error.offline) return explain(error);
  const task = await readAgain(before);
  if (!task) return explain(error);
  if (!isOpen(task)) return t.selection.ended;
  if (task.assignee === change.assignee) return undefined;
  if (change.action === 'CLAIM' && task.assignee) return t.task.assignedTo(displayName(task.assignee));
  return lacksOn(task, change.action) ?? waitsFor(task) ?? explain(error);
}

/** Tries every task, whatever happens to the others. The failures are in the order of the tasks. */
export async function changeAll(tasks: Task[], change: Change, onProgress: (done: number) => void) {
  const reasons = new Map<Task, string | undefined>();
  const waiting = tasks.values();
  async function work() {
    for (const task of waiting) {
      const reason = await change.send(task).then(
        () => undefined,
        (error: unknown) => reasonFor(error, task, change),
      );
      onProgress(reasons.set(task, reason).size);
    }
  }
  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, work));
  return tasks.map((task) => ({ task, reason: reasons.get(task) })).filter((one): one is Failure => !!one.reason);
}
