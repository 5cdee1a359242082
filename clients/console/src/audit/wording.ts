// What an entry of the audit log says, in words.
import type { AuditLog } from '../api/types';
import { words } from '../ui/format';

const THINGS: Record<string, string> = {
  PROCESS_INSTANCE: 'instance',
  USER_TASK: 'task',
  BATCH: 'operation',
  RESOURCE: 'file',
};
const VERBS: Record<string, string> = {
  'PROCESS_INSTANCE CREATE': 'Start',
  'RESOURCE CREATE': 'Deploy',
  'DECISION CREATE': 'Deploy',
  'BATCH CREATE': 'Start',
};
const RELATIONS: Record<string, string> = { PROCESS_INSTANCE: 'to definition', USER_TASK: 'to' };
const FAILURES = { INVALID_STATE: 'Invalid state', FORBIDDEN: 'Permission denied', UNAUTHENTICATED: 'Wrong password' };

const thing = (type: string) => THINGS[type] ?? words(type).toLowerCase();

/** Such as `Cancel instance`. */
export function action({ entityType, operationType, category, failureReason }: AuditLog) {
  if (failureReason === 'UNAUTHENTICATED') return 'Sign in';
  if (operationType === 'UNKNOWN') return 'Other request';
  if (category === 'ADMIN' && operationType === 'ASSIGN') return `Add to ${thing(entityType)}`;
  if (category === 'ADMIN' && operationType === 'UNASSIGN') return `Remove from ${thing(entityType)}`;
  return `${VERBS[`${entityType} ${operationType}`] ?? words(operationType)} ${thing(entityType)}`;
}

/** The name of what it is about, and who else is concerned; empty if the keys say all. */
export function details(entry: AuditLog) {
  const { entityType, entityKey, entityDescription, relatedEntityType, relatedEntityKey, batchOperationType } = entry;
  if (entry.failureReason === 'UNAUTHENTICATED') return '';
  const hasId = entry.category === 'ADMIN' && entityType !== 'AUTHORIZATION';
  const related = relatedEntityType && (RELATIONS[entityType] ?? thing(relatedEntityType));
  const parts = [
    hasId && entityKey,
    entityType === 'BATCH' && batchOperationType && words(batchOperationType),
    related && `${related} ${relatedEntityKey}`,
    entityDescription !== entityKey && entityDescription,
  ];
  return parts.filter(Boolean).join(' · ');
}

export const outcome = ({ failureReason }: AuditLog) => (failureReason ? FAILURES[failureReason] : 'Success');
