// Reads the variables that a real instance had. A masked value is left out, because its mask is not a value.
import { get, search, unlessMissing } from '../../api/client';
import { parse } from '../../api/json';
import type {
  DecisionInstance,
  ElementInstance,
  InstanceStep,
  InstanceStepChange,
  InstanceSteps,
  ProcessInstance,
  Variable,
  VariableValue,
} from '../../api/types';
import { isMasked, readMasks } from '../../app/masks';
import { type Variables, withValueAt } from '../../form/values';
import { when, words } from '../../ui/format';
import { asText, type Missing, type Sample } from './session';

const MOST_LISTED = 20;
const MOST_FORMER_VALUES = 1000;

/** The real instances or evaluations that a box of variables can be filled from. */
export interface Source {
  /** Differs when other ones are listed. */
  id: string;
  recent: (signal: AbortSignal) => Promise<{ key: string; label: string }[]>;
  /** Rejects with advice if there is none with this key. */
  read: (key: string) => Promise<Sample>;
}

const stepsOf = async (key: string) => (await get<InstanceSteps>(`process-instances/${key}/steps`)).items;

/** A step abbreviates a long value. Undefined if the history no longer has it. */
async function wholeOf(change: InstanceStepChange, steps: InstanceStep[]) {
  const { value, variableKey } = change;
  if (!value.endsWith('…')) return value;
  const index = steps
    .flatMap(({ changes }) => changes.filter((one) => one.variableKey === variableKey))
    .indexOf(change);
  const { items: former } = await search<VariableValue>('variable-values', {
    filter: { variableKey },
    sort: [{ field: 'variableValueKey', order: 'ASC' }],
    limit: Math.min(index + 1, MOST_FORMER_VALUES),
  });
  if (index > former.length) return undefined;
  const path = former[index] ? `variable-values/${former[index].variableValueKey}` : `variables/${variableKey}`;
  const whole = await unlessMissing(get<Variable>(path), undefined);
  return whole?.value.startsWith(value.slice(0, -1)) ? whole.value : undefined;
}

/** Of several changes with one name, the last counts. */
async function sampleOf(origin: string, changes: InstanceStepChange[], steps: InstanceStep[]): Promise<Sample> {
  const masks = await readMasks();
  const entries: [string, unknown][] = [];
  const missing: Missing[] = [];
  for (const [name, change] of new Map(changes.map((one) => [one.name, one]))) {
    const isCopy = masks.variables.length > 0 && change.value === JSON.stringify(masks.mask);
    const text = isCopy || isMasked(masks, name) ? null : await wholeOf(change, steps);
    if (text) entries.push([name, parse(text)]);
    else missing.push({ name, reason: text === null ? 'masked' : 'lost' });
  }
  return { text: asText(Object.fromEntries(entries)), origin, missing };
}

/** The variables that an element instance saw when it started. */
async function seenBy(elementKey: string, steps: InstanceStep[]) {
  const scopeKeys: string[] = [];
  for (let key: string | null | undefined = elementKey; key && key !== steps[0]?.elementInstanceKey;) {
    scopeKeys.unshift(key);
    const element: ElementInstance = await get<ElementInstance>(`element-instances/${key}`);
    key = element.elementInstanceScopeKey;
  }
  const start = steps.findIndex((one) => one.elementInstanceKey === elementKey);
  const changes = steps.slice(0, start + 1).flatMap((one) => one.changes);
  return [steps[0]?.elementInstanceKey, ...scopeKeys].flatMap((key) => changes.filter((one) => one.scopeKey === key));
}

async function instanceWith(key: string, tenantId: string) {
  const filter = { processInstanceKey: key, tenantId };
  const [instance] = /^\d{1,18}$/.test(key)
    ? (await search<ProcessInstance>('process-instances', { filter })).items
    : [];
  if (!instance) throw new Error(`No instance that you may read has the key ${key}. Copy the key from its page.`);
  return instance;
}

async function recentInstances(processIds: string[], tenantId: string, signal: AbortSignal) {
  const { items } = await search<ProcessInstance>('process-instances', {
    filter: { tenantId, ...(processIds.length ? { processDefinitionId: { $in: processIds } } : {}) },
    sort: [{ field: 'startDate', order: 'DESC' }],
    limit: MOST_LISTED,
    signal,
  });
  return items.map(({ processInstanceKey: key, processDefinitionId, businessId, state, startDate }) => ({
    key,
    label: [
      processIds.length !== 1 && processDefinitionId,
      businessId || key,
      words(state).toLowerCase(),
      when(startDate),
    ]
      .filter(Boolean)
      .join(', '),
  }));
}

/** The start variables of instances. */
export const startsOfInstances = (processId: string, tenantId: string): Source => ({
  id: processId,
  recent: (signal) => recentInstances([processId], tenantId, signal),
  async read(key) {
    await instanceWith(key, tenantId);
    const steps = await stepsOf(key);
    const eventKey = steps.find((one) => one.elementInstanceKey !== key)?.elementInstanceKey;
    const event = eventKey ? await get<ElementInstance>(`element-instances/${eventKey}`) : undefined;
    // A message or a signal brings its variables with the start event.
    const ofEvent = event?.type === 'START_EVENT' ? steps.filter((one) => one.elementInstanceKey === eventKey) : [];
    const changes = [...steps.slice(0, 1), ...ofEvent].flatMap((one) => one.changes);
    const first = changes.filter(({ name }, at) => changes.findIndex((one) => one.name === name) === at);
    return sampleOf(`instance ${key}, at its start`, first, steps);
  },
});

/**
 * The variables of instances at the last of these tasks that they have reached, or else their latest ones.
 *
 * @param tasks empty for the instances of all processes
 */
export const tasksOfInstances = (tasks: { processId: string; id: string }[], tenantId: string): Source => ({
  id: JSON.stringify(tasks),
  recent: (signal) => recentInstances([...new Set(tasks.map((one) => one.processId))], tenantId, signal),
  async read(key) {
    const { processDefinitionId } = await instanceWith(key, tenantId);
    const steps = await stepsOf(key);
    const at = steps.findLast(
      ({ kind, elementId }) =>
        kind === 'STARTED' && tasks.some(({ processId, id }) => processId === processDefinitionId && id === elementId),
    );
    if (at) return sampleOf(`instance ${key}, at this form`, await seenBy(at.elementInstanceKey, steps), steps);
    const latest = steps.flatMap(({ changes }) => changes.filter((one) => one.scopeKey === key));
    return sampleOf(`instance ${key}, at its latest step`, latest, steps);
  },
});

/**
 * The variables with which a decision was evaluated.
 *
 * @param readPaths gives the input columns that only name a variable, by their IDs
 * @param isRead whether the file may read a variable
 */
export function evaluationsOf(
  decisionDefinitionId: string,
  tenantId: string,
  readPaths: () => Map<string, string[]>,
  isRead: (name: string) => boolean,
): Source {
  const find = async (more: object, signal?: AbortSignal) => {
    const filter = { decisionDefinitionId, tenantId, ...more };
    const sort = [{ field: 'evaluationDate', order: 'DESC' as const }];
    return (await search<DecisionInstance>('decision-instances', { filter, sort, limit: MOST_LISTED, signal })).items;
  };
  const hasInstance = ({ processInstanceKey: key }: DecisionInstance) => Boolean(key) && key !== '-1';

  /** Without a process, the history has only the values of the input columns. */
  async function fromInputs({ decisionEvaluationKey }: DecisionInstance): Promise<Sample> {
    const [masks, { items }] = await Promise.all([
      readMasks(),
      search<DecisionInstance>('decision-instances', { filter: { decisionEvaluationKey }, limit: 100 }),
    ]);
    const variables: Variables = Object.create(null);
    const paths = readPaths();
    const masked = new Set<string>();
    for (const { decisionEvaluationInstanceKey: key } of items)
      for (const { inputId, inputValue } of (await get<DecisionInstance>(`decision-instances/${key}`))
        .evaluatedInputs ?? []) {
        const [name, ...members] = paths.get(inputId) ?? [];
        if (name === undefined) continue;
        if (isMasked(masks, name)) masked.add(name);
        else variables[name] = withValueAt(variables[name], members, parse(inputValue));
      }
    return {
      text: asText(variables),
      origin: `evaluation ${decisionEvaluationKey}, as far as its input columns show them`,
      missing: [...masked].map((name) => ({ name, reason: 'masked' })),
    };
  }

  return {
    id: decisionDefinitionId,
    recent: async (signal) =>
      (await find({}, signal)).map((one) => ({
        key: one.decisionEvaluationKey,
        label: `${hasInstance(one) ? one.businessId || one.processInstanceKey : 'Direct call'}, ${one.state === 'FAILED' ? 'failed' : one.result?.slice(0, 30)}, ${when(one.evaluationDate)}`,
      })),
    async read(typed) {
      const key = /^(\d{1,18})(-\d+)?$/.exec(typed)?.[1];
      const [made] = key ? await find({ $or: [{ decisionEvaluationKey: key }, { processInstanceKey: key }] }) : [];
      if (!made)
        throw new Error(
          `No evaluation of this decision that you may read has the key ${typed}, or an instance with it.`,
        );
      if (!hasInstance(made)) return fromInputs(made);
      const steps = await stepsOf(made.processInstanceKey);
      const seen = (await seenBy(made.elementInstanceKey, steps)).filter(({ name }) => isRead(name));
      return sampleOf(`instance ${made.processInstanceKey}, at this decision`, seen, steps);
    },
  };
}
