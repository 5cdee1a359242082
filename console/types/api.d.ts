// What `/v2` answers, as far as the console reads it.

interface PageInfo { totalItems: number; hasMoreTotalItems?: boolean; startCursor: string | null; endCursor: string | null }

interface ProcessInstance {
  processInstanceKey: string; processDefinitionKey: string; processDefinitionId: string; processDefinitionName: string | null; processDefinitionVersion: number;
  processDefinitionVersionTag: string | null; startDate: string; endDate: string | null; state: string; hasIncident: boolean; tenantId: string;
  parentProcessInstanceKey: string | null; parentElementInstanceKey: string | null; rootProcessInstanceKey: string | null; tags: string[]; businessId: string | null;
}

interface ElementInstance {
  elementInstanceKey: string; processInstanceKey: string; processDefinitionKey: string; processDefinitionId: string; elementId: string; elementName: string | null;
  type: string; state: string; startDate: string; endDate: string | null; hasIncident: boolean; incidentKey: string | null;
}

interface Variable { variableKey: string; name: string; value: string; isTruncated: boolean; scopeKey: string; processInstanceKey: string }

interface Incident {
  incidentKey: string; processInstanceKey: string; processDefinitionId: string; processDefinitionKey: string; elementId: string; elementInstanceKey: string;
  errorType: string; errorMessage: string; creationTime: string; state: string; jobKey: string | null;
}

interface Job {
  jobKey: string; type: string; worker: string; state: string; kind: string; listenerEventType: string; retries: number; deadline: string | null; endTime: string | null;
  elementId: string | null; elementInstanceKey: string; processInstanceKey: string; errorMessage: string | null; errorCode: string | null; hasFailedWithRetriesLeft: boolean;
  customHeaders: Record<string, string>; creationTime: string | null; lastUpdateTime: string | null;
}

interface UserTask {
  userTaskKey: string; name: string | null; state: string; assignee: string | null; elementId: string; elementInstanceKey: string; processInstanceKey: string;
  processDefinitionKey: string; processDefinitionId: string; processDefinitionVersion: number; processName: string | null; candidateGroups: string[]; candidateUsers: string[];
  creationDate: string; completionDate: string | null; dueDate: string | null; followUpDate: string | null; priority: number; formKey: string | null; externalFormReference: string | null;
  customHeaders: Record<string, string> | null; tenantId: string;
}

interface MessageSubscription {
  messageSubscriptionKey: string; messageName: string; correlationKey: string | null; elementId: string; elementInstanceKey: string | null; processInstanceKey: string | null;
  messageSubscriptionState: string; lastUpdatedDate: string; tenantId: string;
}

interface ProcessDefinition {
  processDefinitionKey: string; processDefinitionId: string; name: string | null; version: number; versionTag: string | null; resourceName: string; tenantId: string; hasStartForm: boolean; state?: string;
}

interface ElementStatistics { elementId: string; active: number; canceled: number; incidents: number; completed: number }

interface ProcessStatistics {
  processDefinitionId: string; tenantId: string; latestProcessDefinitionName: string | null; hasMultipleVersions: boolean;
  activeInstancesWithoutIncidentCount: number; activeInstancesWithIncidentCount: number;
}

interface ErrorStatistics { errorHashCode: number; errorMessage: string; activeInstancesWithErrorCount: number }

interface Batch {
  batchOperationKey: string; batchOperationType: string; state: string; startDate: string | null; endDate: string | null;
  actorId?: string | null;
  operationsTotalCount: number; operationsFailedCount: number; operationsCompletedCount: number; errors?: { type: string; message: string }[];
}

interface BatchItem { batchOperationKey: string; itemKey: string; processInstanceKey: string; operationType: string; state: string; processedDate: string; errorMessage: string | null }

interface DecisionDefinition { decisionDefinitionKey: string; decisionDefinitionId: string; decisionRequirementsKey: string; decisionRequirementsName: string; name: string; version: number }

interface DecisionInstance {
  decisionEvaluationInstanceKey: string; decisionEvaluationKey: string; decisionDefinitionId: string; decisionDefinitionKey: string; decisionDefinitionName: string;
  decisionDefinitionVersion: number; decisionDefinitionType: string; evaluationDate: string; evaluationFailure: string | null; state: string; result: string | null;
  processInstanceKey: string | null; elementInstanceKey: string | null;
  evaluatedInputs?: { inputId: string; inputName: string; inputValue: string }[];
  matchedRules?: { ruleId: string; ruleIndex: number; evaluatedOutputs: { outputId: string; outputName: string; outputValue: string }[] }[];
}

interface Form { formKey: string; formId: string; schema: string; version: number }

interface FormerValue { variableKey: string; value: string; isTruncated: boolean; replacedDate: string; elementId: string | null }
