// Small parts that many pages are made of.
import { changed, go } from '../address.js';
import { app, close, explain, notify } from '../app.js';
import { h } from '../dom.js';
import { count, when } from '../format.js';

/** @typedef {import('../dom.js').Child} Child */

/** @param {Child} label @param {() => unknown} onclick @param {{kind?: string, title?: string | undefined, disabled?: boolean, pressed?: boolean, key?: string}} [more] */
export const button = (label, onclick, { kind = '', title, disabled, pressed, key } = {}) =>
  h('button', { type: 'button', class: kind, title, key, disabled: Boolean(disabled), 'aria-pressed': pressed === undefined ? undefined : String(pressed), onclick }, label);

/** @param {string} href @param {Child} label @param {string} [kind] */
export const link = (href, label, kind) => h('a', { href, class: kind }, label);

/**
 * Saves a list. What does so is loaded when it is wanted.
 * @template T
 * @param {string} entity such as `process-instances` @param {() => import('./save.js').Source<T>} source @param {[string, (row: T) => unknown][]} columns @param {boolean} isEmpty @param {string} [label]
 */
export const saveButton = (entity, source, columns, isEmpty, label = 'Save as CSV') =>
  button(label, () => import('./save.js').then(({ save }) => save(entity, source, columns), (error) => notify(explain(error), true)), { kind: 'plain', disabled: isEmpty });

/** How an instance or element stands, as a coloured word. @param {string} state @param {boolean} [hasIncident] */
export function stateOf(state, hasIncident = false) {
  /** @type {Record<string, [string, string]>} */
  const names = { ACTIVE: ['Running', 'running'], COMPLETED: ['Completed', 'ended'], TERMINATED: ['Canceled', 'canceled'], SUSPENDED: ['Suspended', 'paused'] };
  const [name, kind] = hasIncident && state === 'ACTIVE' ? ['Incident', 'stopped'] : (names[state] ?? [state, 'ended']);
  return h('span', { class: `state ${kind}` }, name);
}

/** A time, in full as its title. @param {string | null | undefined} iso */
export const time = (iso) => (iso ? h('time', { datetime: iso, title: new Date(iso).toString() }, when(iso)) : h('span', { class: 'quiet' }, '–'));

/** @param {string} text @param {string} what */
export async function copy(text, what) {
  try {
    await navigator.clipboard.writeText(text);
    notify(`${what} copied`);
  } catch {
    notify(`The browser does not let this page copy. ${what}: ${text.slice(0, 200)}`, true);
  }
}

/** @param {string} key @param {string} [what] */
export const keyText = (key, what = 'Key') => h('button', { type: 'button', class: 'key', title: `Copy ${what.toLowerCase()}`, onclick: () => copy(key, what) }, key);

/** @param {string} title @param {Child} [text] @param {Child} [more] */
export const empty = (title, text, more) => h('div', { class: 'empty' }, h('p', { class: 'empty-title' }, title), text ? h('p', null, text) : null, more);

/** A head that sorts the list by the address. @param {string} label @param {string} field @param {string} [kind] */
export function sorted(label, field, kind = '') {
  const now = app.address.query.get('sort') ?? '-startDate';
  const order = now === field ? 'ascending' : now === `-${field}` ? 'descending' : undefined;
  const next = order === 'descending' ? field : `-${field}`;
  return h('th', { class: kind, 'aria-sort': order }, link(changed(app.address, { sort: next, page: null }), [label, order ? h('span', { class: 'arrow', 'aria-hidden': 'true' }, order === 'ascending' ? ' ↑' : ' ↓') : null]));
}

/** The sort of a search. @param {string} standard */
export function sortOf(standard) {
  const text = app.address.query.get('sort') ?? standard;
  return [{ field: text.replace('-', ''), order: /** @type {'ASC' | 'DESC'} */ (text.startsWith('-') ? 'DESC' : 'ASC') }];
}

export const PAGE = 50;
/** Offset of the page in the address. */
export const offset = () => (Math.max(1, Number(app.address.query.get('page')) || 1) - 1) * PAGE;

/** @param {PageInfo} page */
export function pager(page) {
  const from = offset();
  const last = Math.min(from + PAGE, page.totalItems);
  if (page.totalItems <= PAGE && !from) return null;
  const at = from / PAGE + 1;
  return h('nav', { class: 'pager', 'aria-label': 'Pages' },
    button('Previous', () => go(changed(app.address, { page: at > 2 ? at - 1 : null })), { disabled: at === 1 }),
    h('span', null, `${count(Math.min(from + 1, last))} to ${count(last)} of ${count(page.totalItems)}${page.hasMoreTotalItems ? ' or more' : ''}`),
    button('Next', () => go(changed(app.address, { page: at + 1 })), { disabled: last >= page.totalItems && !page.hasMoreTotalItems }));
}

/**
 * @param {string} title @param {Child} content @param {{confirm?: string, danger?: boolean, onconfirm?: (form: HTMLFormElement) => unknown, wide?: boolean}} [more]
 */
export function dialog(title, content, { confirm, danger, onconfirm, wide } = {}) {
  return h('dialog', { key: title, class: wide ? 'wide' : '', 'aria-label': title, ref: (/** @type {HTMLDialogElement} */ one) => queueMicrotask(() => one.showModal()), onclose: close },
    h('form', {
      method: 'dialog',
      onsubmit: (/** @type {SubmitEvent} */ event) => {
        event.preventDefault();
        onconfirm?.(/** @type {HTMLFormElement} */ (event.target));
      },
    }, h('h2', null, title), h('div', { class: 'dialog-content' }, content),
    h('div', { class: 'actions' }, button(confirm ? 'Back' : 'Close', close, { kind: 'plain' }), confirm ? h('button', { type: 'submit', class: danger ? 'danger' : 'primary' }, confirm) : null)));
}

/** @param {string} label @param {Child} control @param {Child} [hint] @param {string} [kind] */
export const field = (label, control, hint, kind = '') => h('label', { class: `field ${kind}` }, h('span', { class: 'field-name' }, label), control, hint ? h('span', { class: 'hint' }, hint) : null);
