// Decides what the text of an open file is, and when its editor has to be replaced. It has no side effects:
// owners.ts gives it the events, and stores the draft.
import type { Content } from '../../api/encoding';
import type { ModelFile } from './file';

export interface TextState {
  /** With its unsaved changes. */
  file: ModelFile;
  /** Whether the browser has to store `file`. */
  isDraft: boolean;
  /** As the folder or the cluster has it. Absent for a new draft, and for a file that was deleted. */
  original?: ModelFile;
  /** An editor reads its text once, so text from anywhere else needs an editor with a new key. */
  editor: { key: number; fault: string };
  /** The editor that a change from outside has replaced, and its file. It may still report what was typed last. */
  replaced?: { key: number; file: ModelFile };
  /** The number of saves that have not ended. */
  saves: number;
}

export type TextEvent =
  /** The editor with this key reports a change by the user. */
  | { type: 'edited'; key: number; text: string }
  | { type: 'faulted'; key: number; message: string }
  /** The user has changed the source text of `from`. */
  | { type: 'rewritten'; from: ModelFile; text: string }
  /** The folder or the cluster has this content now, or none. */
  | { type: 'found'; original?: ModelFile }
  /** The browser stores this draft now, or none: the user has discarded it, or has worked in another tab. */
  | { type: 'stored'; draft?: ModelFile }
  /** The file has another name in the folder. */
  | { type: 'moved'; original: ModelFile }
  | { type: 'saving' }
  /** Without `saved`, the save has failed. */
  | { type: 'saveEnded'; saved?: ModelFile };

export const opening = (file: ModelFile, isDraft: boolean): TextState => ({
  file,
  isDraft,
  original: isDraft ? undefined : file,
  editor: { key: 0, fault: '' },
  saves: 0,
});

/** Takes a text that has not come from the current editor. */
function showing(state: TextState, file: ModelFile, isDraft: boolean): TextState {
  if (file.text === state.file.text) return { ...state, file, isDraft };
  const editor = { key: state.editor.key + 1, fault: '' };
  return { ...state, file, isDraft, editor, replaced: undefined };
}

/** A draft ends when the folder has the same text. During a save, the folder is about to have another one. */
function settled(state: TextState): TextState {
  const { original, file, saves } = state;
  return original?.folder && original.text === file.text && !saves
    ? { ...state, file: original, isDraft: false }
    : state;
}

/** Changes keep the content that they started from, which is how a conflict with the folder is noticed. */
const basedOn = (file: ModelFile, from: { base: Content; folder?: ModelFile['folder'] }) => ({
  ...file,
  base: from.base,
  folder: from.folder,
});

/** What was typed over the former content becomes a draft of that content, unless the user has undone it. */
function editedLate(state: TextState, { key, file }: NonNullable<TextState['replaced']>, text: string): TextState {
  if (text === file.text) return state;
  const now =
    text === file.base.text && state.original
      ? showing(state, state.original, false)
      : showing(state, { ...basedOn(state.file, file), text }, true);
  return settled({ ...now, replaced: { key, file: { ...file, text } } });
}

function edited(state: TextState, key: number, text: string): TextState {
  const { file, editor, replaced } = state;
  if (key === replaced?.key) return editedLate(state, replaced, text);
  if (key !== editor.key || text === file.text) return state;
  const draft = { ...file, text, loss: editor.fault || file.loss };
  return settled({ ...state, file: draft, isDraft: true, replaced: undefined });
}

function found(state: TextState, original?: ModelFile): TextState {
  if (!original || state.isDraft) return settled({ ...state, original });
  const now = { ...showing(state, original, false), original };
  return now.editor === state.editor ? now : { ...now, replaced: { key: state.editor.key, file: state.file } };
}

export function next(state: TextState, event: TextEvent): TextState {
  const { file, editor } = state;
  switch (event.type) {
    case 'edited':
      return edited(state, event.key, event.text);
    case 'faulted':
      return event.key === editor.key ? { ...state, editor: { ...editor, fault: event.message } } : state;
    case 'rewritten':
      return settled(showing(state, { ...basedOn(file, event.from), text: event.text }, true));
    case 'found':
      return found(state, event.original);
    case 'stored':
      if (event.draft) return showing(state, event.draft, true);
      return showing(state, state.original ?? { ...file, text: file.base.text, loss: undefined }, false);
    case 'moved': {
      const { id, name } = event.original;
      return found({ ...state, file: { ...file, id, name } }, event.original);
    }
    case 'saving':
      return { ...state, saves: state.saves + 1 };
    case 'saveEnded': {
      const ended = { ...state, saves: state.saves - 1 };
      if (!event.saved) return settled(ended);
      // The user may have continued meanwhile.
      const draft = state.isDraft ? { ...basedOn(file, event.saved), loss: undefined } : file;
      return settled({ ...ended, file: draft, editor: { ...editor, fault: '' } });
    }
  }
}
