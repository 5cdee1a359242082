// What all pages share: the address, drawing, refreshing, commands, and messages to the user.
import { parse } from './address.js';
import { Problem } from './api.js';

/**
 * @typedef {import('./dom.js').Child} Child
 * @typedef {object} Page
 * @prop {() => string} title
 * @prop {(signal: AbortSignal) => Promise<void>} refresh reads all that is shown
 * @prop {() => Child} view
 * @prop {number} [everyMs] how often it is read again while somebody looks, if the server does not tell of changes
 * @prop {(change: import('./changes.js').Change) => boolean} [concerns] whether a change may be seen here
 */

/** @type {{address: import('./address.js').Address, dialog: Child, notice: {text: string, bad: boolean} | null, busy: string, redraw: () => void, refresh: () => Promise<void>}} */
export const app = { address: parse(''), dialog: null, notice: null, busy: '', redraw: () => {}, refresh: async () => {} };

let noticeTimer = 0;

/** Says what has happened, or what has gone wrong, until the user has read it. @param {string} text @param {boolean} [bad] */
export function notify(text, bad = false) {
  app.notice = { text, bad };
  clearTimeout(noticeTimer);
  if (!bad) noticeTimer = window.setTimeout(dismiss, 5000);
  app.redraw();
}

export function dismiss() {
  app.notice = null;
  app.redraw();
}

/**
 * Runs a command of the user, tells how it ended, and reads the page again.
 * @param {string} done what to say if it worked @param {() => Promise<unknown>} command @returns {Promise<boolean>} whether it worked
 */
export async function act(done, command) {
  if (app.busy) return false;
  app.busy = done;
  app.redraw();
  try {
    await command();
    if (done) notify(done);
    return true;
  } catch (error) {
    notify(explain(error), true);
    return false;
  } finally {
    app.busy = '';
    await app.refresh();
  }
}

/** @param {unknown} error */
export function explain(error) {
  if (error instanceof Problem && error.missing) return `This server does not offer that. ${error.message}`;
  return error instanceof Error ? error.message : String(error);
}

/** Opens a dialogue, or closes it. @param {Child} dialog */
export function show(dialog) {
  app.dialog = dialog;
  app.redraw();
}

export const close = () => show(null);
