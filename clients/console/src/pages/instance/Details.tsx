// What is known of the selected element: its item, jobs, headers and decisions, and where it leads.
import { changed, to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { KeyText } from '../../ui/Copy';
import { counted, lasted, words } from '../../ui/format';
import { State } from '../../ui/State';
import { Time } from '../../ui/Time';
import { Expressions, readExplanation, Unexplained } from './Expressions';
import { Fact } from './Head';
import { IncidentBox } from './IncidentBox';
import { Inputs } from './Inputs';
import type { Selection } from './selection';
import { concernsInstance, obstacleOf, type Standing } from './standing';

export function Details({ selection, standing }: { selection: Selection; standing: Standing }) {
  const { element, item, jobs, incidents, called, decisions } = selection;
  const { elementInstanceKey: key, elementId } = element;
  const address = useAddress();
  const nowMs = useNow();
  const node = standing.model?.nodes.get(elementId);
  const { processInstanceKey } = element;
  const explanation = useLive((signal) => readExplanation(processInstanceKey, key, signal), [key], {
    quiet: true,
    everyMs: 2000,
    concerns: concernsInstance(processInstanceKey),
  });
  return (
    <section class="card instance-details" aria-label="Selected element">
      <div class="card-head">
        <h2 tabIndex={-1}>
          {element.elementName || elementId}{' '}
          <State state={element.state} hasIncident={element.hasIncident || standing.troubled.has(key)} />
        </h2>
        <a class="button plain" href={changed(address, { element: null })}>
          Show whole instance
        </a>
      </div>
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
        <Fact name={element.endDate ? 'Duration' : 'Running for'}>
          {lasted(element.startDate, element.endDate, nowMs)}
        </Fact>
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
      {incidents.map((one) => (
        <IncidentBox
          processId={standing.instance.processDefinitionId}
          key={one.incidentKey}
          incident={{ ...one, at: key }}
          obstacle={obstacleOf(standing.instance)}
          isBesideExpressions
        />
      ))}
      {explanation.data && (incidents.length > 0 || jobs.length > 0) && (
        <Inputs element={explanation.data} instanceKey={processInstanceKey} />
      )}
      {explanation.data ? <Expressions {...explanation.data} /> : <Unexplained error={explanation.error} />}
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
