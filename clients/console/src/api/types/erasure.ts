// Erasures of personal data.

export interface ErasureExtent {
  erasedInstances: number;
  runningInstances: number;
  sharedDocuments: number;
}

export interface Erasure extends ErasureExtent {
  filesGoneBy: string;
}

/** Where values of the last erasure may still be. */
export interface ErasureStatus {
  erasedAt: string | null;
  filesGoneBy: string | null;
  files: { brokerId: number; partitionId: number; what: string }[];
  backups: { backupId: number }[];
  backupsGoneBy: string | null;
  backupsProblem: string | null;
}
