// One command for many instances: what it will touch is counted before, and its progress is shown while it runs.
import { get, post, search } from '../api.js';
import { app, explain, notify, show } from '../app.js';
import { h } from '../dom.js';
import { count, counted, words } from '../format.js';
import { button, dialog } from './ui.js';

/** @type {{batch: Batch | null}} */
const current = { batch: null };

export const RUNNING = { $in: ['ACTIVE', 'SUSPENDED'] };
export const NOTHING_TO_DO = 'No instance in this selection can be changed that way.';

/** Of those that a filter finds, the ones that the server takes for a command. @type {Record<string, object>} */
const TAKEN = {
  cancellation: { state: RUNNING, parentProcessInstanceKey: { $exists: false } }, deletion: { state: { $in: ['COMPLETED', 'TERMINATED'] } }, 'incident-resolution': { state: RUNNING, hasIncident: true },
  migration: { state: RUNNING }, modification: { state: RUNNING }, suspension: { state: 'ACTIVE' }, resumption: { state: 'SUSPENDED' },
};

/**
 * Those of a selection for which more holds. Both may name the same property, so the selection stands in `$or`.
 * @param {object} selection @param {object} [more]
 */
export const within = (selection, more = {}) => ({ ...more, $or: [selection] });

/**
 * Asks before anything is changed.
 * @param {object} command @param {string} command.path such as `cancellation` @param {string} command.title @param {string} command.text what happens to each
 * @param {object} command.filter what is selected @param {object} [command.only] narrows it @param {object} [command.more] further parts of the request
 * @param {boolean} [command.danger] @param {() => void} [command.done]
 */
export async function askForMany({ path, title, text, filter, only, more, danger, done }) {
  let page;
  try {
    ({ page } = await search('process-instances', { filter: within(filter, { ...only, ...TAKEN[path] }), limit: 1 }));
  } catch (error) {
    notify(explain(error), true);
    return;
  }
  if (!page.totalItems) {
    show(null);
    notify(NOTHING_TO_DO, true);
    return;
  }
  const number = counted(page.totalItems, 'instance');
  show(dialog(title, h('p', null, h('strong', null, page.hasMoreTotalItems ? `More than ${number}` : number), ` ${text}`), {
    confirm: `${title.split(' ')[0]} ${page.hasMoreTotalItems ? 'more than ' : ''}${number}`, danger: Boolean(danger),
    onconfirm: async () => {
      show(null);
      done?.();
      try {
        await follow((await post(`process-instances/${path}`, { filter: within(filter, only), ...more })).batchOperationKey);
        await app.refresh();
      } catch (error) {
        notify(explain(error), true);
      }
    },
  }));
}

const ENDED = new Set(['COMPLETED', 'PARTIALLY_COMPLETED', 'CANCELED', 'FAILED']);

/** @param {string} key */
async function follow(key) {
  for (;;) {
    const batch = /** @type {Batch} */ (await get(`batch-operations/${key}`));
    current.batch = batch;
    app.redraw();
    if (ENDED.has(batch.state)) break;
    await new Promise((resolve) => setTimeout(resolve, 400));
  }
}

/** The batch that this tab has started last. */
export function progress() {
  const batch = current.batch;
  if (!batch) return null;
  const ended = ENDED.has(batch.state);
  return h('div', { class: 'batch card', role: 'status', key: 'batch' }, batchLine(batch), (batch.errors ?? []).map((error) => h('p', { class: 'problem user-text' }, error.message)), ended ? button('Dismiss', () => { current.batch = null; app.redraw(); }, { kind: 'plain' }) : null);
}

/** @param {Batch} batch */
export function batchLine({ batchOperationType, state, operationsTotalCount: total, operationsCompletedCount: done, operationsFailedCount: failed }) {
  return h('div', { class: 'batch-line' }, h('strong', null, words(batchOperationType)), h('progress', { max: total || 1, value: done + failed, 'aria-label': 'Progress' }),
    h('span', null, `${count(done)} of ${count(total)} done${failed ? `, ${count(failed)} failed` : ''}`), h('span', { class: 'quiet' }, words(state)));
}
