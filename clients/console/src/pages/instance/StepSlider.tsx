// Steps through an instance, and shows its variables as they were.
import { explain, get } from '../../api/client';
import type { InstanceStep, InstanceSteps } from '../../api/types';
import { useLive } from '../../app/live';
import { nameIn } from '../../diagram/model';
import { Button } from '../../ui/Button';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { describeStep, type PastVariable } from './replay';
import { concernsInstance, type Standing } from './standing';

const MOST_VARIABLES = 200;

/** Reads nothing until the user asks for the steps. */
export function useSteps(instanceKey: string, isWanted: boolean) {
  const path = `process-instances/${instanceKey}/steps`;
  return useLive(
    async (signal) => (isWanted ? (await get<InstanceSteps>(path, signal)).items : null),
    [path, isWanted],
    { quiet: true, concerns: concernsInstance(instanceKey) },
  );
}

const nameOf = ({ instance, model }: Standing, step: InstanceStep) =>
  step.elementInstanceKey === instance.processInstanceKey ? 'the instance' : `“${nameIn(model, step.elementId)}”`;

function titleOf(standing: Standing, step: InstanceStep) {
  const text = describeStep(step, nameOf(standing, step));
  return text.charAt(0).toUpperCase() + text.slice(1);
}

interface SliderProps {
  standing: Standing;
  steps: InstanceStep[] | null | undefined;
  error: unknown;
  /** Undefined while the page shows the present. */
  index: number | undefined;
  onChange: (index: number | undefined) => void;
}

export function StepSlider({ standing, steps, error, index, onChange }: SliderProps) {
  const step = index === undefined ? undefined : steps?.[index];
  return (
    <section class="step-slider" aria-label="Step through">
      <Button pressed={index !== undefined} onClick={() => onChange(index === undefined ? 0 : undefined)}>
        Step through
      </Button>
      {index !== undefined && !step && (error ? <p class="problem user-text">{explain(error)}</p> : <Loading />)}
      {index !== undefined && steps && step && (
        <>
          <input
            type="range"
            aria-label="Step"
            aria-valuetext={`${index + 1} of ${steps.length}: ${titleOf(standing, step)}`}
            min={0}
            max={steps.length - 1}
            value={index}
            onInput={({ currentTarget }) => onChange(currentTarget.valueAsNumber)}
          />
          <p class="user-text">
            <span class="quiet number">
              {count(index + 1)} of {count(steps.length)}
            </span>{' '}
            <strong>{titleOf(standing, step)}</strong> {step.time && <Time iso={step.time} />}
          </p>
        </>
      )}
    </section>
  );
}

interface PastProps {
  standing: Standing;
  steps: InstanceStep[];
  index: number;
  variables: PastVariable[];
}

export function PastVariables({ standing, steps, index, variables }: PastProps) {
  const row = ({ variableKey, scopeKey, name, value, setAt, isInferred }: PastVariable) => {
    const cause = steps[setAt];
    const scope = steps.find((one) => one.elementInstanceKey === scopeKey);
    return (
      <tr key={variableKey}>
        <td class="user-text">
          {setAt === index ? <strong>{name}</strong> : name}
          {scope && scope !== steps[0] && <span class="quiet"> in {nameOf(standing, scope)}</span>}
        </td>
        <td class="mono wraps">{value}</td>
        <td class="wraps">
          {cause && titleOf(standing, cause)}{' '}
          <span class="quiet">
            ({isInferred && 'probably '}step {setAt + 1})
          </span>
        </td>
      </tr>
    );
  };
  return (
    <section class="card" aria-label="Variables at this step">
      <div class="card-head">
        <h2>
          Variables <span class="quiet">at step {index + 1}</span>
        </h2>
      </div>
      {variables.length ? (
        <Table label="Values">
          <thead>
            <tr>
              <th>Name</th>
              <th>Value</th>
              <th>Last change</th>
            </tr>
          </thead>
          <tbody>{variables.slice(0, MOST_VARIABLES).map(row)}</tbody>
        </Table>
      ) : (
        <Empty title="No variables at this step" />
      )}
      {variables.length > MOST_VARIABLES && (
        <p class="quiet">
          Showing the first {MOST_VARIABLES} of {count(variables.length)}.
        </p>
      )}
    </section>
  );
}
