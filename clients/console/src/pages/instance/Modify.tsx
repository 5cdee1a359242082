// The steps of a modification, and what they would do.
import { useState } from 'preact/hooks';
import { post } from '../../api/client';
import { useCommand } from '../../app/command';
import { elementsOf, nameIn } from '../../diagram/model';
import { DryRun } from '../../migration/DryRun';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import { instructionsOf, lacksActivation, type Modification } from './modification';
import type { Standing } from './standing';

export interface ModifyProps {
  standing: Standing;
  modification: Modification;
  /** Null ends it. */
  onChange: (modification: Modification | null) => void;
  /** As a click on the diagram. */
  onChoose: (elementId: string) => void;
}

const MOST_CHARS = 80;

function excerpt(value: unknown) {
  const json = JSON.stringify(value);
  return json.length > MOST_CHARS ? `${json.slice(0, MOST_CHARS)}…` : json;
}

export function Modify({ standing: { instance, model }, modification, onChange, onChoose }: ModifyProps) {
  const { steps, chosen, variables = {} } = modification;
  const { run, busy } = useCommand();
  const [listed, setListed] = useState('');
  const [isEditing, setEditing] = useState(false);
  const names = Object.keys(variables);
  const isIncomplete = lacksActivation(modification);
  const name = (id: string) => nameIn(model, id);
  const path = `process-instances/${instance.processInstanceKey}/modification`;
  const body = instructionsOf(modification);
  const choices = (model ? elementsOf(model) : []).filter(({ type }) => !/^(start|boundary)Event$/.test(type));
  const others = steps.filter(({ from }) => !from || from !== chosen);

  async function apply() {
    if (await run('Instance modified', () => post(path, body))) onChange(null);
  }

  return (
    <section class="card modify" aria-labelledby="modify">
      <h2 id="modify">Modify</h2>
      <p aria-live="polite">
        {chosen
          ? `Choose where ${name(chosen)} moves to.`
          : 'Click an active element to move or cancel it, or an inactive element to start it.'}
      </p>
      <div class="modify-choice">
        <Field label="Or select from the list">
          <select value={listed} onChange={({ currentTarget }) => setListed(currentTarget.value)}>
            <option value="">Element</option>
            {choices.map(({ id }) => (
              <option key={id} value={id}>
                {name(id)}
              </option>
            ))}
          </select>
        </Field>
        <Button disabled={!listed} onClick={() => onChoose(listed)}>
          Choose
        </Button>
      </div>
      {chosen && (
        <div>
          <Button
            onClick={() => onChange({ ...modification, steps: [...others, { from: chosen, to: null }], chosen: null })}
          >
            Cancel it instead
          </Button>
        </div>
      )}
      {steps.length > 0 && (
        <ol>
          {steps.map(({ from, to }, at) => (
            <li key={at}>
              {from && to
                ? `Move from ${name(from)} to ${name(to)}`
                : to
                  ? `Start ${name(to)}`
                  : `Cancel ${name(from!)}`}
              <Button kind="plain" onClick={() => onChange({ ...modification, steps: steps.toSpliced(at, 1) })}>
                Undo
              </Button>
            </li>
          ))}
        </ol>
      )}
      {names.map((one) => (
        <p key={one} class="user-text">
          Set <span class="mono">{one}</span> to <span class="mono">{excerpt(variables[one])}</span>
        </p>
      ))}
      {isIncomplete && <p class="hint wrong">To set variables, also move or start an element.</p>}
      {isEditing && (
        <Dialog
          title="Set variables"
          confirm="Add to modification"
          onClose={() => setEditing(false)}
          onConfirm={(form) => onChange({ ...modification, variables: variablesIn(form) })}
        >
          <p>
            These variables are set on the process instance when you apply the modification. Others keep their values.
          </p>
          <VariablesField initial={JSON.stringify(variables, null, 2)} />
        </Dialog>
      )}
      {steps.length > 0 && <DryRun path={path} body={body} nameOf={name} />}
      <div class="actions">
        <Button kind="primary" busy={busy} disabled={!steps.length || isIncomplete} onClick={apply}>
          Apply
        </Button>
        <Button onClick={() => setEditing(true)}>Set variables</Button>
        <Button kind="plain" onClick={() => onChange(null)}>
          Discard
        </Button>
      </div>
    </section>
  );
}
