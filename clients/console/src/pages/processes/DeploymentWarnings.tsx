// The warnings of a deployment, as text and on the diagram of each process.
import { useEffect, useState } from 'preact/hooks';
import type { Deployment, DeploymentWarning } from '../../api/types';
import type { Diagram } from '../../diagram/Diagram';

type Props = { processId: string; definitionKey: string | undefined; warnings: DeploymentWarning[] };

/** The diagram's code is large, so it is loaded only when there is a warning. */
function useDiagram() {
  const [loaded, setLoaded] = useState<{ Diagram: typeof Diagram }>();
  // If it cannot be loaded, the warnings remain as text.
  useEffect(() => void import('../../diagram/Diagram').then(setLoaded, () => {}), []);
  return loaded?.Diagram;
}

function ProcessWarnings({ processId, definitionKey, warnings }: Props) {
  const Drawn = useDiagram();
  const [selected, setSelected] = useState<string>();
  const byElement = new Map<string, string[]>();
  for (const { elementId, message } of warnings)
    byElement.set(elementId, [...(byElement.get(elementId) ?? []), message]);
  return (
    <section class="deployment-warnings" aria-label={`Warnings for ${processId}`}>
      {warnings.map(({ elementId, message }) => (
        <p
          key={`${elementId} ${message}`}
          class="problem user-text"
          role="status"
          aria-current={elementId === selected}
        >
          Element {elementId} of {processId} was deployed but might not run as intended. {message}
        </p>
      ))}
      {Drawn && definitionKey && (
        <div class="card">
          <Drawn
            definitionKey={definitionKey}
            processId={processId}
            label={`Diagram of ${processId} with warnings`}
            warnings={byElement}
            selected={selected}
            onSelect={setSelected}
          />
        </div>
      )}
    </section>
  );
}

export function DeploymentWarnings({
  deployment: { deployments, release, warnings = [] },
}: {
  deployment: Deployment;
}) {
  const definitions = deployments.map((one) => one.processDefinition);
  const ofProcesses = warnings.filter((one) => one.processDefinitionId && !one.decisionDefinitionId);
  const ofDecisions = warnings.filter((one) => one.decisionDefinitionId);
  // `ReleaseOutcome` shows the message of the release.
  const general = warnings.filter(
    (one) => !one.processDefinitionId && !one.decisionDefinitionId && one.message !== release?.message,
  );
  return (
    <>
      {general.map(({ message }) => (
        <p key={message} class="problem user-text" role="status">
          {message}
        </p>
      ))}
      {[...new Set(ofProcesses.map((one) => one.processDefinitionId))].map((id) => (
        <ProcessWarnings
          key={id}
          processId={id}
          definitionKey={definitions.find((one) => one?.processDefinitionId === id)?.processDefinitionKey}
          warnings={ofProcesses.filter((one) => one.processDefinitionId === id)}
        />
      ))}
      {ofDecisions.length > 0 && (
        <section class="deployment-warnings" aria-label="Warnings for decisions">
          {ofDecisions.map(({ decisionDefinitionId, message }) => (
            <p key={`${decisionDefinitionId} ${message}`} class="problem user-text" role="status">
              Decision {decisionDefinitionId} was deployed but might not give the intended result. {message}
            </p>
          ))}
        </section>
      )}
    </>
  );
}
