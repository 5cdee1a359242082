// Says in words what an active element waits for, and what else can move it.
import type {
  ElementInstance,
  Incident,
  Job,
  MessageSubscription,
  ProcessInstance,
  Timer,
  UserTask,
  WaitState,
} from '../../api/types';
import type { ModelNode } from '../../diagram/model';
import { counted, fromNow, span, when } from '../../ui/format';

/** The type of the jobs that stand for user tasks. */
export const USER_TASK_JOB = 'io.camunda.zeebe:userTask';

/** `at` is the key of the element of this instance that it stops; `within` the called instance that has it. */
export type PlacedIncident = Incident & { at: string; within?: ProcessInstance };

export interface Waits {
  incidents: PlacedIncident[];
  jobs: Job[];
  tasks: UserTask[];
  messages: MessageSubscription[];
  timers: Timer[];
  states: WaitState[];
  called: ProcessInstance[];
}

export type Reason = { text: string } & (
  | { kind: 'incident'; incident: PlacedIncident }
  | { kind: 'job'; job: Job }
  | { kind: 'task'; task: UserTask }
  | { kind: 'message'; subscription: MessageSubscription }
  | { kind: 'called'; instance: ProcessInstance }
  | { kind: 'timer'; timer: Timer }
  | { kind: 'event' }
);

/** An element instance, or the process instance as one. */
export type Waiter = Pick<ElementInstance, 'elementInstanceKey' | 'elementId' | 'type'>;

export interface Surroundings {
  nodes: ReadonlyMap<string, ModelNode>;
  /** Whether an element of the model has an active instance. */
  isActive: (elementId: string) => boolean;
  nowMs: number;
}

export function reasonsOf(waiter: Waiter, waits: Waits, around: Surroundings): Reason[] {
  const { nodes, nowMs } = around;
  const key = waiter.elementInstanceKey;
  const own = <T extends { elementInstanceKey: string | null }>(all: T[]) =>
    all.filter((one) => one.elementInstanceKey === key);
  const say = (eventId: string, what: string) => eventText(nodes.get(eventId), waiter, nodes, what);
  const event = (eventId: string, what: string): Reason => ({ kind: 'event', text: say(eventId, what) });
  const time = (iso: string) => `timer due ${when(iso, nowMs)}, ${fromNow(iso, nowMs)}`;

  const found: Reason[] = [];
  const incidents = waits.incidents.filter((one) => one.at === key);
  for (const incident of incidents)
    found.push({ kind: 'incident', incident, text: incident.errorMessage || 'Stopped by an incident' });
  for (const job of own(waits.jobs))
    if (!incidents.some((one) => one.jobKey === job.jobKey))
      found.push({ kind: 'job', job, text: jobText(job, nowMs) });
  for (const task of own(waits.tasks)) found.push({ kind: 'task', task, text: taskText(task, nowMs) });
  for (const instance of waits.called.filter((one) => one.parentElementInstanceKey === key)) {
    const text = `Waiting for the called process ${instance.processDefinitionName || instance.processDefinitionId} to end`;
    if (!incidents.some((one) => one.within)) found.push({ kind: 'called', instance, text });
  }
  for (const subscription of own(waits.messages)) {
    const { elementId, messageName, correlationKey } = subscription;
    const what = `message “${messageName}”${correlationKey ? ` with correlation key “${correlationKey}”` : ''}`;
    found.push({ kind: 'message', subscription, text: say(elementId, what) });
  }
  const timers = own(waits.timers).sort((a, b) => Date.parse(a.dueDate) - Date.parse(b.dueDate));
  for (const timer of timers) {
    const { elementId, dueDate, repetitions } = timer;
    const again =
      repetitions < 0 ? ', repeating' : repetitions > 1 ? `, and ${counted(repetitions - 1, 'more time')}` : '';
    found.push({ kind: 'timer', timer, text: say(elementId, time(dueDate) + again) });
  }
  for (const { elementId, details } of own(waits.states)) {
    const { waitStateType: type, dueDate, signalName, expression } = details ?? {};
    if (type === 'SIGNAL') found.push(event(elementId, `signal “${signalName}”`));
    if (type === 'CONDITION') found.push(event(elementId, `condition ${expression}`));
    if (type === 'TIMER' && dueDate && !timers.some((one) => one.elementId === elementId))
      found.push(event(elementId, time(new Date(dueDate as number).toISOString())));
    if (type === 'AD_HOC_ACTIVATION')
      found.push({ kind: 'event', text: 'Waiting for one of its activities to be activated' });
    if (type === 'BUFFERED_MESSAGES')
      found.push({ kind: 'event', text: 'Waiting for other partitions to report buffered messages' });
  }
  // The history has no signals and conditions that only accompany an element. It listens for none before it has begun.
  if (incidents.every((one) => one.jobKey || one.within))
    for (const { id, details } of accompanying(waiter, around)) {
      if (details.signal) found.push(event(id, `signal “${details.signal}”`));
      if (details.condition) found.push(event(id, `condition ${details.condition}`));
    }
  return found;
}

/** Boundary events belong to the whole of a multi-instance, event sub-processes to each item. */
function accompanying({ elementId, type }: Waiter, { nodes, isActive }: Surroundings) {
  const isWhole = type === 'MULTI_INSTANCE_BODY';
  const all = [...nodes.values()];
  const boundary = isWhole || !nodes.get(elementId)?.loop ? all.filter((one) => one.attachedTo === elementId) : [];
  const starts = all.filter(({ type, parent }) => {
    const around = nodes.get(parent);
    return !isWhole && type === 'startEvent' && around?.isEventSubProcess && around.parent === elementId;
  });
  const isInterrupted = starts.some((one) => one.interrupting && isActive(one.parent));
  return [...boundary, ...(isInterrupted ? [] : starts)];
}

function eventText(event: ModelNode | undefined, waiter: Waiter, nodes: Surroundings['nodes'], what: string) {
  if (!event || event.id === waiter.elementId) return `Waiting for the ${what}`;
  if (event.type !== 'boundaryEvent' && event.type !== 'startEvent')
    return `Waiting for the first of several events: the ${what}`;
  const name = event.name || (event.type === 'startEvent' && nodes.get(event.parent)?.name) || event.id;
  const kind = event.type === 'boundaryEvent' ? 'Boundary event' : 'Event subprocess';
  return `${kind}: ${what} (${name}${event.interrupting ? ', interrupting' : ''})`;
}

function jobText(job: Job, nowMs: number) {
  const { type, worker, retries, deadline, state, errorMessage, kind, listenerEventType, priority, isLeased } = job;
  const name = kind.endsWith('_LISTENER')
    ? `${kind === 'TASK_LISTENER' ? 'task' : 'execution'} listener “${type}” (${listenerEventType.toLowerCase()})`
    : `job “${type}”`;
  const left = `${counted(retries, 'retry', 'retries')} left${priority ? `, priority ${priority}` : ''}`;
  const next = isLeased ? 'a worker that uses leases' : 'a worker';
  const dueMs = deadline ? Date.parse(deadline) : 0;
  const why = errorMessage ? `. Last error: ${errorMessage}` : '';
  const again = job.nextRetryTime;
  if (again) return `The ${name} will be retried ${fromNow(again, nowMs)} (${when(again, nowMs)}), ${left}${why}`;
  if (state === 'FAILED') return `Waiting for ${next} to retry the ${name}, ${left}${why}`;
  if (state === 'TIMED_OUT') {
    const who = worker ? `Worker “${worker}”` : 'The last worker';
    return `Waiting for ${next} to activate the ${name}, ${left}. ${who} did not complete it before the timeout`;
  }
  if (type === USER_TASK_JOB && dueMs <= nowMs) return 'Waiting for a user to complete the task';
  if (worker && dueMs > nowMs)
    return `Worker “${worker}” activated the ${name}, which times out in ${span(dueMs - nowMs)}`;
  return `Waiting for ${next} to activate the ${name}, ${left}`;
}

function taskText({ assignee, candidateGroups: groups, candidateUsers, dueDate }: UserTask, nowMs: number) {
  const group = groups.length ? `${groups.length > 1 ? 'the groups' : 'the group'} ${groups.join(', ')}` : '';
  const people = [candidateUsers.join(', '), group].filter(Boolean).join(' or ');
  const due = dueDate ? `, due ${fromNow(dueDate, nowMs)}` : '';
  if (assignee) return `Waiting for ${assignee} to complete the task${due}`;
  return `Waiting for ${people || 'a user'} to claim the task${due}`;
}
