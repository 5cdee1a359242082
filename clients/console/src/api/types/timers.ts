export interface Timer {
  timerKey: string;
  type: 'CATCH_EVENT' | 'BOUNDARY_EVENT' | 'EVENT_SUB_PROCESS' | 'START_EVENT';
  dueDate: string;
  /** How often it will still fire; -1 for ever. */
  repetitions: number;
  interval: string | null;
  isSuspended: boolean;
  elementId: string;
  elementName: string | null;
  elementInstanceKey: string | null;
  processInstanceKey: string | null;
  processDefinitionId: string;
  processDefinitionName: string | null;
  processDefinitionVersion: number;
  tenantId: string;
}
