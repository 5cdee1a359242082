// Lists of instances: the address holds the filters, the diagram shows where those in the list stand.
import { changed, go, to } from '../address.js';
import { post, search, unlessMissing } from '../api.js';
import { app } from '../app.js';
import { about } from '../changes.js';
import { Canvas } from '../diagram/canvas.js';
import { h } from '../dom.js';
import { instanceFilter } from '../filters.js';
import { count, counted, lasted } from '../format.js';
import { progress } from '../parts/batch.js';
import { definitions, modelOf } from '../parts/definitions.js';
import { filterBar } from '../parts/filter-bar.js';
import { commandsForMany } from '../parts/many.js';
import { button, empty, link, offset, PAGE, pager, saveButton, sorted, sortOf, stateOf, time } from '../parts/ui.js';

/** @typedef {import('../diagram/draw.js').Counts} Counts */

/** @type {[string, (one: ProcessInstance) => unknown][]} */
const COLUMNS = [
  ['Key', (one) => one.processInstanceKey], ['Process', (one) => one.processDefinitionId], ['Name', (one) => one.processDefinitionName], ['Version', (one) => one.processDefinitionVersion],
  ['State', (one) => one.state], ['Incident', (one) => (one.hasIncident ? 'yes' : 'no')], ['Business id', (one) => one.businessId], ['Started', (one) => one.startDate], ['Ended', (one) => one.endDate],
  ['Called by', (one) => one.parentProcessInstanceKey], ['Tags', (one) => one.tags?.join(' ')], ['Tenant', (one) => one.tenantId],
];

/** @returns {import('../app.js').Page} */
export function open() {
  /** @type {{items: ProcessInstance[], page: PageInfo} | null} */
  let found = null;
  /** @type {ProcessDefinition[]} */
  let deployed = [];
  /** @type {{key: string, canvas: Canvas, counts: Map<string, Counts>} | null} */
  let diagram = null;
  /** @type {Set<string>} */
  let chosen = new Set();
  let all = false;
  let shownQuery = '';
  /** Why those on this page have stopped. @type {Map<string, Incident>} */
  let incidents = new Map();

  /** The one version whose diagram stands for the list. */
  const definition = () => {
    const query = app.address.query;
    return deployed.find((one) => one.processDefinitionId === query.get('process') && (!query.get('version') || String(one.version) === query.get('version')));
  };

  /** @param {AbortSignal} signal */
  async function refresh(signal) {
    const filter = instanceFilter(app.address.query);
    const query = new URLSearchParams(app.address.query);
    query.delete('page');
    query.delete('sort');
    if (shownQuery !== query.toString()) {
      // What was chosen belongs to the list that was shown.
      [shownQuery, chosen, all] = [query.toString(), new Set(), false];
    }
    const [answer, known] = await Promise.all([search('process-instances', { filter, sort: sortOf('-startDate'), limit: PAGE, from: offset(), signal }), definitions(signal)]);
    [found, deployed] = [/** @type {typeof found} */ (answer), known];
    const stopped = answer.items.filter((/** @type {ProcessInstance} */ one) => one.hasIncident).map((/** @type {ProcessInstance} */ one) => one.processInstanceKey);
    const why = stopped.length ? await unlessMissing(search('incidents', { filter: { state: 'ACTIVE', processInstanceKey: { $in: stopped } }, limit: 200, signal }), null) : null;
    incidents = new Map(/** @type {Incident[]} */ (why?.items ?? []).map((incident) => [incident.processInstanceKey, incident]));
    const one = definition();
    if (!one) diagram = null;
    else {
      const model = await modelOf(one.processDefinitionKey, one.processDefinitionId);
      const statistics = await unlessMissing(post(`process-definitions/${one.processDefinitionKey}/statistics/element-instances`, { filter: withoutProcess(filter) }, signal), { items: [] });
      // Where running instances have passed is no news in a list of them.
      const passed = filter.state !== 'ACTIVE' && filter.state !== 'SUSPENDED';
      const counts = new Map(/** @type {ElementStatistics[]} */ (statistics.items).map((item) => [item.elementId, { ...item, completed: passed ? item.completed : 0 }]));
      if (!model?.shapes.length) diagram = null;
      else diagram = { key: one.processDefinitionKey, canvas: diagram?.key === one.processDefinitionKey ? diagram.canvas : new Canvas(model), counts };
    }
  }

  const selection = () => (all ? instanceFilter(app.address.query) : { processInstanceKey: { $in: [...chosen] } });
  const forget = () => { chosen = new Set(); all = false; };

  /** What can be done with those that are chosen. @param {PageInfo} page */
  function forMany({ totalItems, hasMoreTotalItems }) {
    if (!(all ? totalItems : chosen.size)) return null;
    const total = `${count(totalItems)}${hasMoreTotalItems ? '+' : ''}`;
    return h('div', { class: 'selection card', key: 'selection' }, h('strong', null, all ? `All ${total} selected` : `${counted(chosen.size, 'instance')} selected`),
      !all && totalItems > chosen.size ? button(`Select all ${total} in this list`, () => { all = true; app.redraw(); }, { kind: 'plain', key: 'all' }) : null,
      commandsForMany(selection, forget),
      button('Clear selection', () => { forget(); app.redraw(); }, { kind: 'plain' }));
  }

  /** @param {ProcessInstance} one */
  function row(one) {
    const { processInstanceKey: key, businessId, startDate, endDate } = one;
    const toggle = () => {
      if (!chosen.delete(key)) chosen.add(key);
      all = false;
      app.redraw();
    };
    return h('tr', { key, class: all || chosen.has(key) ? 'chosen' : '' }, h('td', { class: 'pick' }, h('input', { type: 'checkbox', checked: all || chosen.has(key), 'aria-label': `Select ${key}`, onchange: toggle })),
      h('td', null, stateOf(one.state, one.hasIncident)), h('td', { class: 'main' }, link(to(['instance', key]), one.processDefinitionName || one.processDefinitionId), h('span', { class: 'quiet' }, ` v${one.processDefinitionVersion}`), businessId ? h('div', { class: 'quiet phone-only' }, businessId) : null,
        incidents.has(key) ? h('div', { class: 'why', title: incidents.get(key)?.errorMessage }, incidents.get(key)?.errorMessage) : null),
      h('td', { class: 'mono wide-only' }, link(to(['instance', key]), key)), h('td', { class: 'wide-only' }, businessId ?? ''), h('td', null, time(startDate)), h('td', { class: 'number wide-only' }, lasted(startDate, endDate)));
  }

  function list() {
    if (!found) return h('p', { class: 'quiet' }, 'Loading…');
    const { items, page } = found;
    if (!items.length) return none();
    const whole = all || items.every((one) => chosen.has(one.processInstanceKey));
    const toggleAll = () => {
      for (const one of items) if (whole) chosen.delete(one.processInstanceKey); else chosen.add(one.processInstanceKey);
      all = false;
      app.redraw();
    };
    return [h('div', { class: 'scroll', key: 'table' }, h('table', { class: 'list' },
      h('thead', null, h('tr', null, h('th', { class: 'pick' }, h('input', { type: 'checkbox', checked: whole, 'aria-label': 'Select this page', onchange: toggleAll })), sorted('State', 'state'), sorted('Process', 'processDefinitionName'),
        sorted('Key', 'processInstanceKey', 'wide-only'), sorted('Business id', 'businessId', 'wide-only'), sorted('Started', 'startDate'), h('th', { class: 'number wide-only' }, 'Duration'))),
      h('tbody', null, items.map(row)))), pager(page)];
  }

  const none = () => (deployed.length
    ? empty('No instance matches', 'Finished instances are kept for the time that is configured.', [...app.address.query].length ? link('#/instances', 'Show all instances') : link('#/processes', 'Start one'))
    : empty('Nothing is deployed yet', 'Deploy a model, then start an instance of it.', link('#/processes', 'Deploy a model')));

  return {
    title: () => 'Instances', refresh, concerns: about('process-instances', 'incidents', 'element-instances'),
    view: () => [
      h('div', { class: 'head', key: 'head' }, h('h1', null, 'Instances', found ? h('span', { class: 'total' }, `${count(found.page.totalItems)}${found.page.hasMoreTotalItems ? '+' : ''}`) : null), h('div', { class: 'actions' }, saveButton('process-instances', () => ({ filter: instanceFilter(app.address.query), sort: sortOf('-startDate') }), COLUMNS, !found?.items.length))),
      filterBar(deployed),
      diagram ? h('section', { class: 'card diagram small', key: diagram.key }, diagram.canvas.view({
        counts: diagram.counts, selected: app.address.query.get('element') ?? '', onSelect: (id) => go(changed(app.address, { element: app.address.query.get('element') === id ? null : id, page: null })),
      })) : null,
      progress(), found ? forMany(found.page) : null, h('section', { key: 'list' }, list()),
    ],
  };
}

/** The definition is named by the path. @param {Record<string, unknown>} filter */
function withoutProcess(filter) {
  const rest = { ...filter };
  for (const name of ['processDefinitionId', 'processDefinitionVersion', 'elementId', 'elementInstanceState']) delete rest[name];
  return rest;
}
