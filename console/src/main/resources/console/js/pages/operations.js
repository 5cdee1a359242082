// Commands for many instances: what ran, how far it is, what went wrong.
import { to } from '../address.js';
import { post, search } from '../api.js';
import { act, app } from '../app.js';
import { about } from '../changes.js';
import { h } from '../dom.js';
import { batchLine } from '../parts/batch.js';
import { button, empty, keyText, link, offset, PAGE, pager, saveButton, time } from '../parts/ui.js';

/** @type {[string, (one: Batch) => unknown][]} */
const COLUMNS = [
  ['Key', (one) => one.batchOperationKey], ['Operation', (one) => one.batchOperationType], ['State', (one) => one.state], ['Started', (one) => one.startDate], ['Ended', (one) => one.endDate], ['By', (one) => one.actorId],
  ['Items', (one) => one.operationsTotalCount], ['Done', (one) => one.operationsCompletedCount], ['Failed', (one) => one.operationsFailedCount],
];
/** @type {[string, (one: BatchItem) => unknown][]} */
const ITEM_COLUMNS = [['Item', (one) => one.itemKey], ['Instance', (one) => one.processInstanceKey], ['State', (one) => one.state], ['Time', (one) => one.processedDate], ['Error', (one) => one.errorMessage]];

/** All, or the one that the address names. @returns {import('../api.js').Search} */
function query() {
  const key = app.address.query.get('key');
  return { filter: key ? { batchOperationKey: key } : {}, sort: [{ field: 'startDate', order: 'DESC' }] };
}

/** @returns {import('../app.js').Page} */
export function open() {
  /** @type {{items: Batch[], page: PageInfo} | null} */
  let found = null;

  /** @param {AbortSignal} signal */
  async function refresh(signal) {
    found = /** @type {typeof found} */ (await search('batch-operations', { ...query(), limit: PAGE, from: offset(), signal }));
  }

  /** @param {Batch} one */
  function row(one) {
    const key = one.batchOperationKey;
    const command = (/** @type {string} */ path, /** @type {string} */ done) => () => act(done, () => post(`batch-operations/${key}/${path}`));
    return h('li', { key, class: 'card batch' }, batchLine(one), h('div', { class: 'batch-facts' }, h('span', { class: 'quiet' }, time(one.startDate), one.actorId ? ` by ${one.actorId} ` : ' ', keyText(key)), link(to('instances', { batch: key }), 'Its instances', 'button plain'),
      saveButton('batch-operation-items', () => ({ filter: { batchOperationKey: key } }), ITEM_COLUMNS, !one.operationsTotalCount, 'Save its items'),
      one.state === 'ACTIVE' || one.state === 'CREATED' ? [button('Pause', command('suspension', 'Paused')), button('Stop', command('cancellation', 'Stopped'), { kind: 'danger' })] : null, one.state === 'SUSPENDED' ? button('Go on', command('resumption', 'Goes on')) : null),
    (one.errors ?? []).map((error) => h('p', { class: 'problem user-text' }, error.message)));
  }

  return {
    title: () => 'Operations', refresh, everyMs: 1500, concerns: about('batch-operations'),
    view: () => (!found ? h('p', { class: 'quiet' }, 'Loading…') : [
      h('div', { class: 'head', key: 'head' }, h('h1', null, 'Operations'),
        h('div', { class: 'actions' }, app.address.query.has('key') ? link('#/operations', 'Show all', 'button plain') : null, saveButton('batch-operations', query, COLUMNS, !found.items.length))),
      found.items.length ? [h('ul', { class: 'plain-list', key: 'list' }, found.items.map(row)), pager(found.page)] : empty('No operations yet', 'Select instances in a list to retry, cancel or migrate many at once.', link('#/instances', 'Show instances')),
    ]),
  };
}
