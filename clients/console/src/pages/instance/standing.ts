// Reads how an instance stands. It may have any number of elements: what has stopped is asked for by itself, and of
// each element of the model only the first few instances are read.
import type {
  ChangeEvent,
  ElementInstance,
  ElementStatistics,
  Incident,
  ProcessInstance,
  SequenceFlow,
  WaitReasonList,
} from '../../api/types';
import { type Found, get, post, Problem, search, unlessMissing } from '../../api/client';
import type { Model } from '../../diagram/model';
import { modelOf } from '../../diagram/models';
import { lasted } from '../../ui/format';
import { countItems } from './counts';
import { type Elements, readElements, readItems, withScopes } from './lineage';
import type { Waits } from './reasons';
import type { Past } from './replay';

export const MOST_INCIDENTS = 50;
/** Of one element of the model. */
export const MOST_ALIKE = 5;
const MOST_CROWDS = 10;
const MOST_ACTIVE = 100;
/** The server's limit for one request for wait reasons. */
const MOST_KEYS = 100;

export interface Standing extends Now {
  instance: ProcessInstance;
  model: Model | null;
  counts: Map<string, ElementStatistics>;
  taken: Set<string>;
  /** Set while the user steps through the instance. All other members then describe that step. */
  past?: Past;
}

interface Now {
  /** Active elements, those that have stopped first. */
  active: ElementInstance[];
  /** Those with an incident, and all around them. */
  troubled: Elements;
  incidentCount: number;
  items: ReadonlyMap<string, string>;
  waits: Waits;
}

const NO_WAITS: Waits = { incidents: [], reasons: [] };
const ENDED: Now = { active: [], troubled: new Map(), incidentCount: 0, items: new Map(), waits: NO_WAITS };

export const runs = ({ state }: ProcessInstance) => state === 'ACTIVE' || state === 'SUSPENDED';

/** Whether a change may be seen on the instance's page. An incident may come in whatever it has called. */
export const concernsInstance = (key: string, standing?: Standing | null) => (change: ChangeEvent) =>
  change.processInstanceKeys.includes(key) ||
  (Boolean(standing?.waits.reasons.some((one) => one.code === 'CHILD_INSTANCE')) &&
    change.entities.includes('incidents'));

/** Null if there is no such instance. */
export async function readStanding(key: string, signal: AbortSignal): Promise<Standing | null> {
  const path = `process-instances/${encodeURIComponent(key)}`;
  const instance = await get<ProcessInstance>(path, signal).catch((problem: unknown) => {
    if (problem instanceof Problem && (problem.status === 404 || problem.status === 400)) return null;
    throw problem;
  });
  if (!instance) return null;
  const itemsOf = async <T>(part: string) =>
    (await unlessMissing(get<{ items: T[] }>(`${path}/${part}`, signal), { items: [] })).items;
  const [model, statistics, flows] = await Promise.all([
    modelOf(instance.processDefinitionKey, instance.processDefinitionId),
    itemsOf<ElementStatistics>('statistics/element-instances'),
    itemsOf<SequenceFlow>('sequence-flows'),
  ]);
  const [now, bodies] = await Promise.all([
    runs(instance) ? readNow(instance, model, statistics, signal) : ENDED,
    readBodies(key, model, statistics, signal),
  ]);
  const taken = new Set(flows.map((one) => one.elementId));
  return { instance, model, taken, counts: countItems(statistics, bodies), ...now };
}

async function readBodies(key: string, model: Model | null, statistics: ElementStatistics[], signal: AbortSignal) {
  if (!statistics.some(({ elementId }) => model?.nodes.get(elementId)?.loop)) return [];
  const filter = { processInstanceKey: key, type: 'MULTI_INSTANCE_BODY' };
  return (await search<ElementInstance>('element-instances', { filter, limit: 1000, signal })).items;
}

export const IN_ORDER = [{ field: 'startDate' }, { field: 'elementInstanceKey' }];

/** The first elements whose fields equal those of the filter, at the moment that the page shows. */
export async function findElements({ instance, past }: Standing, filter: object, limit: number, signal: AbortSignal) {
  if (past) {
    const matches = (one: ElementInstance) =>
      Object.entries(filter).every(([field, value]) => one[field as keyof ElementInstance] === value);
    const all = [...past.elements.values()].filter(matches);
    return { items: all.slice(0, limit), total: all.length, isMore: false };
  }
  const { items, page } = await search<ElementInstance>('element-instances', {
    filter: { processInstanceKey: instance.processInstanceKey, ...filter },
    sort: IN_ORDER,
    limit,
    signal,
  });
  return { items, total: page.totalItems, isMore: page.hasMoreTotalItems };
}

/** How long an element or the instance has lasted by the moment that the page shows. */
export const durationOf = (
  { startDate, endDate }: Pick<ElementInstance, 'startDate' | 'endDate'>,
  past: Past | undefined,
  nowMs: number,
) => lasted(startDate, endDate ?? past?.time, nowMs);

async function readNow(
  { processInstanceKey: key }: ProcessInstance,
  model: Model | null,
  statistics: ElementStatistics[],
  signal: AbortSignal,
): Promise<Now> {
  const query = { filter: { state: 'ACTIVE' }, sort: [{ field: 'incidentKey' }], page: { limit: MOST_INCIDENTS } };
  const [found, healthy] = await Promise.all([
    post<Found<Incident>>(`process-instances/${key}/incidents/search`, query, signal),
    readHealthy(key, statistics, signal),
  ]);
  const incidents = await withPlaces(key, found.items, signal);
  const places = incidents.map((one) => one.at).filter((at) => at !== key);
  const stopped = await readElements(key, places, signal);
  const active = [...stopped, ...healthy.filter((one) => !places.includes(one.elementInstanceKey))];
  const [troubled, items, reasons] = await Promise.all([
    withScopes(stopped, signal),
    readItems(active, model, signal),
    readReasons(key, [key, ...active.map((one) => one.elementInstanceKey)], signal),
  ]);
  return { active, troubled, items, incidentCount: found.page.totalItems, waits: { incidents, reasons } };
}

async function readHealthy(key: string, statistics: ElementStatistics[], signal: AbortSignal) {
  const running = statistics.filter((one) => one.active > 0);
  const crowds = running.filter((one) => one.active > MOST_ALIKE + 1).slice(0, MOST_CROWDS);
  const read = async (some: ElementStatistics[], limit: number) => {
    if (!some.length) return [];
    const elementId = { $in: some.map((one) => one.elementId) };
    const filter = { processInstanceKey: key, state: 'ACTIVE', hasIncident: false, elementId };
    const sort = [{ field: 'elementInstanceKey' }];
    return (await search<ElementInstance>('element-instances', { filter, sort, limit, signal })).items;
  };
  const few = running.filter((one) => !crowds.includes(one));
  // One more, for the whole of a multi-instance.
  const found = await Promise.all([read(few, MOST_ACTIVE), ...crowds.map((one) => read([one], MOST_ALIKE + 1))]);
  return found.flat().filter((one) => one.type !== 'PROCESS');
}

/** An incident of a called instance, at any depth, is at the call activity that leads to it. */
async function withPlaces(key: string, incidents: Incident[], signal: AbortSignal) {
  const called = new Map<string, ProcessInstance>();
  const unknown = (keys: (string | null)[]) =>
    [...new Set(keys)].filter((one) => one && one !== key && !called.has(one));
  for (let $in = unknown(incidents.map((one) => one.processInstanceKey)); $in.length;) {
    const filter = { processInstanceKey: { $in } };
    const { items } = await search<ProcessInstance>('process-instances', { filter, limit: $in.length, signal });
    for (const one of items) called.set(one.processInstanceKey, one);
    $in = unknown(items.map((one) => one.parentProcessInstanceKey));
  }
  function callOf(instanceKey: string | null): string {
    const instance = called.get(instanceKey ?? '');
    if (!instance) return key;
    const { parentProcessInstanceKey: parent, parentElementInstanceKey: call } = instance;
    return parent === key ? (call ?? key) : callOf(parent);
  }
  return incidents.map((one) => {
    const within = called.get(one.processInstanceKey);
    return {
      ...one,
      within,
      at: one.processInstanceKey === key ? one.elementInstanceKey : callOf(one.processInstanceKey),
    };
  });
}

/** @param at an earlier time, at which the elements were active */
export async function readReasons(key: string, elementKeys: string[], signal: AbortSignal, at?: string) {
  const requests: Promise<Pick<WaitReasonList, 'items'>>[] = [];
  for (let from = 0; from < elementKeys.length; from += MOST_KEYS) {
    const keys = elementKeys.slice(from, from + MOST_KEYS).join(',');
    const path = `process-instances/${key}/wait-reasons?elementInstanceKeys=${keys}${at ? `&at=${encodeURIComponent(at)}` : ''}`;
    requests.push(unlessMissing(get<WaitReasonList>(path, signal), { items: [] }));
  }
  return (await Promise.all(requests)).flatMap((one) => one.items);
}

/** Why an instance that runs takes no job's result, message, retry or modification; undefined if it does. */
export const obstacleOf = ({ state }: ProcessInstance) =>
  state === 'SUSPENDED' ? 'The instance is suspended. Resume it first.' : undefined;
