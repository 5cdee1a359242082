// The state of an instance at one of its steps.
import { get, searchAll } from '../../api/client';
import type { ElementInstance, Incident, InstanceStep, InstanceStepChange, InstanceSteps } from '../../api/types';
import { countItems, statisticsOf } from './counts';
import { type Elements, labelOf, pathTo, readItems } from './lineage';
import { MOST_ALIKE, MOST_INCIDENTS, type Standing } from './standing';

/** An instance with more items has no steps. */
const MOST_ITEMS = 10_000;

/** The steps of an instance, and by their keys the elements and incidents that they refer to. */
export interface History {
  steps: InstanceStep[];
  elements: Elements;
  incidents: ReadonlyMap<string, Incident>;
  items: ReadonlyMap<string, string>;
}

export interface PastVariable extends InstanceStepChange {
  /** The index of the step that set this value. */
  setAt: number;
}

export interface Past {
  history: History;
  /** Into the steps. */
  index: number;
  time: string | null;
  /** Those that had started, in that order and in the state of that time. */
  elements: Elements;
  /** Those that had been raised, in the state of that time. */
  incidents: Incident[];
  /** Of all scopes, also those that had ended. */
  variables: PastVariable[];
}

export async function readHistory({ instance, model }: Standing, signal: AbortSignal): Promise<History> {
  const { processInstanceKey } = instance;
  // The steps come first, so that the searches find everything that they refer to.
  const { items: steps } = await get<InstanceSteps>(`process-instances/${processInstanceKey}/steps`, signal);
  const query = { filter: { processInstanceKey }, signal };
  const [elements, incidents] = await Promise.all([
    searchAll<ElementInstance>('element-instances', query, MOST_ITEMS),
    searchAll<Incident>('incidents', query, MOST_ITEMS),
  ]);
  return {
    steps,
    elements: new Map(elements.map((one) => [one.elementInstanceKey, one])),
    incidents: new Map(incidents.map((one) => [one.incidentKey, one])),
    items: await readItems(elements, model, signal),
  };
}

function pastAt(history: History, index: number, instanceKey: string): Past {
  const elements = new Map<string, ElementInstance>();
  const incidents = new Map<string, Incident>();
  const variables = new Map<string, PastVariable>();
  let time: string | null = null;
  const setIncident = (key: string, state: Incident['state']) => {
    const incident = history.incidents.get(key);
    if (incident) incidents.set(key, { ...incident, state });
  };
  history.steps.slice(0, index + 1).forEach((step, setAt) => {
    const { kind, elementInstanceKey: key } = step;
    const latest = key === instanceKey ? undefined : history.elements.get(key);
    time = step.time ?? time;
    if (latest && kind === 'STARTED')
      elements.set(key, { ...latest, state: 'ACTIVE', endDate: null, hasIncident: false });
    if (latest && (kind === 'COMPLETED' || kind === 'TERMINATED'))
      elements.set(key, { ...latest, state: kind, hasIncident: false });
    for (const resolved of step.resolvedIncidentKeys) setIncident(resolved, 'RESOLVED');
    if (step.incidentKey) setIncident(step.incidentKey, 'ACTIVE');
    for (const change of step.changes) variables.set(change.variableKey, { ...change, setAt });
  });
  for (const { elementInstanceKey, state } of incidents.values()) {
    const element = elements.get(elementInstanceKey);
    if (element?.state === 'ACTIVE' && state === 'ACTIVE') element.hasIncident = true;
  }
  return { history, index, time, elements, incidents: [...incidents.values()], variables: [...variables.values()] };
}

/** What the page shows instead of the present. `WaitingFor` reads the reasons of the active elements. */
export function standingAt(present: Standing, history: History, index: number): Standing {
  const key = present.instance.processInstanceKey;
  const past = pastAt(history, index, key);
  const steps = history.steps.slice(0, index + 1);
  const hasEnded = steps.some(
    ({ kind, elementInstanceKey }) => elementInstanceKey === key && /^(COMPLETED|TERMINATED)$/.test(kind),
  );
  const open = past.incidents.filter((one) => one.state === 'ACTIVE');
  const incidents = open.slice(0, MOST_INCIDENTS).map((one) => ({ ...one, at: one.elementInstanceKey }));
  const all = [...past.elements.values()];
  const stopped = all.filter((one) => incidents.some(({ at }) => at === one.elementInstanceKey));
  const alike = new Map<string, number>();
  const healthy = all.filter(({ state, hasIncident, elementId }) => {
    if (state !== 'ACTIVE' || hasIncident) return false;
    const earlier = alike.get(elementId) ?? 0;
    alike.set(elementId, earlier + 1);
    // One more, for the body of a multi-instance.
    return earlier <= MOST_ALIKE;
  });
  const around = stopped.flatMap((one) => pathTo(one.elementInstanceKey, past.elements));
  return {
    instance: hasEnded
      ? present.instance
      : { ...present.instance, state: 'ACTIVE', endDate: null, hasIncident: open.length > 0 },
    model: present.model,
    counts: countItems(
      statisticsOf(all),
      all.filter((one) => one.type === 'MULTI_INSTANCE_BODY'),
    ),
    taken: new Set(steps.flatMap((one) => one.flowIds).filter((id) => present.taken.has(id))),
    active: [...stopped, ...healthy],
    troubled: new Map(around.map((one) => [one.elementInstanceKey, one])),
    incidentCount: open.length,
    items: history.items,
    waits: { incidents, reasons: [] },
    past,
  };
}

/** Those of the process, of active scopes, of the step's element and of `scopeKey`, by name. */
export function variablesAt({ history: { steps }, index, elements, variables }: Past, scopeKey?: string) {
  const kept = [steps[0]?.elementInstanceKey, steps[index]?.elementInstanceKey, scopeKey];
  return variables
    .filter((one) => kept.includes(one.scopeKey) || elements.get(one.scopeKey)?.state === 'ACTIVE')
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Whether nothing has happened to an element since. */
export const isFinal = ({ history, index }: Past, key: string) =>
  !history.steps.some((one, at) => at > index && one.elementInstanceKey === key && one.kind !== 'VARIABLES_SET');

/** What a step calls its element. */
export function nameAt({ steps, elements }: History, key: string) {
  const element = elements.get(key);
  return key === steps[0]?.elementInstanceKey ? 'the instance' : element ? `“${labelOf(element)}”` : 'an element';
}

export function describeStep(history: History, { kind, actor, elementInstanceKey }: InstanceStep) {
  const name = nameAt(history, elementInstanceKey);
  const by = actor ? ` by ${actor}` : '';
  const text = {
    STARTED: `${name} started`,
    INCIDENT: `Incident at ${name}`,
    COMPLETED: `${name} completed${by}`,
    TERMINATED: `${name} canceled`,
    VARIABLES_SET: actor ? `Variables set${by}` : `Variables set in ${name}`,
  }[kind];
  return text.charAt(0).toUpperCase() + text.slice(1);
}
