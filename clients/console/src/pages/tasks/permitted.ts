// What the user may do with a task. The server says so with each.
import type { Task, TaskAction } from '../../api/types';
import { goesByRoles, lacks } from '../../app/user';
import { t } from '../../i18n/strings';

const refusals = (): Record<TaskAction, string> => ({
  CLAIM: t.task.mayNotClaim,
  COMPLETE: t.task.mayNotComplete,
  CLAIM_AND_COMPLETE: t.task.mayNotComplete,
  UPDATE: t.task.mayNotUpdate,
});

/** As `lacks`. A server of an earlier version knows only the role. */
export function lacksOn({ permittedActions }: Task, action: TaskAction) {
  if (!permittedActions || goesByRoles()) return lacks('work');
  return permittedActions.includes(action) ? undefined : refusals()[action];
}

export const mayAssign = (task: Task) => !lacksOn(task, 'CLAIM') || !lacksOn(task, 'UPDATE');
