// Which versions are staged, rolled back or being rolled out, for the pages that list versions.
import { about } from '../api/changes';
import { get } from '../api/client';
import type { RolloutStatus, RolloutStatusList } from '../api/types';
import { to } from '../app/address';
import { useLive } from '../app/live';
import { READ_PROCESS } from '../app/needs';
import { may } from '../app/user';
import { words } from '../ui/format';
import type { StateKind } from '../ui/State';
import { tenantInLink } from '../ui/TenantChoice';

export type NamedProcess = Pick<RolloutStatus, 'processDefinitionId' | 'tenantId'>;

export const rolloutLink = ({ processDefinitionId, tenantId }: NamedProcess) =>
  to(['rollout', processDefinitionId], { tenant: tenantInLink(tenantId) });

/** The processes that have a staged or rolled-back version. */
export const readRollouts = async (signal?: AbortSignal) =>
  may(READ_PROCESS) ? (await get<RolloutStatusList>('rollouts', signal)).items : [];

/** As `readRollouts`; empty until it is read. The counts of a rollout change without an event, and may be behind. */
export const useRollouts = (isWanted = true): RolloutStatus[] =>
  useLive(async (signal) => (isWanted ? readRollouts(signal) : []), [isWanted], {
    concerns: about('process-definitions'),
    everyMs: 10_000,
    quiet: true,
  }).data ?? [];

export interface VersionMark {
  label: string;
  kind: StateKind;
  isWithheld: boolean;
}

/** Undefined for an earlier version that is not withheld, and for a process that is not among the `statuses`. */
export function markOf(statuses: RolloutStatus[], definitionKey: string | undefined): VersionMark | undefined {
  for (const { defaultVersion, withheldVersions, rollout } of statuses) {
    if (defaultVersion && defaultVersion.processDefinitionKey === definitionKey)
      return { label: 'Default', kind: 'ended', isWithheld: false };
    if (rollout && rollout.processDefinitionKey === definitionKey)
      return rollout.state === 'RUNNING'
        ? { label: 'Rolling out', kind: 'running', isWithheld: true }
        : { label: 'Rolled back by the guard', kind: 'stopped', isWithheld: true };
    const state = withheldVersions.find((one) => one.processDefinitionKey === definitionKey)?.state;
    if (state) return { label: words(state), kind: state === 'STAGED' ? 'paused' : 'canceled', isWithheld: true };
  }
  return undefined;
}

/** The name of a version with its mark, such as `Version 2, staged`. */
export function marked(name: string, statuses: RolloutStatus[], definitionKey: string | undefined) {
  const mark = markOf(statuses, definitionKey);
  return mark ? `${name}, ${mark.label.toLowerCase()}` : name;
}
