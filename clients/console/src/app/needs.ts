// What each thing that the console offers requires, as the server's `Operation` has it. The server decides in any case.
import type { ResourceType } from '../api/types';

export const ROLES = ['look', 'work', 'operate', 'administer'] as const;
export type Role = (typeof ROLES)[number];

/** The role allows it on everything. Without the role, one of the permissions is required. */
export interface Need {
  role: Role;
  type: ResourceType;
  permissions: string[];
}

const need = (role: Role, type: ResourceType, ...permissions: string[]): Need => ({ role, type, permissions });
const onProcess = (role: Role, ...permissions: string[]) => need(role, 'PROCESS_DEFINITION', ...permissions);

export const READ_PROCESS = onProcess('look', 'READ_PROCESS_DEFINITION');
export const READ_INSTANCE = onProcess('look', 'READ_PROCESS_INSTANCE');
export const READ_USER_TASK = onProcess('look', 'READ_USER_TASK');
export const CREATE_INSTANCE = onProcess('work', 'CREATE_PROCESS_INSTANCE');
export const RESTART_INSTANCE = onProcess('operate', 'CREATE_PROCESS_INSTANCE');
export const UPDATE_INSTANCE = onProcess('work', 'UPDATE_PROCESS_INSTANCE');
export const REPAIR_INSTANCE = onProcess('operate', 'UPDATE_PROCESS_INSTANCE');
export const CANCEL_INSTANCE = onProcess('operate', 'CANCEL_PROCESS_INSTANCE');
export const MODIFY_INSTANCE = onProcess('operate', 'MODIFY_PROCESS_INSTANCE');
export const SUSPEND_INSTANCE = onProcess('operate', 'SUSPEND_PROCESS_INSTANCE');
export const DELETE_INSTANCE = onProcess('operate', 'DELETE_PROCESS_INSTANCE');

export const ERASE = need('operate', 'PERSONAL_DATA', 'DELETE');

export const DEPLOY = need('operate', 'RESOURCE', 'CREATE');
export const READ_RESOURCE = need('look', 'RESOURCE', 'READ');
export const deleteResource = (permission: string) => need('operate', 'RESOURCE', permission);

export const READ_DECISION = need('look', 'DECISION_DEFINITION', 'READ_DECISION_DEFINITION');
export const READ_EVALUATION = need('look', 'DECISION_DEFINITION', 'READ_DECISION_INSTANCE');
export const EVALUATE_DECISION = need('work', 'DECISION_DEFINITION', 'CREATE_DECISION_INSTANCE');

export const REPLAY = need('operate', 'EXPRESSION', 'EVALUATE');
export const EVALUATE_EXPRESSION = need('work', 'EXPRESSION', 'EVALUATE');

export const READ_MESSAGE = need('look', 'MESSAGE', 'READ');
export const PUBLISH_MESSAGE = need('work', 'MESSAGE', 'CREATE');

export const READ_BATCH = need('look', 'BATCH', 'READ');
export const UPDATE_BATCH = need('operate', 'BATCH', 'UPDATE');
export const createBatch = (type: string) => need('operate', 'BATCH', 'CREATE', `CREATE_BATCH_OPERATION_${type}`);

export const READ_AUDIT_LOG = need('look', 'AUDIT_LOG', 'READ');
export const READ_WORKERS = need('look', 'SYSTEM', 'READ_JOB_METRIC');
export const READ_CLUSTER = need('administer', 'SYSTEM', 'READ');
export const UPDATE_CLUSTER = need('administer', 'SYSTEM', 'UPDATE');

/** On users, groups and the like. */
export const manage = (type: ResourceType, permission: 'CREATE' | 'READ' | 'UPDATE' | 'DELETE') =>
  need('administer', type, permission);

/** A permission on the task's process allows it, or one on the task. */
export const READ_TASKS = [READ_USER_TASK, need('work', 'USER_TASK', 'READ')];
export const COMPLETE_TASKS = [
  onProcess('work', 'COMPLETE_USER_TASK', 'UPDATE_USER_TASK'),
  need('work', 'USER_TASK', 'COMPLETE'),
];
export const UPDATE_TASKS = [onProcess('work', 'UPDATE_USER_TASK'), need('work', 'USER_TASK', 'UPDATE')];
