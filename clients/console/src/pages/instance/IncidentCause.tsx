// The cause of an incident, with the values involved.
import type { Incident } from '../../api/types';
import { useLive } from '../../app/live';
import { Expressions, isFeel, readExplanation, Unexplained } from './Expressions';
import { Fact } from './Head';

export function IncidentCause({ incident, withExpressions }: { incident: Incident; withExpressions: boolean }) {
  const { incidentKey, processInstanceKey, elementInstanceKey } = incident;
  // The cause of an incident does not change: a retry that fails raises a new one.
  const { data, error } = useLive(
    (signal) => readExplanation(processInstanceKey, elementInstanceKey, signal),
    [incidentKey],
    { quiet: true, concerns: () => false, everyMs: 3_600_000 },
  );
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
      {withExpressions && <Expressions expressions={evaluated} notes={data.notes} />}
    </div>
  );
}
