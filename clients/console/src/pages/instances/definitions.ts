// The deployed versions that a list of instances can be narrowed to.
import { searchAll } from '../../api/client';
import type { ProcessDefinition } from '../../api/types';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';

const MOST = 10_000;

/** All versions of all processes, the newest first. */
export async function readDefinitions(signal?: AbortSignal) {
  const sort = [{ field: 'processDefinitionKey', order: 'DESC' as const }];
  return searchAll<ProcessDefinition>('process-definitions', { sort, signal }, MOST);
}

export const nameOf = ({ name, processDefinitionId }: ProcessDefinition) => name || processDefinitionId;

export const versionName = (one: ProcessDefinition) =>
  `${nameOf(one)}, version ${one.version}${one.tenantId === DEFAULT_TENANT ? '' : ` of ${one.tenantId}`}`;
