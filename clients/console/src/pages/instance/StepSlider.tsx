// Steps through an instance.
import { explain } from '../../api/client';
import { useLive } from '../../app/live';
import { Button } from '../../ui/Button';
import { Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { Icon } from '../../ui/Icon';
import { Time } from '../../ui/Time';
import { describeStep, type History, readHistory } from './replay';
import { concernsInstance, type Standing } from './standing';

/** Reads nothing until the user asks for the steps. */
export function useHistory(standing: Standing, isWanted: boolean) {
  const key = standing.instance.processInstanceKey;
  return useLive(async (signal) => (isWanted ? readHistory(standing, signal) : null), [key, isWanted], {
    quiet: true,
    concerns: concernsInstance(key),
  });
}

interface SliderProps {
  history: History | null | undefined;
  error: unknown;
  /** Undefined while the page shows the present. */
  index: number | undefined;
  onChange: (index: number | undefined) => void;
}

export function StepSlider({ history, error, index, onChange }: SliderProps) {
  const isOn = index !== undefined;
  const step = isOn ? history?.steps[index] : undefined;
  const total = history?.steps.length ?? 0;
  return (
    <section class={`step-slider ${isOn ? 'on' : ''}`} aria-label="Step through">
      {isOn && !step && (error ? <p class="wrong user-text">{explain(error)}</p> : <Loading />)}
      {isOn && history && step && (
        <>
          <div class="step-controls">
            <Button
              aria-label="Previous step"
              title="Previous step"
              busy={index === 0}
              onClick={() => onChange(index - 1)}
            >
              <Icon name="previous" />
            </Button>
            <input
              type="range"
              aria-label="Step"
              aria-valuetext={`${index + 1} of ${total}: ${describeStep(history, step)}`}
              min={0}
              max={total - 1}
              value={index}
              onInput={({ currentTarget }) => onChange(currentTarget.valueAsNumber)}
            />
            <Button
              aria-label="Next step"
              title="Next step"
              busy={index === total - 1}
              onClick={() => onChange(index + 1)}
            >
              <Icon name="next" />
            </Button>
          </div>
          <p class="user-text">
            <span class="quiet number">
              {count(index + 1)} of {count(total)}
            </span>{' '}
            <strong>{describeStep(history, step)}</strong> {step.time && <Time iso={step.time} />}
          </p>
        </>
      )}
      <Button onClick={() => onChange(isOn ? undefined : 0)}>{isOn ? 'Back to the present' : 'Step through'}</Button>
    </section>
  );
}

/** Follows a heading, while its panel shows the past. */
export const AtStep = ({ standing: { past } }: { standing: Standing }) =>
  past ? <span class="at-step"> at step {count(past.index + 1)}</span> : null;
