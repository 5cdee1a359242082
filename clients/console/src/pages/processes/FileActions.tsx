// What can be done with one deployed version.
import { explain, get, post, request, search } from '../../api/client';
import type { DecisionDefinition, DeployedFile, ProcessDefinition } from '../../api/types';
import { go, to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { CREATE_INSTANCE, deleteResource, READ_DECISION, READ_PROCESS, READ_RESOURCE } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks, may } from '../../app/user';
import { modelOf } from '../../diagram/models';
import { embeddedStartForm } from '../../form/embedded';
import { rolloutLink } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { deletionEffects, Effects } from './effects';
import { fileOf, isDeleted, type Kind, nameOf } from './files';

const titleOf = (file: DeployedFile) => `${nameOf(file)}, version ${file.version}`;

async function look(file: DeployedFile) {
  const key = file.resourceKey;
  if (file.kind === 'DECISIONS') {
    const { items } = await search<DecisionDefinition>('decision-definitions', {
      filter: { decisionRequirementsKey: key },
      limit: 1,
    });
    if (!items[0]) throw new Error('This file has no decision.');
    return go(to(['decision-definition', items[0].decisionDefinitionKey]));
  }
  const content =
    file.kind === 'FORM'
      ? await import('../../form/FormPreview').then(({ FormPreview }) => <FormPreview formKey={key} />)
      : await import('../../diagram/Diagram').then(({ Diagram }) => (
          <div class="card file-diagram">
            <Diagram definitionKey={key} processId={file.resourceId} label={titleOf(file)} />
          </div>
        ));
  show(
    <Dialog title={titleOf(file)} wide>
      {content}
    </Dialog>,
  );
}

export async function startInstance(file: Pick<DeployedFile, 'resourceKey' | 'resourceId'>) {
  const asDefault = { processDefinitionKey: file.resourceKey, isLatestVersion: true };
  const [{ StartInstance }, definition, model, { items }] = await Promise.all([
    import('../../form/StartInstance'),
    get<ProcessDefinition>(`process-definitions/${file.resourceKey}`),
    modelOf(file.resourceKey, file.resourceId),
    search<ProcessDefinition>('process-definitions', { filter: asDefault, limit: 1 }),
  ]);
  const embedded = model && !definition.hasStartForm ? embeddedStartForm(model.xml, model.processId) : undefined;
  const isDefault = items.some((one) => !isDeleted(fileOf(one)));
  show(<StartInstance definition={definition} embedded={embedded} isDefault={isDefault} />);
}

async function save(file: DeployedFile) {
  const response = may(READ_RESOURCE, file.resourceId)
    ? await request('GET', `deployed-files/${file.resourceKey}/content`, { accept: 'application/octet-stream' })
    : await request('GET', `process-definitions/${file.resourceKey}/xml`, { text: true });
  download(file.resourceName.replace(/^.*[/\\]/, '') || file.resourceId, await response.blob());
}

const CONSEQUENCES: Record<Kind, string> = {
  PROCESS:
    'No new instances of this version can be started. A version with running instances cannot be deleted: cancel or migrate them first.',
  DECISIONS: 'The decisions of this version can no longer be evaluated. Tasks that require them raise an incident.',
  FORM: 'Tasks that use this version lose their form. New tasks that require it raise an incident.',
  OTHER: 'Tasks that require this version raise an incident.',
};
const DELETIONS: Record<Kind, string> = {
  PROCESS: 'DELETE_PROCESS',
  DECISIONS: 'DELETE_DRD',
  FORM: 'DELETE_FORM',
  OTHER: 'DELETE_RESOURCE',
};
/** The editor's parameter for the key. */
const EDITED: Partial<Record<Kind, string>> = { PROCESS: 'process', DECISIONS: 'decision', FORM: 'form' };
const HISTORIES: Partial<Record<Kind, string>> = {
  PROCESS: 'Also delete its finished instances from the history',
  DECISIONS: 'Also delete its evaluations from the history',
};

function Deletion({ file }: { file: DeployedFile }) {
  const { data: effects, error } = useLive((signal) => deletionEffects(file.resourceKey, signal), [file.resourceKey], {
    concerns: () => false,
    poll: true,
    quiet: true,
  });
  const remove = (form: HTMLFormElement) =>
    post(`resources/${file.resourceKey}/deletion`, {
      deleteHistory: new FormData(form).has('history'),
      rejectIfRunning: file.kind === 'PROCESS',
    });
  return (
    <Dialog
      title={`Delete ${titleOf(file)}`}
      confirm="Delete this version"
      done={`${titleOf(file)} deleted`}
      danger
      disabled={!effects && !error}
      onConfirm={remove}
    >
      <p>{CONSEQUENCES[file.kind]} A deletion cannot be undone.</p>
      <Effects
        effects={effects ?? (error ? [`Whether this ends a rollout could not be checked. ${explain(error)}`] : [])}
      />
      {HISTORIES[file.kind] && (
        <Field label={HISTORIES[file.kind]} inline>
          <input type="checkbox" name="history" />
        </Field>
      )}
    </Dialog>
  );
}

export function FileActions({ file, isOther }: { file: DeployedFile; isOther?: boolean }) {
  const doing = (action: (file: DeployedFile) => Promise<void>) => () =>
    action(file).catch((error) => notify(explain(error), true));
  const edited = EDITED[file.kind];
  const unseen =
    file.kind === 'PROCESS'
      ? lacks(READ_PROCESS, file.resourceId)
      : file.kind === 'DECISIONS'
        ? lacks(READ_DECISION)
        : undefined;
  return (
    <div class="file-actions">
      {file.kind === 'PROCESS' && !isOther && !isDeleted(file) && !unseen && (
        <a class="button plain" href={rolloutLink({ processDefinitionId: file.resourceId, tenantId: file.tenantId })}>
          Rollout
        </a>
      )}
      {file.kind !== 'OTHER' && (
        <Button kind="plain" disabled={unseen} onClick={doing(look)}>
          {file.kind === 'PROCESS' ? 'Diagram' : 'Show'}
        </Button>
      )}
      {edited && mayOpen('editor') && (
        <a class="button plain" href={to('editor', { [edited]: file.resourceKey })}>
          Edit
        </a>
      )}
      <Button kind="plain" onClick={doing(save)}>
        Download
      </Button>
      {!isDeleted(file) && (
        <Button
          kind="plain"
          disabled={lacks(deleteResource(DELETIONS[file.kind]), file.resourceId)}
          onClick={() => show(<Deletion file={file} />)}
        >
          Delete
        </Button>
      )}
      {!isDeleted(file) && file.kind === 'PROCESS' && (
        <Button disabled={lacks(CREATE_INSTANCE, file.resourceId) ?? unseen} onClick={doing(startInstance)}>
          Start
        </Button>
      )}
    </div>
  );
}
