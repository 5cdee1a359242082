// Draws a form from its schema. What is not drawn can be given as JSON.
import { app } from '../app.js';
import { h } from '../dom.js';
import { button, field } from '../parts/ui.js';
import { objectOf } from '../parts/variables.js';
import { choices, control } from './controls.js';
import { Expressions } from './expressions.js';
import { flat, isUndrawn, Scope, shown, variablesOf } from './filling.js';
import { components, isInput, plain } from './schema.js';

/** @typedef {import('./filling.js').Field} Field */

export class FormView {
  /** Called when the form has to be drawn again. */
  onchange = () => app.redraw();
  #parts;
  #scope;
  #expressions;
  #rest = '';
  /** Problems are told once somebody has tried to submit. */
  #checked = false;

  /** @param {string} schema @param {Record<string, unknown>} variables @param {string} [tenantId] */
  constructor(schema, variables, tenantId) {
    this.#parts = components(schema);
    this.#scope = new Scope(variables);
    this.#expressions = new Expressions(tenantId, () => this.onchange());
  }

  /** What was filled in. @returns {Promise<Record<string, unknown>>} @throws {Error} naming the first field that is wrong */
  async values() {
    let fields = this.#fields();
    while (await this.#expressions.wait()) fields = this.#fields();
    this.#checked = true;
    const wrong = flat(fields).find((one) => one.problem);
    if (wrong) {
      this.onchange();
      throw new Error(`${wrong.one.label || wrong.one.key}: ${wrong.problem}`);
    }
    return { ...variablesOf(fields, this.#scope), ...objectOf(this.#rest) };
  }

  #fields() {
    return shown(this.#parts, this.#scope, this.#expressions);
  }

  view() {
    const fields = this.#fields();
    const others = [...new Set(flat(fields).filter(isUndrawn).map((one) => one.path))];
    const type = (/** @type {Event} */ event) => { this.#rest = /** @type {HTMLTextAreaElement} */ (event.target).value; };
    return h('div', { class: 'form' }, this.#all(fields),
      [...this.#expressions.failures].map(([expression, why]) => h('p', { class: 'problem user-text' }, `The form's expression ${expression} has no value: ${why}`)),
      others.length ? field('Further variables', h('textarea', { class: 'mono', rows: 4, value: this.#rest, oninput: type }), `As a JSON object, for fields that this page does not draw: ${others.join(', ')}`) : null);
  }

  /** @param {Field[]} fields @returns {import('../dom.js').Child} */
  #all(fields) {
    return fields.map((one) => this.#part(one));
  }

  /** @param {Field} part */
  #part(part) {
    const { one, id: key } = part;
    if (one.type === 'text' || one.type === 'html') return h('p', { class: 'form-text', key }, plain(one.text ?? ''));
    if (one.type === 'separator') return h('hr', { key });
    if (one.type === 'group') return h('fieldset', { key }, one.label ? h('legend', null, one.label) : null, h('div', { class: 'form form-group' }, this.#all(part.inner)));
    if (one.type === 'dynamiclist' && one.path) return this.#list(part);
    if (!isInput(one) || !one.key) return null;
    const set = (/** @type {unknown} */ value) => {
      part.scope.entered.set(part.path, value);
      this.onchange();
    };
    const label = `${one.label || one.key}${one.validate?.required ? ' *' : ''}`;
    const hint = this.#checked && part.problem ? h('span', { class: 'wrong' }, part.problem) : one.description;
    if (one.type === 'radio' || one.type === 'checklist') return h('fieldset', { key, class: 'options' }, h('legend', null, label), choices(part, set), hint ? h('span', { class: 'hint' }, hint) : null);
    return h('div', { key }, field(label, control(part, set), hint, one.type === 'checkbox' ? 'inline' : ''));
  }

  /** @param {Field} list */
  #list({ one, id, path, scope, rows }) {
    const changeable = one.allowAddRemove !== false && !one.disabled && !one.readonly;
    const change = (/** @type {(scopes: Scope[]) => unknown} */ how) => () => {
      how(scope.rows(one, path));
      this.onchange();
    };
    return h('fieldset', { key: id }, h('legend', null, one.label || one.path),
      rows.map((row, at) => h('div', { class: 'form form-group', key: row.scope.id }, this.#all(row.fields), changeable ? button('Remove', change((all) => all.splice(at, 1)), { kind: 'plain' }) : null)),
      changeable ? button('Add an item', change((all) => all.push(new Scope()))) : null);
  }
}
