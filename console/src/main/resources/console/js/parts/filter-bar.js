// Filters of a list of instances. What is chosen goes into the address, and the address says what is shown.
import { changed, go } from '../address.js';
import { app, notify } from '../app.js';
import { h } from '../dom.js';
import { NAMES, quick, variable } from '../filters.js';
import { latest, nameOf } from './definitions.js';
import { button, field, link } from './ui.js';

/** States as one choice, since "with an incident" is how people think of it. @type {[string, Record<string, string | null>][]} */
const STATES = [
  ['Running', { state: 'active', incident: null }], ['Incidents', { state: 'active', incident: 'yes' }], ['Suspended', { state: 'suspended', incident: null }],
  ['Completed', { state: 'completed', incident: null }], ['Canceled', { state: 'canceled', incident: null }], ['All', { state: null, incident: null }],
];

/** @param {import('../address.js').Query} changes */
const set = (changes) => go(changed(app.address, { page: null, ...changes }));

/** @param {ProcessDefinition[]} definitions */
export function filterBar(definitions) {
  const query = app.address.query;
  const process = query.get('process') ?? '';
  const versions = definitions.filter((one) => one.processDefinitionId === process);
  return h('section', { class: 'filters', 'aria-label': 'Filters', key: 'filters' },
    h('div', { class: 'filter-row' },
      h('div', { class: 'choices', role: 'group', 'aria-label': 'State' }, STATES.map(([label, changes]) => {
        const on = (query.get('state') ?? null) === changes.state && (query.get('incident') ?? null) === changes.incident;
        return link(changed(app.address, { page: null, ...changes }), label, on ? 'on' : '');
      })),
      h('select', { 'aria-label': 'Process', value: process, onchange: (/** @type {Event} */ event) => set({ process: valueOf(event), version: null, element: null }) },
        h('option', { value: '' }, 'All processes'), latest(definitions).map((one) => h('option', { key: one.processDefinitionId, value: one.processDefinitionId, selected: one.processDefinitionId === process }, nameOf(one)))),
      versions.length > 1 ? h('select', { 'aria-label': 'Version', value: query.get('version') ?? '', onchange: (/** @type {Event} */ event) => set({ version: valueOf(event), element: null }) },
        h('option', { value: '' }, 'All versions'), versions.map((one) => h('option', { key: one.version, value: one.version, selected: String(one.version) === query.get('version') }, `Version ${one.version}`))) : null,
      h('form', { class: 'quick', role: 'search', onsubmit: search }, h('input', { name: 'text', type: 'search', placeholder: 'Key, business id, or variable=value', 'aria-label': 'Find instances' }), button('Find', () => {}, { kind: 'submit' })),
      button('More filters', () => { more.open = !more.open; app.redraw(); }, { pressed: more.open, kind: 'plain' })),
    more.open ? moreFilters(query) : null,
    chips(query));
}

const more = { open: false };

/** @param {Event} event */
const valueOf = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/** @param {SubmitEvent} event */
function search(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  const found = quick(String(new FormData(form).get('text') ?? ''));
  form.reset();
  if (found.variable) addVariable(found.variable);
  // A key names one instance, whatever its state.
  else set(found.key ? { ...found, state: null, incident: null } : found);
}

/** @param {string} text */
function addVariable(text) {
  try {
    variable(text);
    set({ variable: [...new Set([...app.address.query.getAll('variable'), text])] });
  } catch (error) {
    notify(/** @type {Error} */ (error).message, true);
  }
}

/** @param {URLSearchParams} query */
function moreFilters(query) {
  /** @param {string} name @param {string} [type] @param {string} [hint] */
  const input = (name, type = 'text', hint = '') => field(NAMES[name] ?? name, h('input', { name, type, step: type === 'datetime-local' ? 1 : undefined, value: query.get(name) ?? '' }), hint);
  return h('form', {
    class: 'more-filters', key: 'more',
    onsubmit: (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
      /** @type {Record<string, string>} */
      const changes = {};
      for (const [name, value] of data) if (name !== 'variable') changes[name] = String(value).trim();
      const typed = String(data.get('variable') ?? '').trim();
      if (typed && !typed.includes('=')) notify(`Expected a variable as name=value, but got '${typed}'`, true);
      else set({ ...changes, ...(typed ? { variable: [...new Set([...query.getAll('variable'), typed])] } : {}) });
    },
  }, field('Variable', h('input', { name: 'variable', placeholder: 'amount=20' }), 'name=value; text needs no quotes'), input('error', 'text', 'part of the message'), input('business', 'text', '* stands for any text'), input('element', 'text', 'id in the model'),
  input('from', 'datetime-local'), input('to', 'datetime-local'), input('parent', 'text', 'key of the calling instance'), input('tag'), h('div', { class: 'actions' }, h('button', { type: 'submit', class: 'primary' }, 'Apply')));
}

/** What is filtered by, each with a way to take it away. @param {URLSearchParams} query */
function chips(query) {
  const shown = [...query].filter(([name, value]) => value && name in NAMES && !['state', 'incident', 'process', 'version'].includes(name));
  if (!shown.length) return null;
  return h('ul', { class: 'chips', 'aria-label': 'Filters in force' }, shown.map(([name, value]) => {
    const rest = query.getAll(name).filter((one) => one !== value);
    return h('li', { key: `${name}=${value}` }, h('span', { class: 'quiet' }, `${NAMES[name]} `), value.length > 60 ? `${value.slice(0, 60)}…` : value.replace('T', ' '), link(changed(app.address, { [name]: rest, page: null }), h('span', { 'aria-label': `Remove ${NAMES[name]}` }, '×')));
  }));
}
