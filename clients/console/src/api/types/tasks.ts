// What `/v2` answers of user tasks and forms, as far as the console reads it.

export interface UserTask {
  userTaskKey: string;
  name: string | null;
  state: string;
  assignee: string | null;
  elementId: string;
  elementInstanceKey: string;
  processInstanceKey: string;
  processDefinitionKey: string;
  processDefinitionId: string;
  processDefinitionVersion: number;
  processName: string | null;
  candidateGroups: string[];
  candidateUsers: string[];
  creationDate: string;
  completionDate: string | null;
  dueDate: string | null;
  followUpDate: string | null;
  priority: number;
  formKey: string | null;
  externalFormReference: string | null;
  customHeaders: Record<string, string> | null;
  tenantId: string;
}

export type TaskAction = 'CLAIM' | 'COMPLETE' | 'CLAIM_AND_COMPLETE' | 'UPDATE';

/** Of `tasks`: a user task, or the job of one, whose key is that of the job. */
export interface Task extends Omit<UserTask, 'creationDate'> {
  implementation: 'USER_TASK' | 'JOB';
  /** Null after a gap in the history. */
  creationDate: string | null;
  businessId: string | null;
  completedBy: string | null;
  permittedActions?: TaskAction[];
}

export interface Form {
  formKey: string;
  formId: string;
  schema: string;
  version: number;
}
