// Where the global search looks. It asks only for what is on a page that the user may open.
import { get, search, searchAll, unlessForbidden } from '../../api/client';
import type * as api from '../../api/types';
import { lookUp, t } from '../../i18n/strings';
import { businessFilter, isKey } from '../../search/grammar';
import { batchName } from '../../ui/BatchLine';
import { words } from '../../ui/format';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';
import { to } from '../address';
import { mayOpen, places } from '../entrance';
import { MOST, type Result } from './results';

const MOST_DEFINITIONS = 5000;
const JOB_TYPE_MINUTES = 24 * 60;

const otherTenant = (tenantId: string) => (tenantId === DEFAULT_TENANT ? undefined : tenantId);
const joined = (...parts: (string | null | undefined)[]) => parts.filter(Boolean).join(' · ');
const linkToElement = (one: { processInstanceKey: string; elementInstanceKey?: string | null }) =>
  to(['instance', one.processInstanceKey], { element: one.elementInstanceKey });

/** The results of one kind of item, each of which leads to `page`. */
const source =
  <T>(page: string, entity: string, resultOf: (item: T) => Result) =>
  async (filter: object, signal: AbortSignal) =>
    mayOpen(page)
      ? (await unlessForbidden(search<T>(entity, { filter, limit: MOST, signal }), { items: [] })).items.map(resultOf)
      : [];

const instances = source<api.ProcessInstance>('instance', 'process-instances', (one) => ({
  kind: 'Instance',
  title: one.businessId || one.processInstanceKey,
  detail: one.processDefinitionName || one.processDefinitionId,
  href: to(['instance', one.processInstanceKey]),
}));

const tasks = source<api.Task>('tasks', 'tasks', (one) => ({
  kind: 'Task',
  title: one.name || one.elementId,
  detail: joined(one.businessId, one.processName || one.processDefinitionId),
  href: to('tasks', { task: one.userTaskKey, who: 'all' }),
}));

const jobs = source<api.Job>('instance', 'jobs', (one) => ({
  kind: 'Job',
  title: one.type,
  detail: one.processDefinitionId,
  href: linkToElement(one),
}));

const incidents = source<api.Incident>('instance', 'incidents', (one) => ({
  kind: 'Incident',
  title: one.errorMessage || words(one.errorType),
  detail: one.processDefinitionId,
  href: linkToElement(one),
}));

const elements = source<api.ElementInstance>('instance', 'element-instances', (one) => ({
  kind: 'Element',
  title: one.elementName || one.elementId,
  detail: one.processDefinitionId,
  href: linkToElement(one),
}));

const evaluations = source<api.DecisionInstance>('decision', 'decision-instances', (one) => ({
  kind: 'Evaluation',
  title: one.decisionDefinitionName || one.decisionDefinitionId,
  detail: one.decisionEvaluationInstanceKey,
  href: to(['decision', one.decisionEvaluationInstanceKey]),
}));

const batches = source<api.BatchOperation>('operations', 'batch-operations', (one) => ({
  kind: 'Operation',
  title: batchName(one),
  detail: words(one.state),
  href: to('operations', { key: one.batchOperationKey }),
}));

function processResult(one: api.ProcessDefinition, version?: number): Result {
  const [process, tenant] = [one.processDefinitionId, otherTenant(one.tenantId)];
  return {
    kind: 'Process',
    title: one.name || process,
    detail: joined(process, version ? `version ${version}` : null, tenant),
    href: mayOpen('instances') ? to('instances', { process, version, tenant }) : to('processes'),
  };
}

const decisionResult = (one: api.DecisionDefinition): Result => ({
  kind: 'Decision',
  title: one.name || one.decisionDefinitionId,
  detail: joined(one.decisionDefinitionId, otherTenant(one.tenantId)),
  href: to(['decision-definition', one.decisionDefinitionKey]),
});

const processPage = () => (mayOpen('instances') ? 'instances' : 'processes');
const decisions = source('decision-definition', 'decision-definitions', decisionResult);

/** The searches for a key or a business ID, the most likely kind first. */
export function findItems(text: string, signal: AbortSignal): Promise<Result[]>[] {
  const processes = source<api.ProcessDefinition>(processPage(), 'process-definitions', (one) =>
    processResult(one, one.version),
  );
  const byKey = isKey(text)
    ? [
        instances({ processInstanceKey: text }, signal),
        tasks({ userTaskKey: text }, signal),
        incidents({ incidentKey: text }, signal),
        jobs({ jobKey: text }, signal),
        elements({ elementInstanceKey: text }, signal),
        evaluations({ decisionEvaluationKey: text }, signal),
        batches({ batchOperationKey: text }, signal),
        processes({ processDefinitionKey: text }, signal),
        decisions({ decisionDefinitionKey: text }, signal),
      ]
    : [];
  const [, evaluationKey = ''] = /^(\d+)-\d{1,4}$/.exec(text) ?? [];
  if (isKey(evaluationKey)) byKey.push(evaluations({ decisionEvaluationInstanceKey: text }, signal));
  // The exact ID comes first, because many others may start with it.
  const byBusinessId = [text, `${text}*`].map((id) =>
    (mayOpen('instance') ? instances : tasks)({ businessId: businessFilter(id) }, signal),
  );
  return [...byKey, ...byBusinessId];
}

export const pages = (): Result[] =>
  places().map(([path, { title }]) => ({ kind: 'Page', title: lookUp(t.places, title), href: `#/${path}` }));

/** Processes, decisions and job types. They are read once, and matched in the browser regardless of case. */
export function readNames(signal: AbortSignal): Promise<Result[]>[] {
  const latest = async <T>(page: string, entity: string) =>
    mayOpen(page)
      ? unlessForbidden(searchAll<T>(entity, { filter: { isLatestVersion: true }, signal }, MOST_DEFINITIONS), [])
      : [];
  async function jobTypes(): Promise<Result[]> {
    if (!mayOpen('workers')) return [];
    const { items } = await unlessForbidden(get<api.Workers>(`workers?minutes=${JOB_TYPE_MINUTES}`, signal), {
      items: [],
    });
    return items.map(({ jobType }) => ({ kind: 'Job type', title: jobType, href: to('workers', { type: jobType }) }));
  }
  return [
    latest<api.ProcessDefinition>(processPage(), 'process-definitions').then((all) =>
      all.map((one) => processResult(one)),
    ),
    latest<api.DecisionDefinition>('decision-definition', 'decision-definitions').then((all) =>
      all.map(decisionResult),
    ),
    jobTypes(),
  ];
}
