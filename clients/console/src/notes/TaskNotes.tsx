// The notes of a task. The section is open if there are any.
import type { Task } from '../api/types';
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
  const notes = useNotes(task.processInstanceKey, path);
  if (!notes || (task.completionDate && !notes.length)) return null;
  const changes: NoteChanges = {
    draft,
    deletePath: path,
    refusal: mayWork ? undefined : t.notes.mayNotAdd,
    mayDelete: (note) => (note.author ?? '') === author,
  };
  return (
    <details class="notes-of-task" open={notes.length > 0 || draft.text !== undefined}>
      <summary>{t.notes.title(notes.length)}</summary>
      <Notes notes={notes} changes={task.completionDate ? undefined : changes} />
    </details>
  );
}
