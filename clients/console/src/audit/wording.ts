// What an entry of the audit log says, in words.
import type { AuditLog } from '../api/types';
import { lookUp, t } from '../i18n/strings';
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
const relations = (): Record<string, string> => ({ PROCESS_INSTANCE: 'to definition', USER_TASK: t.audit.assignedTo });
const FAILURES = { INVALID_STATE: 'Invalid state', FORBIDDEN: 'Permission denied', UNAUTHENTICATED: 'Wrong password' };

/** What the batch operation of an erasure is called. */
const ERASURE = 'Erase process instance';

/** What can be paused, by the entry's description. Its entity is a process or a job type. */
const PAUSABLE = new Map([
  ['jobs of the process', 'jobs'],
  ['start timers', 'start timers'],
  ['job type', 'job type'],
]);

const pausedThing = ({ operationType, entityDescription }: AuditLog) =>
  ['SUSPEND', 'RESUME'].includes(operationType) ? PAUSABLE.get(entityDescription ?? '') : undefined;

/** The entries about releases and rollouts, by the start of their description. The first that matches applies. */
const RELEASES = [
  ['rollout of the release', 'Roll out release'],
  ['promotion of the release', 'Promote release'],
  ['rollback of the release', 'Roll back release'],
  ['rollout', 'Roll out process'],
  ['promotion', 'Promote process'],
  ['rollback', 'Roll back process'],
  ['staging policy added', 'Add staging policy'],
  ['staging policy removed', 'Remove staging policy'],
  ['The deployment has changed nothing', 'Ignore deployment'],
  ['The deployment was staged', 'Stage deployment instead'],
  ['The deployment has ended', 'End rollout by deployment'],
] as const;

/** The key of the release that an entry is about. A process ID cannot be a number. */
export const releaseKey = (entry: AuditLog) =>
  release(entry) && /^\d+$/.test(entry.entityKey) ? entry.entityKey : null;

function release({ entityType, entityKey, operationType, entityDescription }: AuditLog) {
  if (entityType !== 'RESOURCE' || operationType !== 'UPDATE') return undefined;
  const name = RELEASES.find(([start]) => entityDescription?.startsWith(start))?.[1];
  // The guard's entry has no process if instances of other processes have stopped a release.
  return name === 'Roll back process' && /^\d*$/.test(entityKey) ? 'Roll back release' : name;
}

const thing = (type: string) => THINGS[type] ?? words(type).toLowerCase();

/** An action that Camunda's API has no type for is named at the start of the description. */
function labelled({ operationType, entityDescription }: AuditLog) {
  const match = operationType === 'UNKNOWN' && /^([a-z][a-z -]*)(?:: |$)(.*)$/s.exec(entityDescription ?? '');
  return match ? { label: match[1] ?? '', rest: match[2] ?? '' } : null;
}

/** Such as `Cancel instance`. */
export function action(entry: AuditLog, isErasure = false) {
  const { entityType, operationType, category } = entry;
  const label = labelled(entry)?.label;
  if (isErasure && operationType === 'DELETE') return `Erase ${thing(entityType)}`;
  const paused = pausedThing(entry);
  if (paused) return `${operationType === 'SUSPEND' ? 'Pause' : 'Resume'} ${paused}`;
  const released = release(entry);
  if (released) return released;
  if (label === 'restart') return 'Restart instance';
  if (label === 'sign-in') return 'Sign in';
  if (label) return label.charAt(0).toUpperCase() + label.slice(1);
  if (operationType === 'UNKNOWN') return 'Other request';
  if (entityType === 'USER_TASK' && operationType in t.audit.taskActions)
    return lookUp(t.audit.taskActions, operationType);
  if (category === 'ADMIN' && operationType === 'ASSIGN') return `Add to ${thing(entityType)}`;
  if (category === 'ADMIN' && operationType === 'UNASSIGN') return `Remove from ${thing(entityType)}`;
  return `${VERBS[`${entityType} ${operationType}`] ?? words(operationType)} ${thing(entityType)}`;
}

/** The name of what it is about, and who else is concerned; empty if the keys say all. */
export function details(entry: AuditLog, isErasure = false) {
  const { entityType, entityKey, entityDescription, relatedEntityType, relatedEntityKey, batchOperationType } = entry;
  const own = labelled(entry);
  if (own) return [entityType === 'AUTHORIZATION' && entityKey, own.rest].filter(Boolean).join(' · ');
  if (pausedThing(entry)) return entityKey;
  if (releaseKey(entry)) return entityDescription?.replace(/^\w+ of the release ?/, '') ?? '';
  if (release(entry)?.endsWith('policy')) return entityKey;
  const isClusterVariable = entityType === 'VARIABLE' && entityDescription === 'cluster variable';
  const hasId = isClusterVariable || release(entry) || (entry.category === 'ADMIN' && entityType !== 'AUTHORIZATION');
  const related = relatedEntityType && (relations()[entityType] ?? thing(relatedEntityType));
  const parts = [
    hasId && entityKey,
    entityType === 'BATCH' && batchOperationType && (isErasure ? ERASURE : words(batchOperationType)),
    related && `${related} ${relatedEntityKey}`,
    entityDescription !== entityKey && entityDescription,
  ];
  return parts.filter(Boolean).join(' · ');
}

export const outcome = ({ failureReason }: AuditLog) => (failureReason ? FAILURES[failureReason] : 'Success');
