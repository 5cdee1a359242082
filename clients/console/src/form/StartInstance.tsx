import { useRef, useState } from 'preact/hooks';
import { explain, get, post } from '../api/client';
import type { CreatedProcessInstance, Form, ProcessDefinition } from '../api/types';
import { go, to } from '../app/address';
import { mayOpen } from '../app/entrance';
import { useLive } from '../app/live';
import { CREATE_INSTANCE, READ_INSTANCE } from '../app/needs';
import { lacks, may } from '../app/user';
import { Dialog } from '../ui/Dialog';
import { Loading } from '../ui/Empty';
import { Field } from '../ui/Field';
import { VariablesField, variablesIn } from '../variables/VariablesField';
import { type FormHandle, FormView } from './FormView';
import { chooseVersion, targetOf } from './start-version';

export interface StartProps {
  definition: ProcessDefinition;
  /** The schema of a start form that stands in the model, of which `hasStartForm` does not tell. */
  embedded?: string;
  /** A rollout applies only to a start of the default version. */
  isDefault?: boolean;
  /** Not required if it is drawn by `show`. */
  onClose?: () => void;
}

/** A dialogue that starts an instance, by the start form if there is one, and leads to it. */
export function StartInstance({ definition, embedded, isDefault, onClose }: StartProps) {
  const { processDefinitionKey, processDefinitionId, tenantId, hasStartForm } = definition;
  const filled = useRef<FormHandle | null>(null);
  const [businessId, setBusinessId] = useState('');
  const [tags, setTags] = useState('');
  const around = useRef<HTMLDivElement>(null);
  const { data, error } = useLive(
    async (signal) => {
      // The server refuses the choice if the start form is not deployed. This version then starts with variables.
      const version = isDefault ? await chooseVersion(definition, signal).catch(() => undefined) : undefined;
      if (version) return { version, schema: version.form?.schema };
      if (!hasStartForm) return { schema: embedded };
      const form = await get<Form | null>(`process-definitions/${processDefinitionKey}/form`, signal);
      return { schema: form?.schema, isMissing: !form };
    },
    [processDefinitionKey],
    { concerns: () => false, quiet: true },
  );
  // A version that is deployed or drawn meanwhile does not take away what was typed.
  const first = useRef(data);
  const shown = (first.current ??= data);
  const version = shown?.version;

  async function start(dialog: HTMLFormElement) {
    const variables = shown?.schema ? (await filled.current?.submit(tenantId))?.variables : variablesIn(dialog);
    if (!variables) return false;
    const { processInstanceKey } = await post<CreatedProcessInstance>('process-instances', {
      ...(version ? await targetOf(definition, version) : { processDefinitionKey }),
      tenantId,
      variables,
      businessId: businessId.trim() || undefined,
      tags: tags.split(/[\s,]+/).filter(Boolean),
    });
    if (mayOpen('instance') && may(READ_INSTANCE, processDefinitionId)) go(to(['instance', processInstanceKey]));
    return true;
  }

  return (
    <Dialog
      title={`Start ${definition.name || processDefinitionId}`}
      confirm="Start"
      done="Started"
      disabled={lacks(CREATE_INSTANCE, processDefinitionId) ?? !shown}
      wide={shown ? !!shown.schema : hasStartForm || !!embedded}
      onConfirm={start}
      onClose={onClose}
    >
      {version && version.processDefinitionKey !== processDefinitionKey && (
        <p>The rollout has chosen version {version.processDefinitionVersion}.</p>
      )}
      <div ref={around}>
        {shown?.schema ? (
          <FormView
            schema={shown.schema}
            handle={filled}
            onSubmit={() => around.current?.closest('form')?.requestSubmit()}
          />
        ) : shown ? (
          <VariablesField label={shown.isMissing ? 'Variables (the start form is not deployed)' : 'Variables'} />
        ) : error ? (
          <p class="problem user-text">{explain(error)}</p>
        ) : (
          <Loading />
        )}
      </div>
      <Field label="Business ID" hint="Optional. Your own identifier for this instance, such as an order number">
        <input value={businessId} onInput={(event) => setBusinessId(event.currentTarget.value)} />
      </Field>
      <Field label="Tags" hint="Optional, separated by commas">
        <input value={tags} onInput={(event) => setTags(event.currentTarget.value)} />
      </Field>
    </Dialog>
  );
}
