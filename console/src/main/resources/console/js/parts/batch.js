// One command for many instances: what it will touch is counted before, and its progress is shown while it runs.
import { get, post, search } from '../api.js';
import { app, explain, notify, show } from '../app.js';
import { h } from '../dom.js';
import { count, counted, words } from '../format.js';
import { button, dialog } from './ui.js';

/** @type {{batch: Batch | null}} */
const current = { batch: null };

/**
 * Asks before anything is changed.
 * @param {object} command @param {string} command.path such as `cancellation` @param {string} command.title @param {string} command.text what happens to each
 * @param {object} command.filter @param {object} [command.more] further parts of the request @param {boolean} [command.danger] @param {() => void} [command.done]
 */
export async function askForMany({ path, title, text, filter, more, danger, done }) {
  let total;
  try {
    total = (await search('process-instances', { filter: onlyRunning(path, filter), limit: 1 })).page.totalItems;
  } catch (error) {
    notify(explain(error), true);
    return;
  }
  if (!total) {
    notify('No instance in this selection can be changed that way.', true);
    return;
  }
  show(dialog(title, h('p', null, h('strong', null, counted(total, 'instance')), ` ${text}`), {
    confirm: `${title.split(' ')[0]} ${counted(total, 'instance')}`, danger: Boolean(danger),
    onconfirm: async () => {
      show(null);
      done?.();
      try {
        await follow((await post(`process-instances/${path}`, { filter, ...more })).batchOperationKey);
        await app.refresh();
      } catch (error) {
        notify(explain(error), true);
      }
    },
  }));
}

/** The count has to be of those that the command will take. @param {string} path @param {object} filter */
function onlyRunning(path, filter) {
  if (path === 'deletion') return { ...filter, state: { $in: ['COMPLETED', 'TERMINATED'] } };
  return { ...filter, state: 'ACTIVE', ...(path === 'incident-resolution' ? { hasIncident: true } : {}) };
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
