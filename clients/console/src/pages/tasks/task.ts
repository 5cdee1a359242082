// What follows from a task's fields.
import type { Task } from '../../api/types';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { relative } from '../../ui/format';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';
import { displayName, rememberNames } from '../../ui/UserName';

const WEEK_MS = 7 * 86_400_000;

export const OPEN_STATES = ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING'];

export const isOpen = (task: Task) => OPEN_STATES.includes(task.state);

export const nameOf = (task: Task) => task.name || task.elementId;

export const processOf = (task: Task) => task.processName || task.processDefinitionId;

/** With its tenant, for a user who sees several. */
export function withTenant(process: string, tenantId: string) {
  const isPlain = tenantId === DEFAULT_TENANT || String(user().tenants) === tenantId;
  return isPlain ? process : `${process} (${tenantId})`;
}

export const placeOf = (task: Task) => withTenant(processOf(task), task.tenantId);

export const isLate = (task: Task, nowMs: number) => isOpen(task) && !!task.dueDate && Date.parse(task.dueDate) < nowMs;

/** How far ahead or back it is due, while that says more than the date. */
export function dueIn(task: Task, nowMs: number) {
  const isNear = isOpen(task) && task.dueDate && Math.abs(Date.parse(task.dueDate) - nowMs) < WEEK_MS;
  return isNear ? relative(task.dueDate!, nowMs) : '';
}

/** Makes the display names of the tasks' users known, and returns the tasks. */
export function withNames(tasks: Task[]) {
  for (const { assignee, completedBy, candidateUsers, userNames = {} } of tasks) {
    const names = new Map(Object.entries(userNames));
    const users = [assignee, completedBy, ...candidateUsers].filter((one) => one !== null);
    rememberNames(users.map((one) => [one, names.get(one)]));
  }
  return tasks;
}

/** Who has done it, who has it, or whom it is for. */
export function whose(task: Task) {
  const holder = task.completedBy ?? task.assignee;
  if (holder !== null) return displayName(holder);
  return [...task.candidateGroups, ...task.candidateUsers.map(displayName)].join(', ') || t.field.unassigned;
}

/** The storage key of a task's draft. It includes the creation date, because a server that was reset reuses keys. */
export const draftSubject = (task: Task) => `task ${task.userTaskKey} ${task.creationDate}`;

/** Why nothing can be done with an open task just now. */
export const waitsFor = (task: Task) =>
  task.isSuspended ? t.task.suspended : task.state === 'CREATED' ? undefined : t.task.waitsForListener;
