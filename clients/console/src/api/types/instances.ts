// What `/v2` answers of instances and what belongs to them, as far as the console reads it.

export interface ProcessInstance {
  processInstanceKey: string;
  processDefinitionKey: string;
  processDefinitionId: string;
  processDefinitionName: string | null;
  processDefinitionVersion: number;
  processDefinitionVersionTag: string | null;
  startDate: string;
  endDate: string | null;
  state: string;
  hasIncident: boolean;
  tenantId: string;
  parentProcessInstanceKey: string | null;
  parentElementInstanceKey: string | null;
  rootProcessInstanceKey: string | null;
  tags: string[];
  importSource: string | null;
  importId: string | null;
  businessId: string | null;
  traceId: string | null;
}

export interface ElementInstance {
  elementInstanceKey: string;
  processInstanceKey: string;
  processDefinitionKey: string;
  processDefinitionId: string;
  elementId: string;
  elementName: string | null;
  type: string;
  state: string;
  startDate: string;
  endDate: string | null;
  hasIncident: boolean;
  incidentKey: string | null;
  elementInstanceScopeKey: string | null;
}

export interface Variable {
  variableKey: string;
  name: string;
  value: string;
  isTruncated: boolean;
  scopeKey: string;
  processInstanceKey: string;
}

export interface FormerValue {
  variableKey: string;
  value: string;
  isTruncated: boolean;
  replacedDate: string;
  elementId: string | null;
}

export interface Incident {
  incidentKey: string;
  processInstanceKey: string;
  processDefinitionId: string;
  processDefinitionKey: string;
  elementId: string;
  elementInstanceKey: string;
  errorType: string;
  errorMessage: string;
  creationTime: string;
  state: string;
  jobKey: string | null;
}

export interface Job {
  jobKey: string;
  type: string;
  worker: string;
  state: string;
  kind: string;
  listenerEventType: string;
  retries: number;
  priority: number;
  /** Only workers with leases get it. */
  isLeased: boolean;
  deadline: string | null;
  endTime: string | null;
  elementId: string | null;
  elementInstanceKey: string;
  processInstanceKey: string;
  errorMessage: string | null;
  errorCode: string | null;
  hasFailedWithRetriesLeft: boolean;
  /** When its back-off ends. */
  nextRetryTime: string | null;
  failureCount: number;
  /** The last ones, the oldest first. */
  failures: { time: string; retries: number; message: string }[];
  customHeaders: Record<string, string>;
  creationTime: string | null;
  lastUpdateTime: string | null;
}

export interface MessageSubscription {
  messageSubscriptionKey: string;
  messageName: string;
  correlationKey: string | null;
  elementId: string;
  elementInstanceKey: string | null;
  processInstanceKey: string | null;
  messageSubscriptionState: string;
  businessId: string | null;
  lastUpdatedDate: string;
  tenantId: string;
}
