// What is known of the selected element: its item, jobs, headers and decisions, and where it leads.
import { changed, to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { KeyText } from '../../ui/Copy';
import { counted, words } from '../../ui/format';
import { State } from '../../ui/State';
import { Time } from '../../ui/Time';
import { Expressions, isFeel, readExplanation, Unexplained } from './Expressions';
import { Fact } from './Head';
import { IncidentBox } from './IncidentBox';
import { Inputs } from './Inputs';
import { labelOf } from './lineage';
import { isFinal } from './replay';
import type { Selection } from './selection';
import { concernsInstance, durationOf, type Standing } from './standing';
import { AtStep } from './StepSlider';

export function Details({ selection, standing }: { selection: Selection; standing: Standing }) {
  const { element, item, jobs, incidents, called, decisions } = selection;
  const { elementInstanceKey: key, elementId } = element;
  const address = useAddress();
  const nowMs = useNow();
  const { past } = standing;
  const hasStarted = !past || past.elements.has(key);
  const node = standing.model?.nodes.get(elementId);
  const { processInstanceKey } = element;
  const explanation = useLive((signal) => readExplanation(processInstanceKey, key, signal), [key], {
    quiet: true,
    everyMs: 2000,
    concerns: concernsInstance(processInstanceKey),
  });
  const head = (
    <div class="card-head">
      <h2 tabIndex={-1}>
        {labelOf(element)}{' '}
        {hasStarted && <State state={element.state} hasIncident={element.hasIncident || standing.troubled.has(key)} />}
        <AtStep standing={standing} />
      </h2>
      <a class="button plain" href={changed(address, { element: null })}>
        Show whole instance
      </a>
    </div>
  );
  if (!hasStarted)
    return (
      <section class="card instance-details" aria-label="Selected element">
        {head}
        <p class="quiet">This element had not started yet.</p>
      </section>
    );
  // An explanation has the latest result of each expression.
  const isEarly = past && !isFinal(past, key);
  const expressions = isEarly ? (
    explanation.data?.expressions.some(isFeel) && <p class="hint">To see its expressions, go to its last step.</p>
  ) : explanation.data ? (
    <Expressions expressions={explanation.data.expressions} notes={incidents.length ? [] : explanation.data.notes} />
  ) : (
    !incidents.length && <Unexplained error={explanation.error} />
  );
  return (
    <section class="card instance-details" aria-label="Selected element">
      {head}
      {incidents.map((one) => (
        <IncidentBox key={one.incidentKey} incident={{ ...one, at: key }} standing={standing} />
      ))}
      {item && <p class="instance-item">{item}</p>}
      {node?.documentation && <p class="user-text">{node.documentation}</p>}
      <dl class="facts">
        <Fact name="Type">{words(element.type)}</Fact>
        <Fact name="ID">{elementId}</Fact>
        <Fact name="Key">
          <KeyText value={key} />
        </Fact>
        <Fact name="Started">
          <Time iso={element.startDate} />
        </Fact>
        <Fact name={element.endDate ? 'Duration' : 'Running for'}>{durationOf(element, past, nowMs)}</Fact>
        {called.map((one) => (
          <Fact key={one.processInstanceKey} name="Called instance">
            <a href={to(['instance', one.processInstanceKey])}>
              {one.processDefinitionName || one.processDefinitionId} {one.processInstanceKey}
            </a>
          </Fact>
        ))}
        {decisions.map((one) => (
          <Fact key={one.decisionEvaluationInstanceKey} name="Decision">
            <a href={to(['decision', one.decisionEvaluationInstanceKey])}>
              {one.decisionDefinitionName || one.decisionDefinitionId}
            </a>
          </Fact>
        ))}
      </dl>
      {explanation.data && !past && !incidents.length && jobs.length > 0 && (
        <Inputs element={explanation.data} instanceKey={processInstanceKey} />
      )}
      {incidents.length > 0 && !isEarly && explanation.data?.expressions.length ? (
        <details class="all-expressions">
          <summary>All expressions</summary>
          {expressions}
        </details>
      ) : (
        expressions
      )}
      {jobs.map((job) => (
        <div class="job" key={job.jobKey}>
          <strong>Job “{job.type}”</strong> {words(job.state).toLowerCase()}, {counted(job.retries, 'retry', 'retries')}{' '}
          left{job.worker && `, worker “${job.worker}”`}
          {!!job.priority && `, priority ${job.priority}`}
          {job.isLeased && ', leased'}
          {job.errorMessage && !incidents.some((one) => one.errorMessage === job.errorMessage) && (
            <p class="user-text quiet">{job.errorMessage}</p>
          )}
          <dl class="facts small">
            {Object.entries(job.customHeaders ?? {}).map(([name, value]) => (
              <Fact key={name} name={name}>
                {value || '""'}
              </Fact>
            ))}
          </dl>
        </div>
      ))}
    </section>
  );
}
