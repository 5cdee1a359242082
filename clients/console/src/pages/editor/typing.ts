// Text that is in a field of an editor, but not yet in the draft.
import { store } from '../../app/store';

/** Text fields report their value this long after the last key, at the latest. */
const TYPING_MS = 400;

/** The large editor of a property is outside the editor's element. */
const FIELDS = '.editor-main, .bio-properties-panel-popup';

const LABEL = '.djs-direct-editing-parent';

let typedAt = -Infinity;

function note(event: Event) {
  const isShortcut = event instanceof KeyboardEvent && (event.ctrlKey || event.metaKey);
  if (!isShortcut && event.target instanceof Element && event.target.closest(FIELDS)) typedAt = performance.now();
}

// CodeMirror handles some keys and the clipboard without an input event.
for (const type of ['input', 'keydown', 'paste', 'cut']) document.addEventListener(type, note, true);

const remainingMs = () => Math.max(0, typedAt + TYPING_MS - performance.now());

/** A label on a diagram reports its text only when it is closed. */
export const isTyping = () => remainingMs() > 0 || !!document.querySelector(LABEL);

/** Whether a label has text that is not yet in the draft. */
export const hasTypedLabel = store(false);

document.addEventListener(
  'input',
  ({ target }) => {
    const label = target instanceof Element && target.closest(LABEL);
    if (!label || hasTypedLabel.get()) return;
    hasTypedLabel.set(true);
    // The editors have no common event for a closed label, and write the draft a moment after it.
    const timer = setInterval(() => {
      if (label.isConnected) return;
      clearInterval(timer);
      hasTypedLabel.set(false);
    }, TYPING_MS);
  },
  true,
);

/** Resolves when the draft has all that was typed. Most fields report at once, because they lose the focus. */
export function finishTyping() {
  const field = document.activeElement;
  if (field instanceof HTMLElement && field.closest(FIELDS)) {
    field.blur();
    if (field.isConnected) field.focus({ preventScroll: true });
  }
  return new Promise((resolve) => setTimeout(resolve, remainingMs()));
}

/** Ends the typing in an editor that leaves the page. */
export function leaveFields() {
  void finishTyping();
  document.querySelector<HTMLElement>('.bio-properties-panel-popup__close')?.click();
}

addEventListener('beforeunload', (event) => {
  if (isTyping()) event.preventDefault();
  void finishTyping();
});
