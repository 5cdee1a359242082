// How a run begins: its start event and variables.
import { useMemo, useRef } from 'preact/hooks';
import { explain } from '../../api/client';
import { REPLAY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import type { Variables } from '../../form/values';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { variablesIn } from '../../variables/VariablesField';
import type { Editing } from '../editing';
import { FormDialog } from './dialogs';
import type { Start } from './draft';
import { startsOfInstances } from './real';
import { RealChoice, SampleField } from './SampleFields';
import { asText, useRunState } from './session';
import { suggestedFor } from './suggest';

interface StartFormProps {
  editing: Editing;
  starts: Start[];
  start: Start;
  /** @param formFields those of the start form, if it was filled in */
  onStart: (variables: Variables, formFields?: string[]) => void;
}

export function StartForm({ editing, starts, start, onStart }: StartFormProps) {
  const { draft, others, tenantId } = editing;
  const [{ sample }, update] = useRunState(editing);
  const suggested = useMemo(
    () => (sample ? '' : asText(suggestedFor(draft.text, start.processId, others))),
    [!sample, draft.text, start.processId, others],
  );
  const form = useRef<HTMLFormElement>(null);
  function withTyped(then: (typed: Variables) => void) {
    try {
      then(variablesIn(form.current!));
    } catch (error) {
      notify(explain(error), true);
    }
  }
  // Suggested values are only placeholders, so they do not fill in the form.
  const openForm = (typed: Variables) =>
    show(
      <FormDialog
        title={start.label}
        confirm="Start"
        source={start.form!}
        editing={editing}
        variables={sample ? typed : {}}
        onSubmit={(entered, fields) => {
          const variables = { ...typed, ...entered };
          update({ sample: { text: asText(variables), missing: sample?.missing } });
          onStart(variables, fields);
        }}
      />,
    );
  return (
    <form ref={form} class="run-start" onSubmit={(event) => event.preventDefault()}>
      <SampleField
        label="Start variables"
        sample={sample ?? { text: suggested }}
        hint={suggested ? 'The process reads these variables. Enter their values as JSON.' : undefined}
        onChange={(sample) => update({ sample })}
      />
      <RealChoice
        source={startsOfInstances(start.processId, tenantId)}
        isShown
        onRead={(sample) => update({ sample })}
      />
      <div class="form">
        {starts.length > 1 && (
          <Field label="Start event">
            <select
              value={starts.indexOf(start)}
              onChange={(event) => update({ chosenId: starts[Number(event.currentTarget.value)]!.id })}
            >
              {starts.map(({ id, label }, at) => (
                <option key={id} value={at}>
                  {label}
                </option>
              ))}
            </select>
          </Field>
        )}
        <p class="quiet">
          Runs the draft on Skep's engine, one step at a time. Nothing is deployed, and no worker or connector is
          called.
        </p>
        <div class="actions">
          <Button kind="primary" disabled={lacks(REPLAY)} onClick={() => withTyped(onStart)}>
            Start
          </Button>
          {start.form && (
            <Button disabled={lacks(REPLAY)} onClick={() => withTyped(openForm)}>
              Open start form
            </Button>
          )}
        </div>
      </div>
    </form>
  );
}
