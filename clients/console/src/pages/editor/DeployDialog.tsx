// Deploys a draft, and other drafts with it, after it has said which versions they follow.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { Deployment, RolloutStatus } from '../../api/types';
import { go, to } from '../../app/address';
import { useLive } from '../../app/live';
import { notify } from '../../app/notice';
import { user } from '../../app/user';
import { LazyDifference } from '../../difference/LazyDifference';
import { useDelayed } from '../../editor/useDelayed';
import { markOf, useRollouts } from '../../rollout/statuses';
import { Dialog, show } from '../../ui/Dialog';
import { areEarlier } from '../../ui/EarlierRules';
import { Loading } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { when } from '../../ui/format';
import { outcome } from '../processes/DeployArea';
import { DeploymentWarnings } from '../processes/DeploymentWarnings';
import { deploymentEffects, Effects } from '../processes/effects';
import { heldBack, openRelease, ReleaseOutcome, sendFiles, StageChoice } from '../processes/staging';
import { mayRead, type Succession, successionsOf } from './deployed';
import { discardDraft, findDraft } from './drafts';
import { bytesOf, idsOf, isChanged, linkOfVersion, type ModelFile } from './file';

function describe(file: ModelFile, { id, state, latest, otherFile }: Succession, rollouts: RolloutStatus[]) {
  if (state === 'unknown') return `You are not permitted to see whether ${id} has a newer version.`;
  if (!latest) return `This will be the first version of ${id}.`;
  const mark = markOf(rollouts, latest.resourceKey);
  const fact = mark?.isWithheld
    ? `The newest version of ${id} is ${latest.version} (${mark.label.toLowerCase()})`
    : `The latest version of ${id} is ${latest.version}${otherFile ? ` in ${otherFile}` : ''}`;
  if (state === 'current') return `${fact}.`;
  const by = latest.deployedBy ? ` by ${latest.deployedBy}` : '';
  const deployed = latest.deploymentTime ? `, deployed${by} at ${when(latest.deploymentTime)}` : '';
  const start = file.version && !otherFile ? `is based on version ${file.version.number}` : 'was not opened from it';
  return `${fact}${deployed}. Your draft ${start}, and may undo its changes.`;
}

/** Any edit gives a file the current rules, even a moved shape. */
const rulesChange = (file: ModelFile, { latest, latestText }: Succession) =>
  areEarlier(latest?.rules) && latestText !== file.text && !file.text.includes('skep.rules')
    ? ` It has the rules of ${latest?.rules}. An edited file gets the current rules, which can change its results, unless it sets the property skep.rules.`
    : '';

const latestKeys = (all: Succession[] = []) => all.map((one) => one.latest?.resourceKey).join();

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

async function deploy(files: ModelFile[], isStaged: boolean) {
  const [first] = files as [ModelFile];
  const body = new FormData();
  for (const file of files) body.append('resources', new Blob([bytesOf(file)]), file.name);
  body.append('tenantId', first.tenantId);
  const deployment = await sendFiles(body, isStaged);
  const isIgnored = deployment.release?.outcome === 'IGNORED';
  // Another tab may have changed a draft meanwhile.
  const finished = files.filter(({ id, text }) => !isIgnored && (findDraft(id)?.text ?? text) === text);
  if (finished.includes(first)) go(linkAfter(first, deployment), true);
  for (const { id } of finished) discardDraft(id);
  const hasWarnings = Boolean(deployment.warnings?.length);
  if (openRelease(deployment) || !(hasWarnings || deployment.release)) return notify(outcome(files, deployment));
  show(
    <Dialog
      title={
        heldBack(deployment) ?? `${deployment.isStaged ? 'Staged' : 'Deployed'}${hasWarnings ? ' with warnings' : ''}`
      }
      wide={hasWarnings}
    >
      <p class="user-text">{outcome(files, deployment)}</p>
      <ReleaseOutcome deployment={deployment} />
      <DeploymentWarnings deployment={deployment} />
    </Dialog>,
  );
}

/** The first file is the open one. The others are deployed if the user selects them. */
export function DeployDialog({ files }: { files: ModelFile[] }) {
  const [first, ...others] = files as [ModelFile, ...ModelFile[]];
  const [chosen, setChosen] = useState([first]);
  const [known, setKnown] = useState<Map<ModelFile, Succession[]>>();
  const [isStaged, setStaged] = useState(false);
  const rollouts = useRollouts(chosen.some((file) => file.kind === 'bpmn'));
  const effects = useLive(() => deploymentEffects(chosen, first.tenantId), [chosen], {
    concerns: () => false,
    poll: true,
    quiet: true,
  });
  async function look() {
    const now = new Map(await Promise.all(files.map(async (file) => [file, await successionsOf(file)] as const)));
    setKnown(now);
    return now;
  }
  const { error: failure } = useDelayed(look, [], 0);

  async function confirm() {
    const now = await look();
    if (chosen.some((file) => latestKeys(now.get(file)) !== latestKeys(known?.get(file))))
      throw new Error('The deployed versions have just changed. Review them, and deploy again.');
    await deploy(chosen, isStaged);
  }

  const compared = known?.get(first)?.find((one) => one.latestText);
  const lossOf = (file: ModelFile) => isChanged(file) && file.loss;
  const ending = isStaged ? [] : (effects.data ?? []);
  const isRisky =
    ending.length > 0 ||
    chosen.some((file) => lossOf(file) || known?.get(file)?.some((one) => one.state === 'outdated'));
  const verb = isStaged ? 'Stage' : 'Deploy';
  const facts = (file: ModelFile) => (
    <>
      {known?.get(file)?.map((one, at) => (
        <p key={at} class={`user-text ${one.state === 'outdated' ? 'problem' : 'quiet'}`}>
          {describe(file, one, rollouts) + rulesChange(file, one)}
        </p>
      ))}
      {lossOf(file) && <p class="problem user-text">{file.loss}</p>}
    </>
  );
  return (
    <Dialog
      title={`Deploy ${first.name}${user().tenants.length > 1 ? ` to tenant ${first.tenantId}` : ''}`}
      confirm={isRisky ? `${verb} anyway` : verb}
      danger={isRisky}
      wide={!!compared}
      disabled={!known || !(effects.data ?? effects.error)}
      onConfirm={confirm}
    >
      {failure ? <p class="problem user-text">{explain(failure)}</p> : known ? <div>{facts(first)}</div> : <Loading />}
      {compared?.latest && compared.latestText && (
        <LazyDifference
          kind={first.kind}
          before={compared.latestText}
          after={first.text}
          titles={[compared.otherFile ?? `Version ${compared.latest.version}`, 'Draft']}
        />
      )}
      {others.length > 0 && (
        <fieldset class="editor-others">
          <legend>Deploy other drafts with it</legend>
          {others.map((file) => (
            <div key={file.id}>
              <Field label={file.name} inline>
                <input
                  type="checkbox"
                  checked={chosen.includes(file)}
                  onChange={() =>
                    setChosen(chosen.includes(file) ? chosen.filter((one) => one !== file) : [...chosen, file])
                  }
                />
              </Field>
              {chosen.includes(file) && facts(file)}
            </div>
          ))}
        </fieldset>
      )}
      <StageChoice isStaged={isStaged} onChange={setStaged} />
      <Effects effects={ending} />
    </Dialog>
  );
}
