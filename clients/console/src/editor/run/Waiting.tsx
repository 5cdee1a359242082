// What a run waits for, with a button for each possible step.
import type { DraftRun, DraftStep, DraftWait } from '../../api/types';
import type { Variables } from '../../form/values';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { count } from '../../ui/format';
import type { Editing } from '../editing';
import { FormDialog, StepDialog } from './dialogs';
import { embeddedForm } from './draft';
import { IncidentCause } from './Explanations';
import { describe, type Taken, taken, takesVariables, verbOf } from './steps';

interface Props {
  editing: Editing;
  /** Of the started instance. */
  processId: string;
  /** Of the run's clock. */
  time: string;
  busy: boolean;
  onTake: (step: Taken) => void;
}

export function Waiting({ run, ...props }: Props & { run: DraftRun }) {
  const { waiting, waitingCount, state } = run;
  if (!waiting.length)
    return (
      <p class="quiet">
        {state === 'ACTIVE'
          ? 'The instance has not ended, but no job, task, message, signal or timer can continue it.'
          : 'The instance has ended.'}
      </p>
    );
  return (
    <ul class="run-rows">
      {waiting.map((wait) => (
        <Row key={JSON.stringify([wait.kind, wait.elementId, wait.steps[0]])} wait={wait} {...props} />
      ))}
      {waitingCount > waiting.length && <li class="quiet">and {count(waitingCount - waiting.length)} more</li>}
    </ul>
  );
}

function Row({ wait, editing, processId, time, busy, onTake }: Props & { wait: DraftWait }) {
  const { kind, elementId, processDefinitionId, formId, variables, steps } = wait;
  const index = steps[0]?.index ?? 1;
  const name = `${processDefinitionId === processId ? '' : `${processDefinitionId}: `}${wait.elementName}${index > 1 ? ` (${index})` : ''}`;
  const form =
    kind !== 'USER_TASK' ? null : formId ? { formId } : embeddedForm(editing, processDefinitionId, elementId);
  const withVariables = steps.filter(takesVariables);
  const take = (step: DraftStep, given?: Variables) => onTake(taken(step, name, given));
  const openForm = () =>
    show(
      <FormDialog
        title={name}
        confirm="Complete"
        source={form!}
        editing={editing}
        variables={variables}
        onSubmit={(given, formFields) => take({ ...steps[0]!, formFields }, given)}
      />,
    );
  return (
    <li>
      <div class="run-subject">
        <strong>{name}</strong>{' '}
        <span class={`user-text ${kind === 'INCIDENT' ? 'wrong' : 'quiet'}`}>{describe(wait, time)}</span>
      </div>
      <div class="actions" role="group" aria-label={name}>
        {form && (
          <Button kind="primary" busy={busy} onClick={openForm}>
            Open form
          </Button>
        )}
        {steps
          .filter(({ action }) => action !== 'SET')
          .map((step) => (
            <Button key={verbOf(step)} busy={busy} onClick={() => take(step)}>
              {verbOf(step)}
            </Button>
          ))}
        {withVariables.length > 0 && (
          <Button
            kind="plain"
            busy={busy}
            onClick={() => show(<StepDialog title={name} steps={withVariables} input={variables} onTake={take} />)}
          >
            {kind === 'INCIDENT' ? 'Fix variables' : 'With variables'}
          </Button>
        )}
      </div>
      {wait.incident && <IncidentCause incident={wait.incident} message={wait.detail} />}
    </li>
  );
}
