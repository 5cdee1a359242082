// A list of notes, with the controls that add and delete them.
import './notes.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { call } from '../api/client';
import type { Note } from '../api/types';
import { useCommand } from '../app/command';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { DiscardQuestion } from '../ui/Discard';
import { Field } from '../ui/Field';
import { Time } from '../ui/Time';
import { UserName } from '../ui/UserName';
import type { NoteDraft } from './draft';
import { MOST_CHARACTERS } from './reading';

/** How notes are added and deleted. */
export interface NoteChanges {
  draft: NoteDraft;
  /** Below `/v2/`. A note's key is appended to it. */
  deletePath: string;
  /** Why the user may not change notes. */
  refusal: string | undefined;
  /** Shown below the field for a new note. */
  hint?: string;
  mayDelete?: (note: Note) => boolean;
}

interface NotesProps {
  notes: Note[];
  /** Absent once the notes can no longer be changed. */
  changes?: NoteChanges;
  /** Says what a note is about, in a list with notes of several kinds. */
  subject?: (note: Note) => string;
}

export function Notes({ notes, changes, subject }: NotesProps) {
  const [doomed, setDoomed] = useState<Note>();
  return (
    <div class="notes">
      {notes.length > 0 && (
        <ul>
          {notes.map((note) => (
            <li key={note.noteKey}>
              <div class="note-head">
                {note.author && (
                  <strong>
                    <UserName id={note.author} name={note.authorName} />
                  </strong>
                )}
                <span class="quiet">
                  <Time iso={note.creationTime} />
                </span>
                {subject?.(note) && <span class="quiet">{subject(note)}</span>}
                {changes && !changes.refusal && (changes.mayDelete?.(note) ?? true) && (
                  <Button kind="plain" onClick={() => setDoomed(note)}>
                    {t.notes.delete}
                  </Button>
                )}
              </div>
              <p class="user-text">{note.text}</p>
            </li>
          ))}
        </ul>
      )}
      {changes && <NewNote changes={changes} />}
      {changes && doomed && (
        <Dialog
          title={t.notes.deleteQuestion}
          confirm={t.notes.delete}
          danger
          done={t.notes.deleted}
          onClose={() => setDoomed(undefined)}
          onConfirm={() => call('DELETE', `${changes.deletePath}/${doomed.noteKey}`)}
        >
          <p class="user-text">{doomed.text}</p>
        </Dialog>
      )}
    </div>
  );
}

function NewNote({ changes: { draft, refusal, hint } }: { changes: NoteChanges }) {
  const { text, setText } = draft;
  const [isAsking, setAsking] = useState(false);
  const { run, busy } = useCommand();
  const area = useRef<HTMLDivElement>(null);
  const isWriting = text !== undefined;
  const wasWriting = useRef(isWriting);

  useLayoutEffect(() => {
    // The control that had the focus is gone.
    if (isWriting !== wasWriting.current) area.current?.querySelector<HTMLElement>('textarea, button')?.focus();
    wasWriting.current = isWriting;
  }, [isWriting]);

  const save = () => run('', draft.save);
  const discard = () => setText(undefined);

  function saveOnShortcut(event: KeyboardEvent) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    void save();
  }

  return (
    <div class="notes" ref={area}>
      {isWriting && (
        <Field label={t.notes.text} hint={hint}>
          <textarea
            rows={3}
            maxLength={MOST_CHARACTERS}
            value={text}
            readOnly={busy}
            onInput={(event) => setText(event.currentTarget.value)}
            onKeyDown={saveOnShortcut}
          />
        </Field>
      )}
      <div class="row-actions">
        {isWriting ? (
          <>
            <Button kind="primary" busy={busy} onClick={save}>
              {t.notes.save}
            </Button>
            <Button kind="plain" onClick={() => (text.trim() ? setAsking(true) : discard())}>
              {t.notes.discard}
            </Button>
          </>
        ) : (
          <Button disabled={refusal} onClick={() => setText('')}>
            {t.notes.add}
          </Button>
        )}
      </div>
      {isAsking && <DiscardQuestion onDiscard={discard} onClose={() => setAsking(false)} />}
    </div>
  );
}
