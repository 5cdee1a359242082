// Messages to the user. One is shown at a time: in the dialogue if one is open, else at the foot of the page.
import { store } from './store';

export const notice = store<{ text: string; bad: boolean } | null>(null);
let timer = 0;

/** Says what has happened for some seconds, or what has gone wrong until it is dismissed. */
export function notify(text: string, bad = false) {
  notice.set({ text, bad });
  clearTimeout(timer);
  if (!bad) timer = window.setTimeout(dismiss, 5000);
}

export const dismiss = () => notice.set(null);

/** Takes a failure away, since the user has gone on. */
export function dismissFailure() {
  if (notice.get()?.bad) dismiss();
}
