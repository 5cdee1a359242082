import { useState } from 'preact/hooks';
import { call } from '../../api/client';
import type { Deployment } from '../../api/types';
import { act } from '../../app/command';
import { DEPLOY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';
import { DeploymentWarnings } from './DeploymentWarnings';
import { openRollout, RolloutLinks, StageChoice } from './staging';

/** Such as "a.bpmn deployed; b.form unchanged". */
export function outcome(files: { name: string }[], { deployments, unchangedKeys = [], isStaged }: Deployment) {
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

async function deploy(files: File[], isStaged: boolean, show: (deployment?: Deployment) => void) {
  if (!files.length) return;
  const body = new FormData();
  for (const file of files) body.append('resources', file, file.name);
  body.append('tenantId', chosenTenant());
  if (isStaged) body.append('staged', 'true');
  show(undefined);
  await act('', async () => {
    const deployment = await call<Deployment>('POST', 'deployments', { body });
    show(deployment);
    notify(outcome(files, deployment));
    openRollout(deployment);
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
    if (event.type === 'drop') void deploy([...(event.dataTransfer?.files ?? [])], isStaged, setDeployed);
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
            deploy([...(input.files ?? [])], isStaged, setDeployed).finally(() => (input.value = ''))
          }
        />
        <strong>{isStaged ? 'Stage files' : 'Deploy files'}</strong>
        <span>
          Drop BPMN, DMN and form files here, or click to choose them. Add related files together to deploy them in one
          deployment.
        </span>
      </label>
      {deployed && <RolloutLinks deployment={deployed} />}
      {deployed && <DeploymentWarnings deployment={deployed} />}
    </>
  );
}
