// The steps of a modification, and what they would do.
import { useState } from 'preact/hooks';
import { post } from '../../api/client';
import { useCommand } from '../../app/command';
import { elementsOf, nameIn } from '../../diagram/model';
import { DryRun } from '../../migration/DryRun';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { instructionsOf, type Modification } from './modification';
import type { Standing } from './standing';

export interface ModifyProps {
  standing: Standing;
  modification: Modification;
  /** Null ends it. */
  onChange: (modification: Modification | null) => void;
  /** As a click on the diagram. */
  onChoose: (elementId: string) => void;
}

export function Modify({ standing: { instance, model }, modification, onChange, onChoose }: ModifyProps) {
  const { steps, chosen } = modification;
  const { run, busy } = useCommand();
  const [listed, setListed] = useState('');
  const name = (id: string) => nameIn(model, id);
  const path = `process-instances/${instance.processInstanceKey}/modification`;
  const body = instructionsOf(steps);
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
          <Button onClick={() => onChange({ steps: [...others, { from: chosen, to: null }], chosen: null })}>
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
              <Button kind="plain" onClick={() => onChange({ chosen, steps: steps.toSpliced(at, 1) })}>
                Undo
              </Button>
            </li>
          ))}
        </ol>
      )}
      {steps.length > 0 && <DryRun path={path} body={body} nameOf={name} />}
      <div class="actions">
        <Button kind="primary" busy={busy} disabled={!steps.length} onClick={apply}>
          Apply
        </Button>
        <Button kind="plain" onClick={() => onChange(null)}>
          Discard
        </Button>
      </div>
    </section>
  );
}
