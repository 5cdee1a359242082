// The kinds of items that the global search finds, and the page to which each leads.
import { type Found, type Search, search, unlessForbidden } from '../../api/client';
import type * as api from '../../api/types';
import { t } from '../../i18n/strings';
import { excerpt } from '../../search/text';
import { batchName } from '../../ui/BatchLine';
import { words } from '../../ui/format';
import { tenantInLink } from '../../ui/TenantChoice';
import { to } from '../address';
import { mayOpen } from '../entrance';
import type { Result } from './results';

export interface Kind<T> {
  /** The items are searched only if the user may open this page. */
  page: string;
  entity: string;
  keyField: string;
  /** `text` is the match that a long text is shortened to. */
  resultOf(item: T, text: string): Result;
}

const NOTHING: Found<never> = {
  items: [],
  page: { totalItems: 0, hasMoreTotalItems: false, startCursor: null, endCursor: null },
};

export const find = async <T>({ page, entity }: Kind<T>, query: Search): Promise<Found<T>> =>
  mayOpen(page) ? unlessForbidden(search<T>(entity, query), NOTHING) : NOTHING;

export const joined = (...parts: (string | null | false | undefined)[]) => parts.filter(Boolean).join(' · ');

const linkToElement = (one: { processInstanceKey: string; elementInstanceKey?: string | null }) =>
  to(['instance', one.processInstanceKey], { element: one.elementInstanceKey });

export const instances: Kind<api.ProcessInstance> = {
  page: 'instance',
  entity: 'process-instances',
  keyField: 'processInstanceKey',
  resultOf: (one, text) => ({
    kind: 'Instance',
    title: excerpt(one.businessId || one.processInstanceKey, text),
    detail: joined(
      one.processDefinitionName || one.processDefinitionId,
      tenantInLink(one.tenantId),
      one.endDate && t.globalSearch.ended,
    ),
    href: to(['instance', one.processInstanceKey]),
  }),
};

export const tasks: Kind<api.Task> = {
  page: 'tasks',
  entity: 'tasks',
  keyField: 'userTaskKey',
  resultOf: (one, text) => ({
    kind: 'Task',
    title: one.name || one.elementId,
    detail: joined(
      one.businessId,
      one.summary && excerpt(one.summary, text),
      one.processName || one.processDefinitionId,
      one.completionDate && t.globalSearch.ended,
    ),
    href: to('tasks', { task: one.userTaskKey, who: 'all' }),
  }),
};

export const incidents: Kind<api.Incident> = {
  page: 'instance',
  entity: 'incidents',
  keyField: 'incidentKey',
  resultOf: (one, text) => ({
    kind: 'Incident',
    title: excerpt(one.errorMessage || words(one.errorType), text),
    detail: joined(one.processDefinitionId, one.state !== 'ACTIVE' && t.globalSearch.resolved),
    href: linkToElement(one),
  }),
};

export const notes: Kind<api.Note> = {
  page: 'instance',
  entity: 'notes',
  keyField: 'noteKey',
  resultOf: (one, text) => ({
    kind: 'Note',
    title: excerpt(one.text, text),
    detail: joined(one.author, one.processInstanceKey),
    href: linkToElement(one),
  }),
};

const jobs: Kind<api.Job> = {
  page: 'instance',
  entity: 'jobs',
  keyField: 'jobKey',
  resultOf: (one) => ({ kind: 'Job', title: one.type, detail: one.processDefinitionId, href: linkToElement(one) }),
};

const elements: Kind<api.ElementInstance> = {
  page: 'instance',
  entity: 'element-instances',
  keyField: 'elementInstanceKey',
  resultOf: (one) => ({
    kind: 'Element',
    title: one.elementName || one.elementId,
    detail: one.processDefinitionId,
    href: linkToElement(one),
  }),
};

export const evaluations: Kind<api.DecisionInstance> = {
  page: 'decision',
  entity: 'decision-instances',
  keyField: 'decisionEvaluationKey',
  resultOf: (one) => ({
    kind: 'Evaluation',
    title: one.decisionDefinitionName || one.decisionDefinitionId,
    detail: one.decisionEvaluationInstanceKey,
    href: to(['decision', one.decisionEvaluationInstanceKey]),
  }),
};

const batches: Kind<api.BatchOperation> = {
  page: 'operations',
  entity: 'batch-operations',
  keyField: 'batchOperationKey',
  resultOf: (one) => ({
    kind: 'Operation',
    title: batchName(one),
    detail: words(one.state),
    href: to('operations', { key: one.batchOperationKey }),
  }),
};

export function processResult(one: api.ProcessDefinition, version?: number): Result {
  const [process, tenant] = [one.processDefinitionId, tenantInLink(one.tenantId)];
  return {
    kind: 'Process',
    title: one.name || process,
    detail: joined(process, version ? `version ${version}` : null, tenant),
    href: mayOpen('instances') ? to('instances', { process, version, tenant }) : to('processes'),
  };
}

export const processes: Kind<api.ProcessDefinition> = {
  get page() {
    return mayOpen('instances') ? 'instances' : 'processes';
  },
  entity: 'process-definitions',
  keyField: 'processDefinitionKey',
  resultOf: (one) => processResult(one, one.version),
};

export const decisions: Kind<api.DecisionDefinition> = {
  page: 'decision-definition',
  entity: 'decision-definitions',
  keyField: 'decisionDefinitionKey',
  resultOf: (one) => ({
    kind: 'Decision',
    title: one.name || one.decisionDefinitionId,
    detail: joined(one.decisionDefinitionId, tenantInLink(one.tenantId)),
    href: to(['decision-definition', one.decisionDefinitionKey]),
  }),
};

/** The most likely first. */
export const KINDS: Kind<unknown>[] = [
  instances,
  tasks,
  incidents,
  jobs,
  elements,
  evaluations,
  batches,
  processes,
  decisions,
];
