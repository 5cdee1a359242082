// The notes of a task, and of the other tasks of its instance. The section is open if there are any.
import type { Note, Task } from '../api/types';
import { t } from '../i18n/strings';
import type { NoteDraft } from './draft';
import { type NoteChanges, Notes } from './Notes';
import { useNotes } from './reading';

interface TaskNotesProps {
  task: Task;
  /** The user's name; empty if a user without an account has not entered one. */
  author: string;
  mayWork: boolean;
  draft: NoteDraft;
}

export const notesPath = (task: Task) => `tasks/${task.userTaskKey}/notes`;

export function TaskNotes({ task, author, mayWork, draft }: TaskNotesProps) {
  const path = notesPath(task);
  const notes = useNotes(task.processInstanceKey, path, {}, '?ofAllTasks=true');
  const isOwn = (note: Note) => note.elementInstanceKey === task.elementInstanceKey;
  if (!notes || (task.completionDate && !notes.length)) return null;
  const changes: NoteChanges = {
    draft,
    deletePath: path,
    refusal: mayWork ? undefined : t.notes.mayNotAdd,
    mayDelete: (note) => isOwn(note) && (note.author ?? '') === author,
    hint: t.notes.audience,
  };
  return (
    <details class="notes-of-task" open={notes.length > 0 || draft.text !== undefined}>
      <summary>{t.notes.title(notes.length)}</summary>
      <Notes
        notes={notes}
        changes={task.completionDate ? undefined : changes}
        subject={(note) => (isOwn(note) ? '' : t.notes.ofOtherTask)}
      />
    </details>
  );
}
