// The cause of an incident, with the values involved.
import type { ExplainedElement, Incident } from '../../api/types';
import { type Live, useLive } from '../../app/live';
import { Expressions, isFeel, readExplanation, Unexplained } from './Expressions';
import { Fact } from './Head';
import { Inputs } from './Inputs';

/** The cause of an incident does not change, but what its element would receive follows the variables. */
export const useExplanation = ({ incidentKey, processInstanceKey, elementInstanceKey }: Incident) =>
  useLive((signal) => readExplanation(processInstanceKey, elementInstanceKey, signal), [incidentKey], {
    quiet: true,
    concerns: (change) =>
      change.entities.includes('variables') && change.processInstanceKeys.includes(processInstanceKey),
    everyMs: 30_000,
  });

interface IncidentCauseProps {
  incident: Incident;
  explanation: Live<ExplainedElement | null>;
  withExpressions: boolean;
}

export function IncidentCause({ incident, explanation: { data, error }, withExpressions }: IncidentCauseProps) {
  const { incidentKey, processInstanceKey } = incident;
  const found = data?.incidents.find((one) => one.incidentKey === incidentKey);
  if (!data || !found) return <Unexplained error={error} />;
  const evaluated = data.expressions.filter((one) => isFeel(one) && one.outcome !== 'NOT_EVALUATED');
  return (
    <div class="incident-cause">
      <p class="user-text">
        <strong>Cause:</strong> {found.cause}
      </p>
      {found.facts.length > 0 && (
        <dl class="facts">
          {found.facts.map(({ name, value }, at) => (
            <Fact key={at} name={name}>
              {value}
            </Fact>
          ))}
        </dl>
      )}
      {withExpressions && <Inputs element={data} instanceKey={processInstanceKey} />}
      {withExpressions && <Expressions expressions={evaluated} notes={data.notes} />}
    </div>
  );
}
