// The tree of element instances. What is in a sub-process is read when it is opened.
import { changed } from '../address.js';
import { search } from '../api.js';
import { app } from '../app.js';
import { icon } from '../diagram/signs.js';
import { h } from '../dom.js';
import { lasted } from '../format.js';
import { button, link, stateOf } from './ui.js';

const LIMIT = 200;
const OPENS = /SUB_PROCESS|MULTI_INSTANCE_BODY/;

export class Tree {
  /** @type {Map<string, {items: ElementInstance[], page: PageInfo}>} */
  #children = new Map();
  /** @type {Map<string, number>} */
  #open = new Map();
  /** Closed by the user, who means it. @type {Set<string>} */
  #closed = new Set();
  /** @type {Map<string, import('../diagram/model.js').Node>} */
  #nodes = new Map();
  #root;

  /** @param {string} root key of the process instance */
  constructor(root) {
    this.#root = root;
    this.#open.set(root, LIMIT);
  }

  /** @param {AbortSignal} signal */
  async refresh(signal) {
    const read = async (/** @type {string} */ scope) => {
      const answer = /** @type {{items: ElementInstance[], page: PageInfo}} */ (
        await search('element-instances', { filter: { elementInstanceScopeKey: scope }, sort: [{ field: 'startDate' }], limit: this.#open.get(scope) ?? LIMIT, signal }));
      this.#children.set(scope, answer);
      // What runs or has stopped in there is what people look for.
      const more = answer.items.filter((one) => OPENS.test(one.type) && (this.#open.has(one.elementInstanceKey) || (one.state === 'ACTIVE' && answer.items.length < 20 && !this.#closed.has(one.elementInstanceKey))));
      for (const one of more) if (!this.#open.has(one.elementInstanceKey)) this.#open.set(one.elementInstanceKey, LIMIT);
      await Promise.all(more.map((one) => read(one.elementInstanceKey)));
    };
    await read(this.#root);
  }

  /** @param {string} selected key @param {Map<string, import('../diagram/model.js').Node>} nodes of the model */
  view(selected, nodes) {
    this.#nodes = nodes;
    return h('div', { class: 'tree', role: 'tree', 'aria-label': 'Elements' }, this.#level(this.#root, selected, 0));
  }

  /** @param {string} scope @param {string} selected @param {number} depth @returns {import('../dom.js').VNode} */
  #level(scope, selected, depth) {
    const found = this.#children.get(scope);
    const rest = found ? found.page.totalItems - found.items.length : 0;
    return h('ul', { role: depth ? 'group' : 'none' }, found?.items.map((one) => this.#item(one, selected, depth)),
      rest > 0 ? h('li', { role: 'none' }, button(`Show more (${rest} left)`, () => { this.#open.set(scope, (this.#open.get(scope) ?? 0) + LIMIT * 5); void app.refresh(); }, { kind: 'plain' })) : null);
  }

  /** @param {ElementInstance} one @param {string} selected @param {number} depth */
  #item(one, selected, depth) {
    const { elementInstanceKey: key, type, state, hasIncident } = one;
    const opens = OPENS.test(type);
    const isOpen = this.#open.has(key);
    const toggle = () => {
      if (this.#open.delete(key)) this.#closed.add(key);
      else this.#open.set(key, LIMIT);
      app.redraw();
      void app.refresh();
    };
    const kind = type.toLowerCase().replace(/_(.)/g, (_, letter) => letter.toUpperCase());
    return h('li', { key, role: 'treeitem', 'aria-selected': String(selected === key), 'aria-expanded': opens ? String(isOpen) : undefined },
      h('div', { class: `tree-row ${selected === key ? 'selected' : ''}`, style: { '--depth': depth } },
        opens ? h('button', { type: 'button', class: 'twist', 'aria-label': isOpen ? 'Close' : 'Open', onclick: toggle }, isOpen ? '▾' : '▸') : h('span', { class: 'twist' }),
        icon(kind, this.#nodes.get(one.elementId)?.event), link(changed(app.address, { element: selected === key ? null : key }), [one.elementName || one.elementId, type === 'MULTI_INSTANCE_BODY' ? h('span', { class: 'quiet' }, ' (all)') : null]),
        h('span', { class: 'quiet number' }, lasted(one.startDate, one.endDate)), stateOf(state, hasIncident)),
      opens && isOpen ? this.#level(key, selected, depth + 1) : null);
  }
}
