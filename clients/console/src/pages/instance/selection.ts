// Reads the element that the user looks at.
import { search, unlessMissing } from '../../api/client';
import type { DecisionInstance, ElementInstance, Incident, Job, ProcessInstance } from '../../api/types';
import { ancestors } from '../../diagram/model';
import { pathTo, readElements, readItems, withScopes } from './lineage';
import type { Past } from './replay';
import type { Standing } from './standing';

export type Selection = NonNullable<Awaited<ReturnType<typeof readSelection>>>;

/** Null if the instance has no such element. */
export async function readSelection({ instance, model }: Standing, key: string, signal: AbortSignal) {
  const { processInstanceKey } = instance;
  if (!/^\d{1,19}$/.test(key) || key === processInstanceKey) return null;
  const [element] = await readElements(processInstanceKey, [key], signal);
  if (!element) return null;
  const all = async <T>(entity: string, filter: object) =>
    (await unlessMissing(search<T>(entity, { filter, signal }), { items: [] })).items;
  const its = { processInstanceKey, elementInstanceKey: key };
  const [path, items, jobs, incidents, called, decisions] = await Promise.all([
    withScopes([element], signal),
    readItems([element], model, signal),
    all<Job>('jobs', its),
    all<Incident>('incidents', { ...its, state: 'ACTIVE' }),
    all<ProcessInstance>('process-instances', {
      parentProcessInstanceKey: processInstanceKey,
      parentElementInstanceKey: key,
    }),
    all<DecisionInstance>('decision-instances', its),
  ]);
  return { element, path, item: items.get(key), jobs, incidents, called, decisions };
}

/** The selection at a step. The history has only the latest state of a job, so jobs appear once their element has ended. */
export function selectionAt(selection: Selection, { elements, incidents, time }: Past): Selection {
  const key = selection.element.elementInstanceKey;
  const element = elements.get(key);
  const hasEnded = element !== undefined && element.state !== 'ACTIVE';
  const isEarlier = (date: string | null) => hasEnded || Date.parse(date ?? '') <= Date.parse(time ?? '');
  return {
    ...selection,
    element: element ?? selection.element,
    path: new Map(pathTo(key, elements).map((one) => [one.elementInstanceKey, one])),
    jobs: hasEnded ? selection.jobs : [],
    incidents: incidents.filter((one) => one.elementInstanceKey === key && one.state === 'ACTIVE'),
    called: selection.called.filter((one) => isEarlier(one.startDate)),
    decisions: selection.decisions.filter((one) => isEarlier(one.evaluationDate)),
  };
}

/** Which instance of an element a click means: one that has stopped, in it or below; else one that runs; else the last. */
export async function meantBy(elementId: string, { instance, model, counts, past }: Standing) {
  const isWithin = (id: string) => model && ancestors(model.nodes, id).some((one) => one.id === elementId);
  const stopped = [...counts.values()].filter(
    (one) => one.incidents && (one.elementId === elementId || isWithin(one.elementId)),
  );
  if (past) {
    const all = [...past.elements.values()];
    const own = all.filter((one) => one.elementId === elementId);
    const troubled = all.find((one) => one.hasIncident && stopped.some((it) => it.elementId === one.elementId));
    return (troubled ?? own.findLast((one) => one.state === 'ACTIVE') ?? own.at(-1))?.elementInstanceKey ?? null;
  }
  const wanted = stopped.length
    ? { elementId: { $in: stopped.map((one) => one.elementId) }, hasIncident: true }
    : { elementId, ...(counts.get(elementId)?.active ? { state: 'ACTIVE' } : {}) };
  const { items } = await search<ElementInstance>('element-instances', {
    filter: { processInstanceKey: instance.processInstanceKey, ...wanted },
    sort: [{ field: 'elementInstanceKey', order: stopped.length ? 'ASC' : 'DESC' }],
    limit: 1,
  });
  return items[0]?.elementInstanceKey ?? null;
}
