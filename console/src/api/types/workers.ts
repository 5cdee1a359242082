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
