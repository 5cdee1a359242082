import type { ReplayGroup } from '../../api/types';
import { to } from '../../app/address';
import { type Counts, Diagram, type Marks, type Role } from '../../diagram/Diagram';
import { Section } from '../../ui/Page';
import type { ChangedFile } from './files';

/** A path has the IDs of elements and of flows, and each mark applies only to its own kind. */
function marksOf(group: ReplayGroup, path: string[], nextId: string | null, role: Role): Marks {
  return {
    counts: new Map<string, Counts>(path.map((id) => [id, { completed: 1 }])),
    taken: new Set(path),
    roles: new Map(nextId ? [[nextId, role]] : []),
    selected: group.elementId,
  };
}

function replayedMarksOf(group: ReplayGroup): Marks {
  const marks = marksOf(group, group.replayedPath, group.replayedNextId, 'arriving');
  if (!group.stoppedAtId) return marks;
  const stop = group.outcome === 'NEW_INCIDENT' ? { incidents: 1 } : { active: 1 };
  return { ...marks, counts: new Map(marks.counts).set(group.stoppedAtId, stop) };
}

/** One group: its examples, and the path of the first one in the default version and in the changed model. */
export function Difference({ title, group, files }: { title: string; group: ReplayGroup; files: ChangedFile[] }) {
  const { processDefinitionId: processId, processDefinitionKey: definitionKey } = group;
  const file = files.find((one) => one.processIds.includes(processId));
  const changed = file ? { xml: file.xml } : definitionKey ? { definitionKey } : null;
  return (
    <Section title={title} card>
      <p class="user-text">{group.description}</p>
      <ul class="replay-examples" aria-label="Examples">
        {group.examples.map(({ processInstanceKey: key, detail }) => (
          <li key={key}>
            <a href={to(['instance', key])}>{key}</a> <span class="user-text">{detail}</span>
          </li>
        ))}
      </ul>
      {group.outcome !== 'NOT_REPLAYABLE' && (
        <div class="replay-diagrams">
          {definitionKey && (
            <div>
              <h3>Default version</h3>
              <Diagram
                label="Path in the default version"
                definitionKey={definitionKey}
                processId={processId}
                {...marksOf(group, group.recordedPath, group.recordedNextId, 'leaving')}
              />
            </div>
          )}
          {changed && (
            <div>
              <h3>With the change</h3>
              <Diagram label="Path with the change" processId={processId} {...changed} {...replayedMarksOf(group)} />
            </div>
          )}
        </div>
      )}
    </Section>
  );
}
