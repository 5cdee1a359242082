// Why a run has an incident, and why a value is null.
import type { DraftEvaluationWarning, DraftIncident } from '../../api/types';

/** @param message that of the engine */
export function IncidentCause({ incident, message }: { incident: DraftIncident; message: string | null }) {
  const { cause, coversMessage, facts } = incident;
  return (
    <div class="run-cause user-text">
      <p class="wrong">{cause}</p>
      {!coversMessage && message && <p class="quiet">{message}</p>}
      {facts.length > 0 && (
        <dl class="run-values">
          {facts.map(({ name, value }, at) => (
            <div key={at}>
              <dt class="quiet">{name}</dt>
              <dd>{value.startsWith('=') ? <code>{value}</code> : value}</dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}

export function EvaluationWarnings({ warnings = [] }: { warnings?: DraftEvaluationWarning[] }) {
  if (!warnings.length) return null;
  return (
    <ul class="run-warnings" aria-label="Warnings">
      {warnings.map(({ subject, expression, message }, at) => (
        <li key={at} class="user-text">
          <strong>{subject}</strong>
          {expression && (
            <>
              , <code>{expression}</code>
            </>
          )}
          : {message}
        </li>
      ))}
    </ul>
  );
}
