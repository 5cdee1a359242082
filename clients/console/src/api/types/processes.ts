// What `/v2` answers of process definitions and their statistics, as far as the console reads it.

export interface ProcessDefinition {
  processDefinitionKey: string;
  processDefinitionId: string;
  name: string | null;
  version: number;
  versionTag: string | null;
  resourceName: string;
  tenantId: string;
  hasStartForm: boolean;
  state?: string;
}

export interface ElementStatistics {
  elementId: string;
  active: number;
  canceled: number;
  incidents: number;
  completed: number;
}

export interface ProcessStatistics {
  processDefinitionId: string;
  tenantId: string;
  latestProcessDefinitionName: string | null;
  hasMultipleVersions: boolean;
  activeInstancesWithoutIncidentCount: number;
  activeInstancesWithIncidentCount: number;
}

export interface ErrorStatistics {
  errorHashCode: number;
  errorMessage: string;
  activeInstancesWithErrorCount: number;
}
