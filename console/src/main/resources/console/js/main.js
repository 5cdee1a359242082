// Starts the console: finds the page for the address, draws it, and keeps it fresh.
import { parse } from './address.js';
import { Problem, session } from './api.js';
import { app, explain } from './app.js';
import { render } from './dom.js';
import { readGaps } from './gaps.js';
import { keepFresh } from './live.js';
import { shell } from './shell.js';
import { signIn, restoreSession } from './sign-in.js';

/** @typedef {import('./app.js').Page} Page */

/** Pages are loaded when they are first opened. @type {Record<string, () => Promise<{open: (id: string) => Page}>>} */
const pages = {
  '': () => import('./pages/dashboard.js'),
  instances: () => import('./pages/instances.js'),
  instance: () => import('./pages/instance.js'),
  processes: () => import('./pages/processes.js'),
  tasks: () => import('./pages/tasks.js'),
  decisions: () => import('./pages/decisions.js'),
  decision: () => import('./pages/decision.js'),
  operations: () => import('./pages/operations.js'),
};

const root = /** @type {HTMLElement} */ (document.getElementById('console'));
/** @type {{page: Page | null, place: string, problem: string, offline: boolean, signedOut: boolean, reading: AbortController}} */
const now = { page: null, place: '-', problem: '', offline: false, signedOut: false, reading: new AbortController() };
let drawing = false;

app.redraw = () => {
  if (drawing) return;
  drawing = true;
  queueMicrotask(() => {
    drawing = false;
    document.title = now.page ? `${now.page.title()} · Skep` : 'Skep';
    render(root, shell(app.address.path[0] ?? '', now.signedOut ? signIn() : (now.page?.view() ?? null), now));
  });
};

/** @returns {Promise<boolean>} */
async function read() {
  now.reading.abort();
  const reading = (now.reading = new AbortController());
  try {
    await now.page?.refresh(reading.signal);
    if (reading.signal.aborted) return true;
    now.problem = '';
    now.offline = now.signedOut = false;
    void readGaps(app.redraw);
  } catch (error) {
    if (reading.signal.aborted) return true;
    now.offline = error instanceof Problem && (error.status === 0 || error.status === 503);
    now.problem = now.signedOut ? '' : explain(error);
  }
  app.redraw();
  return !now.offline;
}

const freshen = keepFresh({ read, everyMs: () => now.page?.everyMs ?? 3000, concerns: (change) => now.page?.concerns?.(change) ?? true, redraw: () => app.redraw() });
app.refresh = freshen;
session.refused = () => (now.signedOut = true);

async function open() {
  app.address = parse(location.hash);
  const [name = '', id = ''] = app.address.path;
  const place = `${name}/${id}`;
  if (place !== now.place) {
    now.place = place;
    app.dialog = null;
    const load = /** @type {() => Promise<{open: (id: string) => Page}>} */ (pages[name] ?? pages['']);
    const module = await load().catch(() => null);
    if (now.place !== place) return;
    if (!module) {
      // The server is away: the page that is shown says so, and goes on trying.
      now.place = '-';
      setTimeout(openAgain, 1000);
      return;
    }
    now.page = module.open(id);
    now.problem = '';
    window.scrollTo(0, 0);
  }
  app.redraw();
  await freshen();
}

/** Some browsers never repeat an import that has failed. There the console starts anew, once, when the server is back. */
async function openAgain() {
  const isBack = await fetch(location.pathname, { cache: 'no-store' }).then((answer) => answer.ok, () => false);
  await open();
  if (!isBack || now.place !== '-' || history.state?.isReloaded) return;
  history.replaceState({ isReloaded: true }, '');
  location.reload();
}

// A slash leads to the page's search, as in many tools.
window.addEventListener('keydown', (event) => {
  const typing = event.target instanceof HTMLElement && event.target.closest('input, textarea, select, dialog');
  const search = document.querySelector('main input[type="search"]');
  if (event.key !== '/' || typing || event.ctrlKey || event.metaKey || !(search instanceof HTMLElement)) return;
  event.preventDefault();
  search.focus();
});

root.replaceChildren();
restoreSession();
window.addEventListener('hashchange', open);
await open();
