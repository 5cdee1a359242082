// A form that is being filled in: which fields are shown, what they hold, and which variables that makes.
import { isInput, isStatic, options, problemOf, read, same, written } from './schema.js';

/**
 * @typedef {import('./schema.js').Component} Component
 * @typedef {object} Field a part of the form as it is shown now, with its expressions evaluated
 * @prop {Component} one @prop {string} id @prop {string} path of its value in its scope @prop {Scope} scope @prop {unknown} value
 * @prop {import('./schema.js').Option[]} options @prop {string} problem @prop {Field[]} inner of a group @prop {{scope: Scope, fields: Field[]}[]} rows of a list
 * @typedef {{scope: Scope, prefix: string, data: Record<string, unknown>, here: Record<string, unknown>, fixed: Partial<Component>}} Place
 */

/** What an untouched field gives. @type {Record<string, unknown>} */
const EMPTY = { textfield: '', textarea: '', checkbox: false, checklist: [], taglist: [] };
let scopes = 0;

/** The variables, or one item of a list. What is entered is kept apart, so that a field that gets hidden changes nothing. */
export class Scope {
  id = String(scopes++);
  /** By path. @type {Map<string, unknown>} */
  entered = new Map();
  /** @type {Map<string, Scope[]>} */
  #lists = new Map();

  /** @param {any} given */
  constructor(given = {}) {
    this.given = given;
  }

  /** @param {Component} one @param {string} path */
  value(one, path) {
    if (this.entered.has(path)) return this.entered.get(path);
    const value = read(this.given, path);
    return value === undefined ? (one.defaultValue ?? EMPTY[one.type] ?? null) : value;
  }

  /** @param {Component} list @param {string} path @returns {Scope[]} */
  rows(list, path) {
    const given = read(this.given, path);
    const rows = this.#lists.get(path) ?? (Array.isArray(given) ? given.map((item) => new Scope(item)) : Array.from({ length: Math.min(list.defaultRepetitions ?? 1, 100) }, () => new Scope()));
    this.#lists.set(path, rows);
    return rows;
  }
}

/** @param {string} prefix @param {Component} one */
const pathOf = (prefix, one) => [prefix, one.type === 'group' || one.type === 'dynamiclist' ? one.path : one.key].filter(Boolean).join('.');

/** What expressions see: the variables, and what all fields hold. @param {Component[]} parts @param {Scope} scope @param {string} [prefix] @returns {Record<string, unknown>} */
function current(parts, scope, prefix = '', data = scope.given) {
  for (const one of parts) {
    const path = pathOf(prefix, one);
    if (one.type === 'group') data = current(one.components ?? [], scope, path, data);
    else if (one.type === 'dynamiclist' && one.path) data = written(data, path, scope.rows(one, path).map((row) => current(one.components ?? [], row)));
    else if (isInput(one) && one.key) data = written(data, path, scope.value(one, path));
  }
  return data;
}

/** @param {Component[]} parts @param {Scope} scope @param {import('./expressions.js').Expressions} expressions @returns {Field[]} those that are not hidden */
export function shown(parts, scope, expressions) {
  const variables = current(parts, scope);
  return fields(parts, { scope, prefix: '', data: variables, here: { this: variables }, fixed: {} });

  /** @param {Component[]} some @param {Place} place @returns {Field[]} */
  function fields(some, place) {
    const seen = { ...place.here, ...variables };
    return some.flatMap((part, at) => {
      const id = `${place.scope.id}-${part.id ?? `${place.prefix}-${part.key ?? at}`}`;
      const evaluate = (/** @type {unknown} */ expression) => expressions.value(expression, seen, id);
      if (evaluate(part.conditional?.hide) === true) return [];
      const one = { ...evaluated(part, evaluate), ...place.fixed };
      /** @type {Field} */
      const field = { one, id, path: pathOf(place.prefix, one), scope: place.scope, value: null, options: [], problem: '', inner: [], rows: [] };
      const fixed = { ...(one.disabled ? { disabled: true } : {}), ...(one.readonly ? { readonly: true } : {}) };
      if (one.type === 'group') {
        const here = one.path ? { ...place.here, this: read(place.data, field.path), parent: place.here.this } : place.here;
        field.inner = fields(one.components ?? [], { ...place, prefix: field.path, here, fixed });
      } else if (one.type === 'dynamiclist' && one.path) {
        field.rows = place.scope.rows(one, field.path).map((row, index) => {
          const data = current(one.components ?? [], row);
          const i = [.../** @type {number[]} */ (place.here.i ?? []), index + 1];
          return { scope: row, fields: fields(one.components ?? [], { scope: row, prefix: '', data, here: { this: data, parent: place.here.this, i }, fixed }) };
        });
      } else if (isInput(one) && one.key) fill(field, one.valuesExpression ? evaluate(one.valuesExpression) : one.valuesKey ? read(variables, one.valuesKey) : one.values);
      return [field];
    });
  }
}

/** A field gives what it shows: no choice that it does not offer. @param {Field} field @param {unknown} offered */
function fill(field, offered) {
  const { one } = field;
  const value = field.scope.value(one, field.path);
  field.options = options(offered);
  const isOffered = (/** @type {unknown} */ each) => !Array.isArray(offered) || field.options.some((option) => same(option.value, each));
  if (one.type === 'checkbox') field.value = value === true;
  else if (one.type === 'checklist' || one.type === 'taglist') field.value = Array.isArray(value) ? value.filter(isOffered) : [];
  else if (one.type === 'select' || one.type === 'radio') field.value = isOffered(value) ? value : null;
  else field.value = value;
  field.problem = one.disabled || one.readonly ? '' : problemOf(one, field.value);
}

/** @param {Component} one @param {(expression: unknown) => unknown} evaluate @returns {Component} */
function evaluated(one, evaluate) {
  const asText = (/** @type {unknown} */ value) => (typeof value === 'string' ? value : value === null ? '' : JSON.stringify(value));
  const text = (template = '') => (template.startsWith('=') ? asText(evaluate(template)) : template.replace(/\{\{([^#/][^]*?)\}\}/g, (_, expression) => asText(evaluate(`=${expression}`))));
  const { min, max, minLength, maxLength } = one.validate ?? {};
  const limits = Object.fromEntries(Object.entries({ min, max, minLength, maxLength }).map(([name, limit]) => [name, evaluate(limit) ?? undefined]));
  return {
    ...one, label: text(one.label || one.dateLabel || one.timeLabel), description: text(one.description), text: text(one.text ?? one.content),
    disabled: evaluate(one.disabled) === true, readonly: evaluate(one.readonly) === true, validate: { ...one.validate, ...limits },
  };
}

/** With those in groups and lists. @param {Field[]} fields @returns {Field[]} */
export const flat = (fields) => fields.flatMap((field) => [field, ...flat(field.inner), ...field.rows.flatMap((row) => flat(row.fields))]);

/** Whether it has a value, but is not drawn. @param {Field} field */
export const isUndrawn = ({ one }) => Boolean(one.key) && !isInput(one) && !isStatic(one);

/** The variables that the fields set. A path sets its whole variable, so what the form does not show of that stays. @param {Field[]} fields @param {Scope} scope */
export function variablesOf(fields, scope) {
  const names = new Set(entries(fields).map(([path]) => path.split('.')[0]));
  return Object.fromEntries(Object.entries(whole(fields, scope)).filter(([name]) => names.has(name)));
}

/** @param {Field[]} fields @param {Scope} scope @returns {Record<string, unknown>} */
const whole = (fields, scope) => entries(fields).reduce((data, [path, value]) => written(data, path, value), scope.given);

/** @param {Field[]} fields @returns {[string, unknown][]} */
function entries(fields) {
  return fields.flatMap(({ one, path, value, inner, rows }) => {
    if (one.disabled) return [];
    if (one.type === 'dynamiclist' && one.path) return [[path, rows.map((row) => whole(row.fields, row.scope))]];
    return isInput(one) && one.key ? [[path, value]] : entries(inner);
  });
}
