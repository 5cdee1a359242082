// The requests of the rollout and release pages.
import { call, type Found, get, post, searchAll, unlessForbidden } from '../../api/client';
import type {
  ProcessDefinition,
  Release,
  ReleaseMemberVersion,
  ReleaseRolloutRequest,
  RolloutRequest,
  RolloutStatus,
  RolloutVersion,
  VersionComparison,
  VersionStatistics,
} from '../../api/types';
import { READ_INSTANCE } from '../../app/needs';
import { may } from '../../app/user';
import type { NamedProcess } from '../../rollout/statuses';

const MOST_VERSIONS = 10_000;

const pathOf = ({ processDefinitionId: id, tenantId }: NamedProcess, part = '', query: Record<string, string> = {}) =>
  `rollouts/${encodeURIComponent(id)}${part}?${new URLSearchParams({ tenantId, ...query })}`;

export const readStatus = (process: NamedProcess, signal?: AbortSignal) => get<RolloutStatus>(pathOf(process), signal);

/** The server chooses a version that `versions` does not name. */
export const readComparison = (process: NamedProcess, versions: Record<string, string>, signal: AbortSignal) =>
  get<VersionComparison>(pathOf(process, '/comparison', versions), signal);

/** The server rejects a change if the default version is no longer the one that the user has seen. */
const expecting = (seen: RolloutStatus) => ({ expectedDefaultVersion: seen.defaultVersion?.version });

export const changeRollout = (seen: RolloutStatus, terms: RolloutRequest) =>
  call<RolloutStatus>('PATCH', pathOf(seen), { body: { ...terms, ...expecting(seen) } });

export const makeDefault = (seen: RolloutStatus, how: 'promotion' | 'rollback', version: number) =>
  post<RolloutStatus>(pathOf(seen, `/${how}`), { version, ...expecting(seen) });

export const setPolicy = ({ processDefinitionId: id, tenantId }: NamedProcess, isOn: boolean) =>
  call(isOn ? 'PUT' : 'DELETE', `staging-policies/${encodeURIComponent(id)}?${new URLSearchParams({ tenantId })}`);

export const readRelease = (key: string, signal?: AbortSignal) => get<Release>(`releases/${key}`, signal);

export const rollOutRelease = (key: string, body: ReleaseRolloutRequest) =>
  call<Release>('PATCH', `releases/${key}/rollout`, { body });

export const decideRelease = (key: string, how: 'promotion' | 'rollback') =>
  post<Release>(`releases/${key}/${how}`, {});

export const versionOfMember = ({ version, key }: ReleaseMemberVersion): RolloutVersion => ({
  version,
  processDefinitionKey: key,
  versionTag: null,
});

/** The versions that are not deleted, the newest first. Empty without the history. */
export async function readDefinitions({ processDefinitionId, tenantId }: NamedProcess, signal: AbortSignal) {
  const query = {
    filter: { processDefinitionId, tenantId, state: 'ACTIVE' },
    sort: [{ field: 'version', order: 'DESC' as const }],
    signal,
  };
  return unlessForbidden(searchAll<ProcessDefinition>('process-definitions', query, MOST_VERSIONS), []);
}

/** The `definitions` and the versions of the status, which may be ahead of them. The newest first. */
export function versionsOf({ defaultVersion, withheldVersions }: RolloutStatus, definitions: ProcessDefinition[]) {
  const all: RolloutVersion[] = [...definitions, ...withheldVersions, ...(defaultVersion ? [defaultVersion] : [])];
  return [...new Map(all.map((one) => [one.version, one])).values()].sort((a, b) => b.version - a.version);
}

export const versionName = ({ version, versionTag }: RolloutVersion) =>
  `Version ${version}${versionTag ? ` (${versionTag})` : ''}`;

export const runningIn = (one: VersionStatistics) =>
  one.activeInstancesWithIncidentCount + one.activeInstancesWithoutIncidentCount;

/** The versions that have running instances. Null without the history or the permission. */
export async function readRunning({ processDefinitionId, tenantId }: NamedProcess, signal?: AbortSignal) {
  if (!may(READ_INSTANCE, processDefinitionId)) return null;
  const body = { filter: { processDefinitionId, tenantId }, page: { limit: 1000 } };
  const path = 'process-definitions/statistics/process-instances-by-version';
  return (await unlessForbidden(post<Found<VersionStatistics>>(path, body, signal), null))?.items ?? null;
}
