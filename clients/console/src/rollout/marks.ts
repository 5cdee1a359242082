// Which versions of processes, decisions and forms are staged or rolled back.
import { unlessForbidden } from '../api/client';
import type { Release } from '../api/types';
import { readReleases } from './releases';
import { markOf, readRollouts, type VersionMark } from './statuses';

export interface Mark extends VersionMark {
  /** The key of its release, if a plain deployment of the same content cannot make it the default. */
  protectedBy?: string;
  /** The members of its release. */
  members?: Release['members'];
}

/** By the key of the version. */
export type Marks = ReadonlyMap<string, Mark>;

const OF_MEMBERS: Partial<Record<Release['state'], Omit<VersionMark, 'isWithheld'>>> = {
  STAGED: { label: 'Staged', kind: 'paused' },
  ROLLING_OUT: { label: 'Rolling out', kind: 'running' },
  STOPPED_BY_GUARD: { label: 'Rolled back by the guard', kind: 'stopped' },
  ROLLED_BACK: { label: 'Rolled back', kind: 'canceled' },
};

export const isRolledBack = (mark?: VersionMark) => mark?.kind === 'canceled' || mark?.kind === 'stopped';
export const isStaged = (mark?: VersionMark) => Boolean(mark?.isWithheld) && !isRolledBack(mark);

/** The withheld versions that the user may see. */
export async function readMarks(signal?: AbortSignal): Promise<Marks> {
  const [statuses, releases] = await Promise.all([unlessForbidden(readRollouts(signal), []), readReleases(signal)]);
  const marks = new Map<string, Mark>();
  for (const { state, members, isProtected, deploymentKey } of releases) {
    const mark = OF_MEMBERS[state];
    const protection = isProtected && { protectedBy: deploymentKey };
    for (const { key, isDefault } of members)
      if (mark && !isDefault) marks.set(key, { ...mark, isWithheld: true, members, ...protection });
  }
  // A process can be withheld on its own.
  for (const { processDefinitionKey: key } of statuses.flatMap((one) => one.withheldVersions))
    marks.set(key, { ...marks.get(key), ...markOf(statuses, key)! });
  return marks;
}

/** Such as `Version 2, staged`. */
export const withMark = (name: string, mark?: VersionMark) => (mark ? `${name}, ${mark.label.toLowerCase()}` : name);
