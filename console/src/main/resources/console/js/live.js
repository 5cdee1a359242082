// Keeps the page as it is on the server: reads it again when something has changed, and now and then in any case.
import { listen } from './changes.js';

/** If the server tells of changes, this is for those that nobody is told of. */
const CALM_MS = 30_000;
/** Between two reads of a busy page at least. */
const PAUSE_MS = 500;

/**
 * @param {object} page
 * @param {() => Promise<boolean>} page.read whether the server has answered
 * @param {() => number} page.everyMs how often it is read if the server does not tell of changes
 * @param {(change: import('./changes.js').Change) => boolean} page.concerns whether a change may be seen
 * @param {() => void} page.redraw for what follows the clock
 * @returns {() => Promise<void>} reads at once
 */
export function keepFresh({ read, everyMs, concerns, redraw }) {
  let timer = 0;
  let failures = 0;
  let changed = false;
  let reads = 0;
  let pauseMs = PAUSE_MS;
  let restedAt = 0;
  /** @param {number} ms */
  const plan = (ms) => {
    clearTimeout(timer);
    if (!document.hidden) timer = window.setTimeout(next, ms);
  };
  const next = async () => {
    clearTimeout(timer);
    changed = false;
    reads++;
    const startedAt = performance.now();
    failures = (await read()) ? 0 : Math.min(failures + 1, 5);
    reads--;
    if (reads) return;
    restedAt = performance.now();
    // A server that takes long has much to do.
    pauseMs = Math.max(PAUSE_MS, 2 * (restedAt - startedAt));
    if (changed) plan(pauseMs);
    else plan(server.isListening && !failures ? CALM_MS : everyMs() * (1 + failures));
  };
  const server = listen((change) => {
    if (!change.isEverything && !concerns(change)) return;
    if (changed) return;
    changed = true;
    if (!reads) plan(Math.max(0, restedAt + pauseMs - performance.now()));
  });
  document.addEventListener('visibilitychange', () => (document.hidden ? clearTimeout(timer) : void next()));
  window.setInterval(() => { if (!document.hidden && server.isListening) redraw(); }, 2000);
  return next;
}
