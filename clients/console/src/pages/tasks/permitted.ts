// What the user may do with a task. The server says so with each.
import type { Task, TaskAction } from '../../api/types';
import { goesByRoles, lacks } from '../../app/user';

const REFUSALS: Record<TaskAction, string> = {
  CLAIM: 'You do not have permission to claim this task.',
  COMPLETE: 'You do not have permission to complete this task.',
  CLAIM_AND_COMPLETE: 'You do not have permission to complete this task.',
  UPDATE: 'You do not have permission to reassign, unassign or change this task.',
};

/** As `lacks`. A server of an earlier version knows only the role. */
export function lacksOn({ permittedActions }: Task, action: TaskAction) {
  if (!permittedActions || goesByRoles()) return lacks('work');
  return permittedActions.includes(action) ? undefined : REFUSALS[action];
}
