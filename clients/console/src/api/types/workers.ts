export interface Poller {
  worker: string;
  kind: 'POLL' | 'STREAM';
  open: number;
  lastSeen: string;
}

export type Likeness = 'SAME' | 'BLANKS' | 'CASE' | 'SPELLING' | 'OTHER';

export interface JobType {
  jobType: string;
  tenantId: string;
  backlog: number;
  /** Of the backlog, those that only workers with leases get. */
  leased: number;
  active: number;
  incidents: number;
  created: number;
  completed: number;
  failed: number;
  oldestCreationTime: string | null;
  isAskedFor: boolean;
  nearest: { jobType: string; tenantId: string; likeness: Likeness } | null;
  pollers: Poller[];
}

export interface Workers {
  minutes: number;
  isComplete: boolean;
  items: JobType[];
}

export interface Webhook {
  context: string;
  url: string;
  state: 'LISTENING' | 'BROKEN' | 'CONTEXT_TAKEN';
  problem: string | null;
  methods: string[];
  authentication: 'NONE' | 'BASIC' | 'APIKEY' | 'JWT' | null;
  isSigned: boolean;
  processDefinitionId: string;
  processDefinitionVersion: number;
  processDefinitionKey: string;
  elementId: string;
  tenantId: string;
}

/** Durations are ISO 8601; `backoff` may list several, with commas between. */
export interface RetryPolicy {
  backoff: string | null;
  multiplier: number;
  maxBackoff: string | null;
  jitter: number;
  noRetryOn: string[];
}
