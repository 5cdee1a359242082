// The buttons and dialogs that roll out, promote and roll back a release.
import type { Release, ReleaseMember } from '../../api/types';
import { useCommand } from '../../app/command';
import { DEPLOY } from '../../app/needs';
import { lacks } from '../../app/user';
import { MEMBER_TYPES } from '../../rollout/releases';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { decideRelease, readRelease, rollOutRelease, versionOfMember } from './calls';
import { offerMigration, type Replacement } from './migration';
import { TermsDialog } from './RolloutDialog';

type Props = { release: Release };

const SUPERSEDED = 'A later deployment has replaced this release.';
const NO_PROMOTION: Partial<Record<Release['state'], string>> = {
  STOPPED_BY_GUARD: 'Confirm the rollback first.',
  RELEASED: 'This release is already the default.',
  SUPERSEDED,
};
const NO_ROLLOUT: typeof NO_PROMOTION = { ...NO_PROMOTION, PARTLY_RELEASED: 'Promote it, or roll it back first.' };
const NO_ROLLBACK: typeof NO_PROMOTION = { ROLLED_BACK: 'This release is already rolled back.', SUPERSEDED };

/** The versions that a promoted release has replaced, or else its own. */
const replacementsOf = ({ members, tenantId, state }: Release) =>
  members.flatMap((member): Replacement[] => {
    const isReleased = state === 'RELEASED';
    const target = isReleased ? member : member.otherVersion;
    if (member.type !== 'PROCESS' || !target || member.isDefault !== isReleased) return [];
    const status = { processDefinitionId: member.id, tenantId, defaultVersion: versionOfMember(target) };
    return [{ status, isReplaced: (version) => (isReleased ? version < member.version : version === member.version) }];
  });

async function decide({ deploymentKey }: Release, how: 'promotion' | 'rollback', done: string) {
  await offerMigration(replacementsOf(await decideRelease(deploymentKey, how)), `Release ${deploymentKey} ${done}`);
}

export const rollBackRelease = (release: Release) => decide(release, 'rollback', 'is rolled back');

export function ReleaseDecisions({ release }: Props) {
  const { run, busy } = useCommand();
  const { state, members } = release;
  const lack = lacks(DEPLOY, '*');
  const isAllNew = members.every((one) => !one.otherVersion);
  const replacements = state === 'RELEASED' || state === 'ROLLED_BACK' ? replacementsOf(release) : [];
  return (
    <>
      {replacements.length > 0 && (
        <Button
          kind="plain"
          busy={busy}
          onClick={() => run('', () => offerMigration(replacements, 'Running instances', 'No instances to migrate'))}
        >
          Migrate running instances
        </Button>
      )}
      <Button
        kind="danger"
        disabled={lack ?? NO_ROLLBACK[state] ?? (isAllNew && state === 'RELEASED' && 'There are no earlier versions.')}
        onClick={() => show(<Rollback release={release} />)}
      >
        Roll back
      </Button>
      <Button
        kind={state === 'STAGED' && !isAllNew ? 'primary' : undefined}
        disabled={lack ?? NO_ROLLOUT[state] ?? (isAllNew && 'Promote it. A rollout needs default versions.')}
        onClick={() => show(<Rollout release={release} />)}
      >
        {state === 'ROLLING_OUT' ? 'Change rollout' : 'Roll out'}
      </Button>
      <Button disabled={lack ?? NO_PROMOTION[state]} onClick={() => show(<Promotion release={release} />)}>
        Promote
      </Button>
    </>
  );
}

function Changes({ release: { members }, describe }: Props & { describe: (member: ReleaseMember) => string }) {
  const unchanged = members.filter((one) => !one.isChanged).length;
  return (
    <ul class="user-text" aria-label="Changed members">
      {members
        .filter((one) => one.isChanged)
        .map((one) => (
          <li key={one.key}>
            {MEMBER_TYPES[one.type]} <strong>{one.id}</strong>: {describe(one)}
          </li>
        ))}
      {unchanged > 0 && <li class="quiet">{counted(unchanged, 'unchanged member')}</li>}
    </ul>
  );
}

function forward({ version, otherVersion: other, isDefault }: ReleaseMember) {
  if (isDefault) return `version ${version} stays the default`;
  return other ? `version ${version} instead of version ${other.version}` : `version ${version}, which is new`;
}

function backward({ version, otherVersion: other, isDefault }: ReleaseMember) {
  if (!other)
    return isDefault ? `version ${version} stays in use, as it has no other` : `version ${version} is withheld`;
  return isDefault
    ? `from version ${version} back to version ${other.version}`
    : `version ${other.version} stays the default`;
}

function Rollout({ release }: Props) {
  const key = release.deploymentKey;
  return (
    <TermsDialog
      title={release.state === 'ROLLING_OUT' ? `Change the rollout of release ${key}` : `Roll out release ${key}`}
      rollout={release.rollout}
      read={async () => (await readRelease(key)).rollout}
      send={(terms) => rollOutRelease(key, terms)}
    >
      <Changes release={release} describe={forward} />
    </TermsDialog>
  );
}

const Promotion = ({ release }: Props) => (
  <Dialog
    title={`Promote release ${release.deploymentKey}`}
    confirm="Promote release"
    onConfirm={() => decide(release, 'promotion', 'is the default')}
  >
    <Changes release={release} describe={forward} />
    <p>
      All members become the default, and get all new instances. Running instances stay in their version until you
      migrate them.
    </p>
  </Dialog>
);

const Rollback = ({ release }: Props) => (
  <Dialog
    title={`Roll back release ${release.deploymentKey}`}
    confirm="Roll back release"
    danger
    onConfirm={() => rollBackRelease(release)}
  >
    <Changes release={release} describe={backward} />
    <p>
      {release.rollout && 'The rollout ends. '}
      The release gets no new instances, even if an application deploys its files again. Running instances stay in their
      version until you migrate them.
    </p>
  </Dialog>
);
