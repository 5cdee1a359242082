import { useState } from 'preact/hooks';
import { decode } from '../../api/encoding';
import type { Deployment } from '../../api/types';
import { act } from '../../app/command';
import { DEPLOY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';
import { DeploymentWarnings } from './DeploymentWarnings';
import { deploymentEffects, Effects } from './effects';
import { heldBack, openRelease, ReleaseOutcome, sendFiles, StageChoice } from './staging';

/** Such as "a.bpmn deployed; b.form unchanged". */
export function outcome(files: { name: string }[], deployment: Deployment) {
  const { deployments, unchangedKeys = [], isStaged } = deployment;
  if (heldBack(deployment)) return `${heldBack(deployment)}: ${files.map((file) => file.name).join(', ')}`;
  if (isStaged === false) return 'Nothing was staged, because the files equal the default versions';
  const unchanged = new Set<string>();
  const changed = new Set<string>();
  for (const { processDefinition: process, decisionRequirements: decisions, form, resource } of deployments) {
    const key =
      process?.processDefinitionKey ?? decisions?.decisionRequirementsKey ?? form?.formKey ?? resource?.resourceKey;
    const name = (process ?? decisions ?? form ?? resource)?.resourceName;
    if (key && name) (unchangedKeys.includes(key) ? unchanged : changed).add(name);
  }
  const names = files.map((file) => file.name);
  const same = names.filter((name) => unchanged.has(name) && !changed.has(name));
  const fresh = names.filter((name) => !same.includes(name));
  const verb = isStaged ? 'staged' : 'deployed';
  return [fresh.length && `${fresh.join(', ')} ${verb}`, same.length && `${same.join(', ')} unchanged`]
    .filter(Boolean)
    .join('; ');
}

type OnDeployed = (deployment?: Deployment) => void;

async function deploy(files: File[], tenantId: string, isStaged: boolean, onDeployed: OnDeployed) {
  const body = new FormData();
  for (const file of files) body.append('resources', file, file.name);
  body.append('tenantId', tenantId);
  const deployment = await sendFiles(body, isStaged);
  onDeployed(deployment);
  notify(outcome(files, deployment), Boolean(heldBack(deployment)));
  openRelease(deployment);
}

/** The text is empty for a file that cannot be read, which the server then rejects. */
async function textFileOf(file: File) {
  const text = await file
    .arrayBuffer()
    .then((bytes) => decode(new Uint8Array(bytes)).text)
    .catch(() => '');
  return { name: file.name, text };
}

interface WarningProps {
  files: File[];
  ending: string[];
  onConfirm: (isStaged: boolean) => Promise<void>;
}

function RolloutWarning({ files, ending, onConfirm }: WarningProps) {
  const [isStaged, setStaged] = useState(false);
  return (
    <Dialog
      title={`Deploy ${files.length > 1 ? counted(files.length, 'file') : files[0]?.name}`}
      confirm={isStaged ? 'Stage' : 'Deploy anyway'}
      danger={!isStaged}
      onConfirm={() => onConfirm(isStaged)}
    >
      <Effects effects={ending} />
      <StageChoice isStaged={isStaged} onChange={setStaged} />
    </Dialog>
  );
}

/** Deploys at once, unless that ends a rollout. */
async function upload(files: File[], isStaged: boolean, onDeployed: OnDeployed) {
  if (!files.length) return;
  const tenantId = chosenTenant();
  const send = (asStaged: boolean) => deploy(files, tenantId, asStaged, onDeployed);
  onDeployed(undefined);
  await act('', async () => {
    const ending = isStaged ? [] : await deploymentEffects(await Promise.all(files.map(textFileOf)), tenantId);
    if (ending.length) show(<RolloutWarning files={files} ending={ending} onConfirm={send} />);
    else await send(isStaged);
  });
}

/** Takes files that are dropped on it or chosen, as one deployment. */
export function DeployArea() {
  const [isOver, setIsOver] = useState(false);
  const [deployed, setDeployed] = useState<Deployment>();
  const [isStaged, setStaged] = useState(false);
  const reason = lacks(DEPLOY, '*');
  if (reason) return <p class="quiet">You cannot deploy files. {reason}</p>;

  const drag = (over: boolean) => (event: DragEvent) => {
    event.preventDefault();
    setIsOver(over);
    if (event.type === 'drop') void upload([...(event.dataTransfer?.files ?? [])], isStaged, setDeployed);
  };
  return (
    <>
      <TenantChoice label="Deploy to tenant" />
      <StageChoice isStaged={isStaged} onChange={setStaged} />
      <label
        class={`drop ${isOver ? 'over' : ''}`}
        onDragOver={drag(true)}
        onDragLeave={drag(false)}
        onDrop={drag(false)}
      >
        <input
          type="file"
          multiple
          onChange={({ currentTarget: input }) =>
            upload([...(input.files ?? [])], isStaged, setDeployed).finally(() => (input.value = ''))
          }
        />
        <strong>{isStaged ? 'Stage files' : 'Deploy files'}</strong>
        <span>
          Drop BPMN, DMN and form files here, or click to choose them. Add related files together to deploy them in one
          deployment.
        </span>
      </label>
      {deployed && <ReleaseOutcome deployment={deployed} />}
      {deployed && <DeploymentWarnings deployment={deployed} />}
    </>
  );
}
