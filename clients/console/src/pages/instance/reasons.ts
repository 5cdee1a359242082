// Shows the reasons for which an instance waits. The server decides and words them.
import type { Incident, ProcessInstance, WaitReason } from '../../api/types';
import type { ModelNode } from '../../diagram/model';
import { fromNow, when } from '../../ui/format';

/** The type of the jobs that stand for user tasks. */
export const USER_TASK_JOB = 'io.camunda.zeebe:userTask';

/** `at` is the key of the element of this instance that it stops; `within` the called instance that has it. */
export type PlacedIncident = Incident & { at: string; within?: ProcessInstance };

export interface Waits {
  incidents: PlacedIncident[];
  reasons: WaitReason[];
}

/** The page shows these in another way: as the rows of the child elements, and as its heading. */
const SHOWN_ELSEWHERE = ['CHILD_ELEMENTS', 'SUSPENDED'];

/** What to list for an element instance. An incident's box replaces the reasons that it would repeat. */
export function waitsOf(elementInstanceKey: string, waits: Waits): Waits {
  const incidents = waits.incidents.filter((one) => one.at === elementInstanceKey);
  const isRepeated = ({ code, job }: WaitReason) =>
    incidents.some(
      (one) => code === 'INCIDENT' || (code === 'CHILD_INSTANCE' && one.within) || (job && one.jobKey === job.jobKey),
    );
  const reasons = waits.reasons.filter(
    (one) => one.elementInstanceKey === elementInstanceKey && !SHOWN_ELSEWHERE.includes(one.code) && !isRepeated(one),
  );
  return { incidents, reasons };
}

/** The server's text and details, with the time in the user's zone and the event's name from the diagram. */
export function sentenceOf(reason: WaitReason, nodes: ReadonlyMap<string, ModelNode> | undefined, nowMs: number) {
  const { text, details, time, relation, eventId } = reason;
  const whole = [text, ...details].join('; ');
  const what = time ? whole.replace(time, `${when(time, nowMs)} (${fromNow(time, nowMs)})`) : whole;
  if (relation === 'OWN') return `Waiting for ${what}`;
  if (relation === 'ALTERNATIVE') return `Waiting for the first of several events: ${what}`;
  const event = nodes?.get(eventId);
  if (!event) return `Event ${eventId}: ${what}`;
  const isStart = event.type === 'startEvent';
  const name = event.name || (isStart && nodes?.get(event.parent)?.name) || eventId;
  return `${isStart ? 'Event subprocess' : 'Boundary event'}: ${what} (${name}${event.interrupting ? ', interrupting' : ''})`;
}
