// Releases and staging policies, for the pages that list, deploy or delete files.
import { about } from '../api/changes';
import { get, unlessForbidden } from '../api/client';
import type { Release, ReleaseList, ReleaseMember, RolloutStatus, StagingPolicyList } from '../api/types';
import { to } from '../app/address';
import { useLive } from '../app/live';
import { READ_PROCESS } from '../app/needs';
import { may } from '../app/user';
import { counted } from '../ui/format';
import { readRollouts } from './statuses';

const MOST_NAMED = 5;

export const MEMBER_TYPES: Record<ReleaseMember['type'], string> = {
  PROCESS: 'Process',
  DECISION_REQUIREMENTS: 'Decisions',
  FORM: 'Form',
  RESOURCE: 'File',
};

export const releaseLink = (deploymentKey: string) => to(['release', deploymentKey]);

export function memberIds({ members }: Release) {
  const first = members.slice(0, MOST_NAMED).map((one) => one.id);
  const others = members.length - first.length;
  return first.join(', ') + (others ? ` and ${counted(others, 'other')}` : '');
}

/** Empty without the permission. */
async function itemsOf<T extends { items: unknown[] }>(path: string, signal?: AbortSignal): Promise<T['items']> {
  return may(READ_PROCESS) ? ((await unlessForbidden(get<T>(path, signal), null))?.items ?? []) : [];
}

export const readReleases = (signal?: AbortSignal) => itemsOf<ReleaseList>('releases', signal);
export const readPolicies = (signal?: AbortSignal) => itemsOf<StagingPolicyList>('staging-policies', signal);

/** Each rollout is listed once: with its process if it is that of a single process, and else with its release. */
export interface Releasing {
  processes: RolloutStatus[];
  releases: Release[];
}

export async function readReleasing(signal?: AbortSignal): Promise<Releasing> {
  const [statuses, releases] = await Promise.all([unlessForbidden(readRollouts(signal), []), readReleases(signal)]);
  const processes = statuses.filter(({ rollout }) => rollout && !rollout.isOfRelease);
  const single = new Set(processes.map(({ rollout }) => rollout?.deploymentKey));
  return {
    processes,
    releases: releases.map((one) => (single.has(one.deploymentKey) ? { ...one, rollout: null } : one)),
  };
}

/** As `readReleasing`; empty until it is read. It polls, because a release need not have a process. */
export const useReleasing = (): Releasing =>
  useLive(readReleasing, [], { concerns: about('process-definitions'), poll: true, everyMs: 10_000, quiet: true })
    .data ?? { processes: [], releases: [] };
