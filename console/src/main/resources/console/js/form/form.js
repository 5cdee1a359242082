// Draws a form from its schema. What is not drawn can be given as JSON.
import { app } from '../app.js';
import { h } from '../dom.js';
import { field } from '../parts/ui.js';
import { components, flat, isHidden, isInput, isStatic, options, plain, problemOf, read, write } from './schema.js';

/** @typedef {import('./schema.js').Component} Component */

export class FormView {
  /** Called when the form has to be drawn again. */
  onchange = () => app.redraw();
  /** @type {Record<string, unknown>} */
  #data;
  #parts;
  #rest = '';
  /** Problems are told once somebody has tried to submit. */
  #checked = false;

  /** @param {string} schema @param {Record<string, unknown>} variables */
  constructor(schema, variables) {
    this.#parts = components(schema);
    this.#data = structuredClone(variables);
    for (const one of flat(this.#parts)) {
      if (one.key && one.defaultValue !== undefined && read(this.#data, one.key) === undefined) write(this.#data, one.key, one.defaultValue);
    }
  }

  /** What was filled in. @returns {Record<string, unknown>} @throws {Error} naming the first field that is wrong */
  values() {
    /** @type {Record<string, unknown>} */
    const values = {};
    this.#checked = true;
    for (const one of this.#shown()) {
      if (!one.key || one.disabled || one.readonly) continue;
      const value = read(this.#data, one.key);
      const problem = problemOf(one, value);
      if (problem) {
        this.onchange();
        throw new Error(`${one.label || one.key}: ${problem}`);
      }
      // A path writes into the whole variable, so that what the form does not show of it stays.
      const [root = ''] = one.key.split('.');
      if (value !== undefined) write(values, root, read(this.#data, root));
    }
    const rest = this.#rest.trim() ? JSON.parse(this.#rest) : {};
    return { ...values, ...rest };
  }

  #shown() {
    return flat(this.#parts.filter((one) => !isHidden(one, this.#data))).filter((one) => isInput(one) && !isHidden(one, this.#data));
  }

  view() {
    const others = flat(this.#parts).filter((one) => !isInput(one) && !isStatic(one) && one.key);
    return h('div', { class: 'form' }, this.#parts.map((one) => this.#part(one)),
      others.length ? field('Further variables', h('textarea', { class: 'mono', rows: 4, value: this.#rest, oninput: (/** @type {Event} */ event) => { this.#rest = valueOf(event); } }), `As a JSON object, for fields that this page does not draw: ${others.map((one) => one.key).join(', ')}`) : null);
  }

  /** @param {Component} one @returns {import('../dom.js').VNode | null} */
  #part(one) {
    if (isHidden(one, this.#data)) return null;
    const key = one.id ?? one.key;
    if (one.type === 'text' || one.type === 'html') return h('p', { class: 'form-text', key }, plain(one.text ?? one.content ?? ''));
    if (one.type === 'separator') return h('hr', { key });
    if (one.type === 'group') return h('fieldset', { key }, one.label ? h('legend', null, one.label) : null, (one.components ?? []).map((each) => this.#part(each)));
    if (!isInput(one) || !one.key) return null;
    const value = read(this.#data, one.key);
    const problem = this.#checked ? problemOf(one, value) : '';
    const label = `${one.label || one.key}${one.validate?.required ? ' *' : ''}`;
    const hint = problem ? h('span', { class: 'wrong' }, problem) : one.description;
    if (one.type === 'radio' || one.type === 'checklist') return h('fieldset', { key, class: 'options' }, h('legend', null, label), this.#choices(one, value), hint ? h('span', { class: 'hint' }, hint) : null);
    return h('div', { key }, field(label, this.#control(one, value), hint, one.type === 'checkbox' ? 'inline' : ''));
  }

  /** @param {Component} one @param {unknown} value */
  #set(one, value) {
    write(this.#data, one.key ?? '', value);
    this.onchange();
  }

  /** @param {Component} one @param {unknown} value @returns {import('../dom.js').Child} */
  #control(one, value) {
    const disabled = Boolean(one.disabled || one.readonly);
    const text = value === undefined || value === null ? '' : String(value);
    const input = (/** @type {Event} */ event) => this.#set(one, valueOf(event));
    if (one.type === 'textarea') return h('textarea', { rows: 4, disabled, value: text, oninput: input });
    if (one.type === 'checkbox') return h('input', { type: 'checkbox', disabled, checked: value === true, onchange: (/** @type {Event} */ event) => this.#set(one, /** @type {HTMLInputElement} */ (event.target).checked) });
    if (one.type === 'number') {
      const set = (/** @type {Event} */ event) => this.#set(one, valueOf(event) === '' ? null : one.serializeToString ? valueOf(event) : Number(valueOf(event)));
      return h('input', { type: 'number', step: 'any', disabled, value: text, oninput: set });
    }
    if (one.type === 'datetime') return h('input', { type: one.subtype === 'time' ? 'time' : one.subtype === 'datetime' ? 'datetime-local' : 'date', disabled, value: text, oninput: input });
    if (one.type === 'select' || one.type === 'taglist') {
      const all = options(one, this.#data);
      const many = one.type === 'taglist';
      const chosen = (/** @type {unknown} */ each) => (many ? Array.isArray(value) && value.includes(each) : value === each);
      const set = (/** @type {Event} */ event) => {
        const picked = [.../** @type {HTMLSelectElement} */ (event.target).selectedOptions].map((option) => all[Number(option.value)]?.value ?? null);
        this.#set(one, many ? picked : (picked[0] ?? null));
      };
      return h('select', { disabled, multiple: many, onchange: set }, many ? null : h('option', { value: '', selected: value === undefined || value === null }, 'Choose'), all.map((each, at) => h('option', { value: at, selected: chosen(each.value) }, each.label ?? String(each.value))));
    }
    return h('input', { type: one.validate && 'validationType' in one.validate && one.validate.validationType === 'email' ? 'email' : 'text', disabled, value: text, oninput: input });
  }

  /** @param {Component} one @param {unknown} value */
  #choices(one, value) {
    const many = one.type === 'checklist';
    const chosen = Array.isArray(value) ? value : [];
    return options(one, this.#data).map((each) => {
      const checked = many ? chosen.includes(each.value) : value === each.value;
      const set = () => this.#set(one, many ? (checked ? chosen.filter((other) => other !== each.value) : [...chosen, each.value]) : each.value);
      return h('label', { class: 'choice', key: each.value }, h('input', { type: many ? 'checkbox' : 'radio', name: `choice-${one.id ?? one.key}`, checked, disabled: Boolean(one.disabled || one.readonly), onchange: set }), each.label ?? String(each.value));
    });
  }
}

/** @param {Event} event */
const valueOf = (event) => /** @type {HTMLInputElement} */ (event.target).value;
