export interface TimeFilter {
  from: string;
  to: string;
  processDefinitionId?: string | undefined;
  processDefinitionKey?: string | undefined;
  tenantId?: string | undefined;
}

export interface Figures {
  completed: number;
  canceled: number;
  active: number;
  incidents: number;
  medianMs: number | null;
  p95Ms: number | null;
  maxMs: number | null;
}

export interface VersionFigures extends Figures {
  processDefinitionKey: string;
  version: number | null;
  tenantId: string | null;
}

export interface ElementFigures extends Figures {
  elementId: string;
}

export interface Coverage {
  isIncomplete: boolean;
  oldestEndDate: string | null;
}

export interface Durations extends Coverage {
  instances: Figures;
  versions: VersionFigures[];
  elements: ElementFigures[];
}

export interface Bucket {
  from: string;
  started: number;
  completed: number;
  canceled: number;
  incidents: number;
}

export interface Throughput extends Coverage {
  bucketMs: number;
  buckets: Bucket[];
}
