// Says, in the confirmation of a change, where its incidents are and what people have noted on them.
import './incidents.css';
import type { IncidentSummary } from '../../api/types';
import { to } from '../../app/address';
import { OfTenant } from '../../ui/Exact';
import { count, counted } from '../../ui/format';

export function SelectedIncidents({ incidents }: { incidents: IncidentSummary }) {
  const { elements, notes, noteCount } = incidents;
  const unlisted = elements.reduce((left, one) => left - one.count, incidents.count);
  return (
    <>
      <ul tabIndex={0} class="user-text incident-selection" aria-label="Incidents by element">
        {elements.map((one, at) => (
          <li key={at}>
            <strong>{count(one.count)}</strong> at {one.elementName || one.elementId}{' '}
            <span class="quiet">
              in {one.processDefinitionId}
              <OfTenant id={one.tenantId} />
            </span>
          </li>
        ))}
        {unlisted > 0 && <li>{count(unlisted)} at other elements</li>}
      </ul>
      {noteCount > 0 && (
        <section class="incident-selection-notes" aria-label="Notes">
          <strong>{counted(noteCount, 'note')} on these incidents and their instances</strong>
          <ul tabIndex={0} class="user-text incident-selection">
            {notes.map(({ processInstanceKey, elementId, author, text }, at) => (
              <li key={at}>
                <bdi>{text}</bdi>{' '}
                <span class="quiet">
                  {author && `by ${author} `}
                  {elementId && `at ${elementId} `}in{' '}
                  <a href={to(['instance', processInstanceKey])}>{processInstanceKey}</a>
                </span>
              </li>
            ))}
            {noteCount > notes.length && <li>And {count(noteCount - notes.length)} more</li>}
          </ul>
        </section>
      )}
    </>
  );
}
