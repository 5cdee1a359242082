// The dialogs in which a step gets its variables.
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { DraftStep } from '../../api/types';
import type { DocumentReference } from '../../form/files';
import { type FormHandle, FormView } from '../../form/FormView';
import type { Variables } from '../../form/values';
import { Dialog } from '../../ui/Dialog';
import { Loading } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import type { Editing } from '../editing';
import { type FormSource, schemaOf } from './draft';
import { fieldsOf, formIn, rootOf } from './fields';
import { verbOf } from './steps';

interface StepDialogProps {
  title: string;
  /** One or more, to choose from. */
  steps: DraftStep[];
  /** The variables that the element sees. */
  input?: Variables;
  onTake: (step: DraftStep, variables: Variables) => void;
}

export function StepDialog({ title, steps, input = {}, onTake }: StepDialogProps) {
  const [chosen, setChosen] = useState(0);
  const step = steps[chosen]!;
  return (
    <Dialog title={title} confirm={verbOf(step)} onConfirm={(form) => onTake(step, variablesIn(form))}>
      {steps.length > 1 && (
        <Field label="Step">
          <select value={chosen} onChange={(event) => setChosen(Number(event.currentTarget.value))}>
            {steps.map((one, at) => (
              <option key={at} value={at}>
                {verbOf(one)}
              </option>
            ))}
          </select>
        </Field>
      )}
      <VariablesField initial="" />
      {Object.keys(input).length > 0 && (
        <details>
          <summary>Input variables</summary>
          <pre class="value mono" tabIndex={0}>
            {JSON.stringify(input, null, 2)}
          </pre>
        </details>
      )}
    </Dialog>
  );
}

interface FormDialogProps {
  title: string;
  confirm: string;
  source: FormSource;
  editing: Editing;
  variables: Variables;
  /** @param fields those of the form that belong to the variables, as paths with dots */
  onSubmit: (variables: Variables, fields: string[]) => void;
}

/** A run stores nothing, so the reference describes a picked file without leading to it. */
const describeFile = async ({ name, type, size }: File): Promise<DocumentReference> => ({
  ...{ 'camunda.document.type': 'camunda' },
  documentId: name,
  metadata: { fileName: name, contentType: type, size },
});

export function FormDialog({ title, confirm, source, editing, variables, onSubmit }: FormDialogProps) {
  const [form, setForm] = useState<{ schema?: string; problem?: string }>({});
  const filled = useRef<FormHandle | null>(null);
  const around = useRef<HTMLDivElement>(null);
  useEffect(() => {
    schemaOf(source, editing).then(
      (schema) => setForm({ schema }),
      (error: unknown) => setForm({ problem: explain(error) }),
    );
  }, []);
  async function submit() {
    const submission = await filled.current?.submit();
    if (!submission) return false;
    const fields = fieldsOf(formIn(form.schema!)).filter((path) => Object.hasOwn(submission.variables, rootOf(path)));
    return onSubmit(submission.variables, [...new Set(fields)]);
  }
  return (
    <Dialog title={title} confirm={confirm} disabled={!form.schema} wide onConfirm={submit}>
      <div ref={around}>
        {form.schema ? (
          <FormView
            schema={form.schema}
            variables={variables}
            handle={filled}
            takesFocus
            store={describeFile}
            onSubmit={() => around.current?.closest('form')?.requestSubmit()}
          />
        ) : form.problem ? (
          <p class="problem user-text">{form.problem}</p>
        ) : (
          <Loading />
        )}
      </div>
    </Dialog>
  );
}
