// Warns of what a plain deployment or a deletion would do to rollouts and releases.
import type { Release, ReleaseMember } from '../../api/types';
import { executableProcessIds } from '../../diagram/model';
import { readPolicies, readReleasing } from '../../rollout/releases';

type Named = Pick<ReleaseMember, 'type' | 'id'>;

/** What a file defines. Empty if it cannot be parsed, in which case the server rejects it. */
function definitionsOf({ name, text }: { name: string; text: string }): Named[] {
  try {
    if (/\.(bpmn|xml)$/i.test(name)) return executableProcessIds(text).map((id) => ({ type: 'PROCESS', id }));
    if (/\.form$/i.test(name)) return [{ type: 'FORM', id: JSON.parse(text).id }];
    if (/\.rpa$/i.test(name)) return [{ type: 'RESOURCE', id: JSON.parse(text).id }];
    if (!/\.dmn$/i.test(name)) return [{ type: 'RESOURCE', id: name }];
    const { id } = new DOMParser().parseFromString(text, 'application/xml').documentElement;
    return [{ type: 'DECISION_REQUIREMENTS', id }];
  } catch {
    return [];
  }
}

/** A sentence for each running rollout that ends if new versions of these files are deployed without staging. */
export async function deploymentEffects(files: { name: string; text: string }[], tenantId: string) {
  const [{ processes, releases }, policies] = await Promise.all([readReleasing(), readPolicies()]);
  const defined = files.flatMap(definitionsOf);
  const isDefined = ({ type, id }: Named) => defined.some((one) => one.type === type && one.id === id);
  const hasProcess = (one: { processDefinitionId: string; tenantId: string }) =>
    one.tenantId === tenantId && isDefined({ type: 'PROCESS', id: one.processDefinitionId });
  // The server stages such a deployment.
  if (policies.some(hasProcess)) return [];
  const ends = (id: string, what: string) =>
    `Unless you stage it, a new version of ${id} gets all new instances, and ends the rollout of ${what}.`;
  return [
    ...processes
      .filter((one) => one.rollout?.state === 'RUNNING' && hasProcess(one))
      .map((one) => ends(one.processDefinitionId, `version ${one.rollout?.version}`)),
    ...releases.flatMap(({ rollout, members, deploymentKey, tenantId: own }) => {
      const member = rollout?.state === 'RUNNING' && own === tenantId && members.find(isDefined);
      return member ? ends(member.id, `release ${deploymentKey}`) : [];
    }),
  ];
}

function effectsOnRelease({ deploymentKey, state, isProtected, members, rollout }: Release, key: string) {
  const name = `release ${deploymentKey}`;
  const isMember = members.some((one) => one.key === key);
  const successor = members.find((one) => one.otherVersion?.key === key);
  const isWaiting = !['RELEASED', 'SUPERSEDED'].includes(state);
  return [
    rollout?.state === 'RUNNING' && (isMember || successor?.rollout) && `This ends the rollout of ${name}.`,
    isProtected &&
      isMember &&
      `This version belongs to ${name}, and loses its protection: a restarting application that deploys the file again can change the default version.`,
    isProtected &&
      isMember &&
      isWaiting &&
      'The release becomes incomplete. To roll it out or promote it, you must stage its files again.',
    isProtected &&
      successor?.isDefault &&
      `A rollback of ${name} can no longer return to this version, and a restarting application that deploys the file again makes it the default.`,
  ].filter((one) => typeof one === 'string');
}

/** A sentence for each thing that deleting the version with this key does to a rollout or a release. */
export async function deletionEffects(key: string, signal: AbortSignal) {
  const { processes, releases } = await readReleasing(signal);
  return [
    ...processes
      .filter(({ rollout }) => rollout?.state === 'RUNNING')
      .filter(({ rollout, defaultVersion }) =>
        [rollout, defaultVersion].some((one) => one?.processDefinitionKey === key),
      )
      .map(({ rollout }) => `This ends the rollout of version ${rollout?.version}.`),
    ...releases.flatMap((one) => effectsOnRelease(one, key)),
  ];
}

export const Effects = ({ effects }: { effects: string[] }) => (
  <>
    {effects.map((text) => (
      <p key={text} class="problem user-text">
        {text}
      </p>
    ))}
  </>
);
