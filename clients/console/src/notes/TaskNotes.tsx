// The notes of a task. The section is open if there are any.
import type { Task } from '../api/types';
import { user } from '../app/user';
import { t } from '../i18n/strings';
import { type NoteChanges, Notes } from './Notes';
import { useNotes } from './reading';

interface TaskNotesProps {
  task: Task;
  /** The user's name; empty if a user without an account has not entered one. */
  author: string;
  mayWork: boolean;
}

export function TaskNotes({ task, author, mayWork }: TaskNotesProps) {
  const path = `tasks/${task.userTaskKey}/notes`;
  const notes = useNotes(task.processInstanceKey, path);
  if (!notes || (task.completionDate && !notes.length)) return null;
  const changes: NoteChanges = {
    addPath: path,
    deletePath: path,
    refusal: mayWork ? undefined : t.notes.mayNotAdd,
    author: user().name === null ? author : undefined,
    mayDelete: (note) => (note.author ?? '') === author,
  };
  return (
    <details class="notes-of-task" open={notes.length > 0}>
      <summary>{t.notes.title(notes.length)}</summary>
      <Notes notes={notes} changes={task.completionDate ? undefined : changes} />
    </details>
  );
}
