import type { RetryPolicy } from './workers';

/** `null` is no limit. `period` is in ms. */
export interface JobLimit {
  maxActive: number | null;
  rate: number | null;
  period: number;
  key: string | null;
  maxActivePerKey: number | null;
  ratePerKey: number | null;
}

export interface NamedType {
  jobType: string;
  tenantId: string;
}

export interface TypeSetting extends NamedType {
  isPaused: boolean;
  limit: JobLimit | null;
  retryPolicy: RetryPolicy | null;
  waiting: number;
  active: number | null;
  recent: number | null;
  isHeldBack: boolean;
  heldBackKeys: number;
}

export interface PausedProcess {
  processDefinitionId: string;
  tenantId: string;
}

export interface JobSettings {
  isComplete: boolean;
  items: TypeSetting[];
  pausedProcesses: PausedProcess[];
}
