// Variables of an instance or of one element in it: find, copy, change, add; long values are read when somebody wants them.
import { to } from '../address.js';
import { call, get } from '../api.js';
import { act, app, close, explain, notify, show } from '../app.js';
import { h } from '../dom.js';
import { pretty } from '../format.js';
import { parse } from '../json.js';
import { button, copy, dialog, empty, field, link, saveButton } from './ui.js';

const SHORT = 160;
/** @type {[string, (one: Variable) => unknown][]} */
const COLUMNS = [['Name', (one) => one.name], ['Value', (one) => one.value], ['Scope', (one) => one.scopeKey], ['Instance', (one) => one.processInstanceKey]];

export class Variables {
  #filter = '';

  /** @param {Variable[]} variables of the scope @param {string} scopeKey @param {string} scopeName @param {boolean} editable */
  view(variables, scopeKey, scopeName, editable) {
    const sought = this.#filter.toLowerCase();
    const keep = (/** @type {Variable} */ one) => !sought || one.name.toLowerCase().includes(sought) || one.value.toLowerCase().includes(sought);
    const shown = variables.filter(keep);
    const type = (/** @type {Event} */ event) => {
      this.#filter = /** @type {HTMLInputElement} */ (event.target).value;
      app.redraw();
    };
    return h('section', { class: 'card variables', key: 'variables' },
      h('div', { class: 'card-head' }, h('h2', null, 'Variables', h('span', { class: 'quiet' }, ` of ${scopeName}`)),
        variables.length > 5 || sought ? h('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter variables', value: this.#filter, oninput: type }) : null,
        variables.length ? button('Copy all', () => copyAll(variables), { kind: 'plain' }) : null,
        variables.length ? saveButton('variables', () => ({ filter: { processInstanceKey: variables[0]?.processInstanceKey, scopeKey }, sort: [{ field: 'name' }], whole: true, keep }), COLUMNS, !shown.length) : null,
        editable ? button('Add', () => edit(scopeKey, null), { kind: 'plain' }) : null),
      shown.length ? h('ul', { class: 'variable-list' }, shown.map((one) => row(one, editable))) : empty(variables.length ? 'No variable matches' : 'No variables here'));
  }
}

/** @param {Variable} variable @param {boolean} editable */
function row(variable, editable) {
  const { name, value, isTruncated } = variable;
  const long = isTruncated || value.length > SHORT;
  return h('li', { key: variable.variableKey },
    h('div', { class: 'variable-name' }, name), h('div', { class: 'variable-value mono', title: long ? 'Shortened' : undefined }, value.slice(0, SHORT), long ? '…' : ''),
    h('div', { class: 'row-actions' }, long || /^[[{]/.test(value) ? button('View', () => view(variable), { kind: 'plain' }) : null, button('Copy', async () => copy(await whole(variable), name), { kind: 'plain' }),
      button('History', () => import('./variable-history.js').then(({ showHistory }) => showHistory(variable)), { kind: 'plain' }),
      editable ? button('Edit', () => edit(variable.scopeKey, variable), { kind: 'plain' }) : null,
      isTruncated || value.length > 300 ? null : link(to('instances', { variable: `${name}=${value}` }), 'Find same', 'button plain')));
}

/** The whole value. @param {Variable} variable @returns {Promise<string>} */
export const whole = async (variable) => (variable.isTruncated ? /** @type {Variable} */ (await get(`variables/${variable.variableKey}`)).value : variable.value);

/** @param {Variable[]} variables */
async function copyAll(variables) {
  try {
    const values = await Promise.all(variables.map(whole));
    await copy(`{\n${variables.map(({ name }, at) => `  ${JSON.stringify(name)}: ${values[at]}`).join(',\n')}\n}\n`, 'Variables');
  } catch (error) {
    notify(explain(error), true);
  }
}

/** @param {Variable} variable */
async function view(variable) {
  try {
    const value = await whole(variable);
    show(dialog(variable.name, h('pre', { class: 'value mono', tabindex: 0 }, pretty(value)), { wide: true }));
  } catch (error) {
    notify(explain(error), true);
  }
}

/** @param {string} scopeKey @param {Variable | null} variable null to add one */
async function edit(scopeKey, variable) {
  /** @type {string} */
  let value;
  try {
    value = variable ? pretty(await whole(variable)) : '';
  } catch (error) {
    notify(explain(error), true);
    return;
  }
  /** @param {HTMLFormElement} form */
  const save = async (form) => {
    const data = new FormData(form);
    const name = String(data.get('name') ?? variable?.name ?? '').trim();
    const parsed = parseValue(String(data.get('value') ?? ''));
    const saved = await act(`${name} saved`, () => call('PUT', `element-instances/${scopeKey}/variables`, { body: { variables: { [name]: parsed }, local: true } }));
    if (saved) close();
  };
  show(dialog(variable ? `Edit ${variable.name}` : 'Add a variable', [
    variable ? null : field('Name', h('input', { name: 'name', required: true, autofocus: true })),
    field('Value', h('textarea', { name: 'value', class: 'mono', rows: Math.min(16, Math.max(3, value.split('\n').length + 1)), value, spellcheck: 'false' }), 'JSON, such as 20, true or {"city": "Bern"}. Anything else is saved as text.'),
  ], { confirm: 'Save', onconfirm: save }));
}

/** JSON, or text where it is none. @param {string} text @returns {unknown} */
export function parseValue(text) {
  try {
    return parse(text);
  } catch {
    return text;
  }
}

/** @param {string} text @returns {Record<string, unknown>} */
export function objectOf(text) {
  /** @type {unknown} */
  let value;
  try {
    value = parse(text.trim() || '{}');
  } catch (error) {
    throw new Error(`Expected a JSON object such as {"amount": 20}, but it cannot be read: ${/** @type {Error} */ (error).message}`, { cause: error });
  }
  if (!/^\s*(\{|$)/.test(text)) throw new Error('Expected a JSON object such as {"amount": 20}');
  return /** @type {Record<string, unknown>} */ (value);
}
