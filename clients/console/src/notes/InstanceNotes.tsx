// The notes of an instance and of its incidents, for the instance page.
import type { Incident, Note, ProcessInstance } from '../api/types';
import { REPAIR_INSTANCE } from '../app/needs';
import { lacks } from '../app/user';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Dialog, show } from '../ui/Dialog';
import { Section } from '../ui/Page';
import { useNoteDraft } from './draft';
import { type NoteChanges, Notes } from './Notes';
import { useNotes } from './reading';

function useChanges(instanceKey: string, processId: string, addPath?: string): NoteChanges {
  const path = `process-instances/${instanceKey}/notes`;
  return { draft: useNoteDraft(addPath ?? path), deletePath: path, refusal: lacks(REPAIR_INSTANCE, processId) };
}

/** @param nameOf gives the name of an element */
export function InstanceNotes({ instance, nameOf }: { instance: ProcessInstance; nameOf: (id: string) => string }) {
  const { processInstanceKey, processDefinitionId, endDate } = instance;
  const all = useNotes(processInstanceKey, 'notes', { processInstanceKey });
  const changes = useChanges(processInstanceKey, processDefinitionId);
  // The head of a canceled instance shows the reason.
  const notes = all?.filter((note) => !endDate || note.type !== 'CANCELLATION');
  if (!notes) return null;

  function subject({ type, elementId }: Note) {
    if (type === 'CANCELLATION') return 'Reason for the cancellation';
    return elementId ? `${type === 'INCIDENT' ? 'Incident at' : 'Task'} “${nameOf(elementId)}”` : '';
  }

  return (
    <Section title={t.notes.title(notes.length)} card>
      <Notes key={processInstanceKey} notes={notes} changes={changes} subject={subject} />
    </Section>
  );
}

type IncidentKeys = Pick<Incident, 'incidentKey' | 'processInstanceKey' | 'processDefinitionId'>;

const useIncidentNotes = ({ incidentKey, processInstanceKey }: IncidentKeys) =>
  useNotes(processInstanceKey, 'notes', { incidentKey });

/** A button with the number of an incident's notes, which opens them. */
export function IncidentNotes({ incident }: { incident: IncidentKeys }) {
  const notes = useIncidentNotes(incident);
  return (
    notes && (
      <Button kind="plain" onClick={() => show(<IncidentNotesDialog incident={incident} known={notes} />)}>
        {t.notes.title(notes.length)}
      </Button>
    )
  );
}

function IncidentNotesDialog({ incident, known }: { incident: IncidentKeys; known: Note[] }) {
  const { incidentKey, processInstanceKey, processDefinitionId } = incident;
  const changes = useChanges(processInstanceKey, processDefinitionId, `incidents/${incidentKey}/notes`);
  const notes = useIncidentNotes(incident) ?? known;
  return (
    <Dialog title="Notes on this incident">
      {!notes.length && <p class="quiet">No notes yet. They stay with the instance after the incident is resolved.</p>}
      <Notes notes={notes} changes={changes} />
    </Dialog>
  );
}
