// What `/v2` answers of commands for many instances, as far as the console reads it.

export interface Batch {
  batchOperationKey: string;
  batchOperationType: string;
  state: string;
  startDate: string | null;
  endDate: string | null;
  actorId?: string | null;
  operationsTotalCount: number;
  operationsFailedCount: number;
  operationsCompletedCount: number;
  errors?: { type: string; message: string }[];
}

export interface BatchItem {
  batchOperationKey: string;
  itemKey: string;
  /** Null for a start timer. */
  processInstanceKey: string | null;
  operationType: string;
  state: string;
  processedDate: string;
  errorMessage: string | null;
}
