// Decisions that were made, the newest first.
import { changed, go, to } from '../address.js';
import { search, searchAll } from '../api.js';
import { app } from '../app.js';
import { about } from '../changes.js';
import { h } from '../dom.js';
import { count } from '../format.js';
import { empty, link, offset, PAGE, pager, saveButton, sortOf, time } from '../parts/ui.js';

/** @type {[string, (one: DecisionInstance) => unknown][]} */
const COLUMNS = [
  ['Key', (one) => one.decisionEvaluationInstanceKey], ['Decision', (one) => one.decisionDefinitionId], ['Name', (one) => one.decisionDefinitionName], ['Version', (one) => one.decisionDefinitionVersion], ['State', (one) => one.state],
  ['Result', (one) => one.result], ['Failure', (one) => one.evaluationFailure], ['Instance', (one) => one.processInstanceKey], ['Time', (one) => one.evaluationDate],
];

/** @param {URLSearchParams} query */
function filterOf(query) {
  const [decision, failed, instance] = ['decision', 'failed', 'instance'].map((name) => query.get(name));
  return { ...(decision ? { decisionDefinitionId: decision } : {}), ...(failed ? { state: 'FAILED' } : {}), ...(instance ? { processInstanceKey: instance } : {}) };
}

/** @returns {import('../app.js').Page} */
export function open() {
  /** @type {{items: DecisionInstance[], page: PageInfo} | null} */
  let found = null;
  /** @type {DecisionDefinition[]} */
  let deployed = [];

  /** @param {AbortSignal} signal */
  async function refresh(signal) {
    const filter = filterOf(app.address.query);
    const [answer, known] = await Promise.all([search('decision-instances', { filter, sort: sortOf('-evaluationDate'), limit: PAGE, from: offset(), signal }), searchAll('decision-definitions', { filter: { isLatestVersion: true }, signal }, 5000)]);
    [found, deployed] = [/** @type {typeof found} */ (answer), /** @type {DecisionDefinition[]} */ (known)];
  }

  function view() {
    if (!found) return h('p', { class: 'quiet' }, 'Loading…');
    const query = app.address.query;
    const choose = (/** @type {Event} */ event) => go(changed(app.address, { decision: /** @type {HTMLSelectElement} */ (event.target).value, page: null }));
    return [
      h('div', { class: 'head', key: 'head' }, h('h1', null, 'Decisions', h('span', { class: 'total' }, count(found.page.totalItems))), saveButton('decision-instances', () => ({ filter: filterOf(app.address.query), sort: sortOf('-evaluationDate') }), COLUMNS, !found.items.length)),
      h('section', { class: 'filters', key: 'filters' }, h('div', { class: 'filter-row' },
        h('div', { class: 'choices', role: 'group', 'aria-label': 'Outcome' }, link(changed(app.address, { failed: null, page: null }), 'All', query.get('failed') ? '' : 'on'), link(changed(app.address, { failed: 'yes', page: null }), 'Failed', query.get('failed') ? 'on' : '')),
        h('select', { 'aria-label': 'Decision', onchange: choose }, h('option', { value: '', selected: !query.get('decision') }, 'All decisions'), deployed.map((one) => h('option', { key: one.decisionDefinitionKey, value: one.decisionDefinitionId, selected: one.decisionDefinitionId === query.get('decision') }, one.name || one.decisionDefinitionId))))),
      found.items.length ? [h('div', { class: 'scroll', key: 'list' }, h('table', { class: 'list' }, h('thead', null, h('tr', null, ['Decision', 'Result', 'Process instance', 'Time'].map((name) => h('th', { key: name }, name)))), h('tbody', null, found.items.map(row)))), pager(found.page)]
        : empty('No decisions', deployed.length ? 'Nothing was decided with these filters.' : 'Deploy a DMN file, and call it from a business rule task.'),
    ];
  }

  return { title: () => 'Decisions', refresh, view, concerns: about('decision-instances', 'decision-definitions') };
}

/** @param {DecisionInstance} one */
function row(one) {
  const failed = one.state === 'FAILED';
  const inProcess = one.processInstanceKey && one.processInstanceKey !== '-1';
  return h('tr', { key: one.decisionEvaluationInstanceKey },
    h('td', { class: 'main' }, link(to(['decision', one.decisionEvaluationInstanceKey]), one.decisionDefinitionName || one.decisionDefinitionId), h('span', { class: 'quiet' }, ` v${one.decisionDefinitionVersion}`)),
    h('td', { class: 'mono user-text' }, failed ? h('span', { class: 'state stopped' }, 'Failed') : (one.result ?? '').slice(0, 80)), h('td', { class: 'mono' }, inProcess ? link(to(['instance', one.processInstanceKey ?? '']), one.processInstanceKey) : h('span', { class: 'quiet' }, 'none')), h('td', null, time(one.evaluationDate)));
}
