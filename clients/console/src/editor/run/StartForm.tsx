// How a run begins: its start event and variables.
import { REPLAY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { explain } from '../../api/client';
import type { Variables } from '../../form/values';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import type { Editing } from '../editing';
import { FormDialog } from './dialogs';
import type { Start } from './draft';
import { useRef } from 'preact/hooks';

interface StartFormProps {
  editing: Editing;
  starts: Start[];
  start: Start;
  /** Those of the previous run. */
  variables: Variables;
  onChoose: (start: Start) => void;
  onStart: (variables: Variables) => void;
}

export function StartForm({ editing, starts, start, variables, onChoose, onStart }: StartFormProps) {
  const form = useRef<HTMLFormElement>(null);
  function withTyped(then: (typed: Variables) => void) {
    try {
      then(variablesIn(form.current!));
    } catch (error) {
      notify(explain(error), true);
    }
  }
  const openForm = (typed: Variables) =>
    show(
      <FormDialog
        title={start.label}
        confirm="Start"
        source={start.form!}
        editing={editing}
        variables={typed}
        onSubmit={(entered) => onStart({ ...typed, ...entered })}
      />,
    );
  return (
    <form ref={form} class="run-start" onSubmit={(event) => event.preventDefault()}>
      <VariablesField
        label="Start variables"
        initial={Object.keys(variables).length ? JSON.stringify(variables, null, 2) : ''}
      />
      <div class="form">
        {starts.length > 1 && (
          <Field label="Start event">
            <select
              value={starts.indexOf(start)}
              onChange={(event) => onChoose(starts[Number(event.currentTarget.value)]!)}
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
