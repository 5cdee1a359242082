// Expressions with their results and the values that they read, as the server explains them.
import './explanation.css';
import { explain, get } from '../../api/client';
import type { ExplainedElement, ExplainedExpression, ExplainedValue, InstanceExplanation } from '../../api/types';

export async function readExplanation(instanceKey: string, elementKey: string, signal: AbortSignal) {
  const path = `process-instances/${instanceKey}/explanation?elementInstanceKey=${elementKey}`;
  return (await get<InstanceExplanation>(path, signal)).items[0] ?? null;
}

export const isFeel = ({ expression }: ExplainedExpression) => expression.startsWith('=');

function Read({ read: { name, state, value, closestName } }: { read: ExplainedValue }) {
  return (
    <li class={state === 'MISSING' ? 'is-missing' : ''}>
      <code>{name}</code>
      {state === 'FOUND' && (
        <>
          {' = '}
          <code>{value}</code>
        </>
      )}
      {state === 'MASKED' && ' is masked'}
      {state === 'SECRET' && ' is a secret'}
      {state === 'MISSING' && ' is missing'}
      {closestName && (
        <>
          . Did you mean <code>{closestName}</code>?
        </>
      )}
    </li>
  );
}

export function Result({ of: { outcome, result, problem, reads, notes, isOutdated } }: { of: ExplainedExpression }) {
  return (
    <ul class="expression-result">
      {reads.map((one) => (
        <Read key={one.name} read={one} />
      ))}
      {result !== null && (
        <li>
          {isOutdated ? 'Earlier result' : 'Result'}:{' '}
          <strong>
            <code>{result}</code>
          </strong>
        </li>
      )}
      {outcome === 'MASKED' && <li>Result: hidden, because it involves a masked variable</li>}
      {problem && <li class="is-missing">{problem}</li>}
      {notes.map((note) => (
        <li key={note} class="quiet">
          {note}
        </li>
      ))}
    </ul>
  );
}

export function Expressions({ expressions, notes }: Pick<ExplainedElement, 'expressions' | 'notes'>) {
  return (
    <>
      {expressions.length > 0 && (
        <ul class="expressions" aria-label="Expressions">
          {expressions.map((one, at) => (
            <li key={at}>
              <span class="quiet">{one.label}</span> <code>{one.expression}</code>
              {isFeel(one) && <Result of={one} />}
            </li>
          ))}
        </ul>
      )}
      {notes.map((note) => (
        <p key={note} class="quiet">
          {note}
        </p>
      ))}
    </>
  );
}

export const Unexplained = ({ error }: { error: unknown }) =>
  error ? <p class="quiet user-text">No explanation is available: {explain(error)}</p> : null;
