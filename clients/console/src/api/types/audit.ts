// Entries of the audit log.

export type AuditCategory = 'DEPLOYED_RESOURCES' | 'USER_TASKS' | 'ADMIN';

export interface AuditEntry {
  auditLogKey: string;
  timestamp: string;
  category: AuditCategory;
  entityType: string;
  entityKey: string;
  entityDescription: string | null;
  operationType: string;
  result: 'SUCCESS' | 'FAIL';
  failureReason: 'INVALID_STATE' | 'FORBIDDEN' | 'UNAUTHENTICATED' | null;
  attempts: number | null;
  actorId: string | null;
  actorType: 'USER' | 'CLIENT' | 'ANONYMOUS' | 'UNKNOWN' | null;
  tenantId: string | null;
  batchOperationKey: string | null;
  batchOperationType: string | null;
  processDefinitionId: string | null;
  processInstanceKey: string | null;
  userTaskKey: string | null;
  relatedEntityType: string | null;
  relatedEntityKey: string | null;
}
