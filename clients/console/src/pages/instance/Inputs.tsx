// The mapped variables that the next attempt of an element receives, and what their mappings give now.
import type { ExplainedElement, ExplainedInput } from '../../api/types';
import { to } from '../../app/address';

/** Those that a retry with current inputs replaces. */
export const ownInputs = ({ inputs, elementInstanceKey }: ExplainedElement) =>
  inputs.filter((one) => one.scopeKey === elementInstanceKey);

export const isStale = ({ state }: ExplainedInput) => state === 'SOURCE_CHANGED';

function Change({ input: { state, changedSources, currentValue, problem } }: { input: ExplainedInput }) {
  if (state === 'CURRENT' || state === 'UNKNOWN') return null;
  return (
    <div class={state === 'DIFFERENT' ? 'quiet' : 'is-missing'}>
      {state === 'SOURCE_CHANGED' && `${changedSources.join(' or ') || 'Its source'} has changed since it was mapped. `}
      {problem && `The mapping now fails: ${problem}`}
      {currentValue !== null && (
        <>
          The mapping now gives <code>{currentValue}</code>
        </>
      )}
    </div>
  );
}

export function Inputs({ element, instanceKey }: { element: ExplainedElement; instanceKey: string }) {
  if (!element.inputs.length) return null;
  return (
    <div class="element-inputs">
      <span class="quiet">The next attempt receives</span>
      <ul class="expression-result" aria-label="Inputs of the next attempt">
        {element.inputs.map((input) => (
          <li key={`${input.scopeKey} ${input.name}`}>
            <code>{input.name}</code>
            {input.value === null ? ' is not set' : ' = '}
            {input.value !== null && <code>{input.value}</code>}
            <Change input={input} />
            {input.scopeKey !== element.elementInstanceKey && (
              <div>
                No retry changes it.{' '}
                <a href={to(['instance', instanceKey], { element: input.scopeKey })}>Edit it in {input.elementName}</a>
              </div>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
