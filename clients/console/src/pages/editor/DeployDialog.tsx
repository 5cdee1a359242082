// Deploys or stages the files of a set, after it has shown how they differ from what new instances get now.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { Deployment, DraftFinding } from '../../api/types';
import { go, to } from '../../app/address';
import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { REPLAY } from '../../app/needs';
import { notify } from '../../app/notice';
import { useStore } from '../../app/store';
import { lacks, user } from '../../app/user';
import { useDelayed } from '../../editor/useDelayed';
import { Button } from '../../ui/Button';
import { close, Dialog, show } from '../../ui/Dialog';
import { Loading } from '../../ui/Empty';
import { outcome } from '../processes/DeployArea';
import { DeploymentWarnings } from '../processes/DeploymentWarnings';
import { deploymentEffects, Effects } from '../processes/effects';
import { heldBack, openRelease, ReleaseOutcome, sendFiles, StageChoice } from '../processes/staging';
import { rollOutRelease } from '../rollout/calls';
import { bytesOfVersion, mayRead } from '../../rollout/deployed';
import { discardDraft, drafts, findDraft } from './drafts';
import { factsOf, withheldOriginOf } from './facts';
import { bytesOf, idsOf, linkOfVersion, type ModelFile } from './file';
import { newFindingsOf } from './newFindings';
import { choices, type FileSet, isDifferent, readSet, releaseOf, withUniqueNames } from './set';
import { MemberDifference, SetChoices, SetSummary } from './SetDifference';
import { currentSetName } from './useFileSet';

const FIRST_PERCENT = 5;

type Way = 'deploy' | 'stage' | 'roll out';

const filesOf = (set: FileSet) => withUniqueNames(releaseOf(set.members).map((one) => one.file));

/** Changes if anything does that the dialog has shown. */
const fingerprintOf = ({ members, marks }: FileSet) =>
  JSON.stringify(
    releaseOf(members).map((one) => [
      one.file.text,
      one.successions.map(({ replaced }) => replaced?.resourceKey),
      factsOf(one, marks),
    ]),
  );

/** Where the deployed file can be edited further. */
function linkAfter(file: ModelFile, { deployments }: Deployment) {
  const [id = ''] = idsOf(file);
  const key = deployments
    .map(({ processDefinition: process, decisionRequirements: decisions, form }) =>
      (process ?? decisions ?? form)?.resourceName === file.name
        ? (process?.processDefinitionKey ?? decisions?.decisionRequirementsKey ?? form?.formKey)
        : undefined,
    )
    .find(Boolean);
  return key && mayRead(file.kind, id) ? linkOfVersion(file.kind, key) : to('editor');
}

/** Returns a sentence about the rollout. The release stays staged if it does not start. */
async function rollOut({ release, warnings }: Deployment) {
  if (!release) return { text: '' };
  if (warnings?.length) return { text: 'The rollout has not started, so that you can read the warnings first.' };
  try {
    await rollOutRelease(release.deploymentKey, { percent: FIRST_PERCENT });
    return { text: `The release gets ${FIRST_PERCENT} % of the new instances.` };
  } catch (problem) {
    return { text: `The rollout has not started. ${explain(problem)}`, isFailed: true };
  }
}

async function deploy(set: FileSet, open: ModelFile, way: Way) {
  const files = filesOf(set);
  const body = new FormData();
  for (const file of files) body.append('resources', new Blob([bytesOf(file)]), file.name);
  for (const one of set.attachments) body.append('resources', new Blob([await bytesOfVersion(one)]), one.resourceName);
  body.append('tenantId', open.tenantId);
  const deployment = await sendFiles(body, way !== 'deploy');
  const rollout = way === 'roll out' ? await rollOut(deployment) : undefined;
  const isIgnored = deployment.release?.outcome === 'IGNORED';
  // Another tab may have changed a draft meanwhile.
  const finished = files.filter(({ id, text }) => !isIgnored && (findDraft(id)?.text ?? text) === text);
  if (finished[0] && finished.length === files.length) go(linkAfter(finished[0], deployment), true);
  for (const { id } of finished) discardDraft(id);
  if (!isIgnored) choices.set({ ...choices.get(), [set.name]: {} });
  const hasWarnings = Boolean(deployment.warnings?.length);
  const summary = [outcome(files, deployment), rollout?.text].filter(Boolean).join('. ');
  if (!rollout?.isFailed && (openRelease(deployment) || !(hasWarnings || deployment.release))) {
    close();
    return notify(summary);
  }
  show(
    <Dialog
      title={
        heldBack(deployment) ?? `${deployment.isStaged ? 'Staged' : 'Deployed'}${hasWarnings ? ' with warnings' : ''}`
      }
      wide={hasWarnings}
    >
      <p class="user-text">{summary}</p>
      <ReleaseOutcome deployment={deployment} />
      <DeploymentWarnings deployment={deployment} />
    </Dialog>,
  );
}

const NewFindings = ({ findings }: { findings: DraftFinding[] }) => (
  <section class="problem set-findings" aria-label="New problems">
    <strong>New problems</strong>
    <ul>
      {findings.map(({ file, message }, at) => (
        <li key={at} class="user-text">
          {[file, message].filter(Boolean).join(': ')}
        </li>
      ))}
    </ul>
  </section>
);

/** The dialog reads the set of the open file again, so that it never acts on an old one. */
export function DeployDialog({ open }: { open: ModelFile }) {
  const [name] = useState(currentSetName(open));
  const read = () => readSet(name, open, drafts.get() ?? []);
  const { data: set, error, isStale, retry } = useDelayed(read, [useStore(choices)], 0);
  const [wantsStaging, setWantsStaging] = useState<boolean>();
  const { run, busy } = useCommand();
  const effects = useLive(async () => set && deploymentEffects(filesOf(set), open.tenantId), [set], {
    concerns: () => false,
    poll: true,
    quiet: true,
  });
  const check = useDelayed(async (signal) => (set && !lacks(REPLAY) ? newFindingsOf(set, signal) : []), [set], 0);
  const findings = check.data ?? [];

  async function send(way: Way) {
    if (fingerprintOf(await read()) !== fingerprintOf(set!)) {
      retry();
      throw new Error('The deployed versions have just changed. Review them, and deploy again.');
    }
    await deploy(set!, open, way);
  }

  const release = releaseOf(set?.members ?? []);
  const kept = set?.members.filter((one) => !release.includes(one)) ?? [];
  // What has been withheld so far should not reach all instances by default.
  const isWithheld = release.some((one) => withheldOriginOf(one, set!.marks));
  const isStaged = wantsStaging ?? isWithheld;
  const ending = isStaged ? [] : (effects.data ?? []);
  const hasWarnings =
    findings.length > 0 ||
    Boolean(set?.unread.length) ||
    release.some((one) => factsOf(one, set!.marks).some((fact) => fact.isWarning));
  const isRisky = hasWarnings || ending.length > 0 || (isWithheld && !isStaged);
  const verb = isStaged ? 'Stage' : 'Deploy';
  const isReady = set && !isStale && !check.isStale && Boolean(effects.data ?? effects.error);
  const mayRollOut = release.some((one) => isDifferent(one) && one.successions.some(({ replaced }) => replaced));
  const what = release.length > 1 ? `${release.length} files` : (release[0]?.file ?? open).name;
  return (
    <Dialog
      title={`Deploy ${what}${user().tenants.length > 1 ? ` to tenant ${open.tenantId}` : ''}`}
      confirm={isRisky ? `${verb} anyway` : verb}
      danger={isRisky}
      wide={mayRollOut}
      disabled={!isReady || busy}
      onConfirm={() => send(isStaged ? 'stage' : 'deploy')}
    >
      {error ? <p class="problem user-text">{explain(error)}</p> : !set && <Loading />}
      {set && (
        <>
          <SetSummary set={set} />
          {findings.length > 0 && <NewFindings findings={findings} />}
          {Boolean(check.error) && <p class="quiet user-text">The files are not checked. {explain(check.error)}</p>}
          {release.map((one) => (
            <MemberDifference key={one.file.id} set={set} member={one} />
          ))}
          {set.unread.length > 0 && (
            <p class="problem user-text">
              You cannot read these members of the release that you started from, so their changes are left out:{' '}
              {set.unread.join(', ')}
            </p>
          )}
          {set.attachments.length > 0 && (
            <p class="quiet user-text">
              Deployed with them, as they were:{' '}
              {set.attachments.map((one) => `${one.resourceName} (version ${one.version})`).join(', ')}
            </p>
          )}
          {kept.length > 0 && (
            <p class="quiet user-text">
              Unchanged, and not deployed again: {kept.map((one) => one.file.name).join(', ')}
            </p>
          )}
          <SetChoices set={set} open={open} />
        </>
      )}
      <div class="set-rollout">
        <StageChoice isStaged={isStaged} onChange={setWantsStaging} />
        {mayRollOut && !hasWarnings && (
          <Button disabled={!isReady} busy={busy} onClick={() => run('', () => send('roll out'))}>
            Stage and roll out to {FIRST_PERCENT} %
          </Button>
        )}
      </div>
      <Effects effects={ending} />
    </Dialog>
  );
}
