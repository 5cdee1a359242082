// The text of a note that has not been saved yet. It stays in the browser when its page or dialog is left.
import { useMemo, useState } from 'preact/hooks';
import { post } from '../api/client';
import { draftOf, removeDraft, saveDraft } from '../app/drafts';
import { user } from '../app/user';
import { t } from '../i18n/strings';

export interface NoteDraft {
  /** Undefined while the user is not writing a note. */
  text: string | undefined;
  setText(text: string | undefined): void;
  /** Adds the note. Throws if the text is blank, or the server refuses it. */
  save(): Promise<void>;
}

/**
 * @param path below `/v2/`, to which the note is posted
 * @param author without authentication, the name that the user has entered
 */
export function useNoteDraft(path: string, author?: string): NoteDraft {
  const [owner, subject] = [user().name ?? author ?? '', `note ${path}`];
  const held = useMemo(() => ({ text: draftOf<string>(owner, subject)?.content }), [owner, subject]);
  const [, redraw] = useState({});
  function setText(text: string | undefined) {
    if (text?.trim()) saveDraft(owner, subject, text);
    else removeDraft(owner, subject);
    held.text = text;
    redraw({});
  }
  async function save() {
    if (!held.text?.trim()) throw new Error(t.notes.enterText);
    await post(path, { text: held.text, author: user().name === null ? author : undefined });
    setText(undefined);
  }
  return { text: held.text, setText, save };
}
