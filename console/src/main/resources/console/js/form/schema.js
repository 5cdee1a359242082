// Reads `.form` schemas: which fields there are, where their values are, and what is wrong with a value.

/**
 * @typedef {{label: string, value: unknown}} Option
 * @typedef {object} Component one part of a form, as its schema has it
 * @prop {string} type @prop {string} [id] @prop {string} [key] @prop {string} [label] @prop {string} [description] @prop {string} [text] @prop {string} [content] @prop {string} [subtype]
 * @prop {unknown} [defaultValue] @prop {Option[]} [values] @prop {string} [valuesKey] @prop {string} [valuesExpression] @prop {boolean} [disabled] @prop {boolean} [readonly]
 * @prop {{required?: boolean, min?: number, max?: number, minLength?: number, maxLength?: number, pattern?: string, validationType?: string}} [validate]
 * @prop {{hide?: string}} [conditional] @prop {Component[]} [components] @prop {string} [path] @prop {number} [decimalDigits] @prop {boolean} [serializeToString]
 * @prop {number} [defaultRepetitions] @prop {boolean} [allowAddRemove] @prop {string} [dateLabel] @prop {string} [timeLabel] @prop {string} [timeSerializingFormat]
 */

const STATIC = new Set(['text', 'html', 'separator', 'spacer', 'image', 'button', 'group', 'iframe']);
const INPUTS = new Set(['textfield', 'textarea', 'number', 'checkbox', 'checklist', 'select', 'taglist', 'radio', 'datetime']);

/** @param {string} schema JSON @returns {Component[]} */
export function components(schema) {
  const parsed = JSON.parse(schema);
  return Array.isArray(parsed.components) ? parsed.components : [];
}

/** @param {Component} one */
export const isStatic = ({ type }) => STATIC.has(type);
/** Whether the console draws it; the rest is entered as JSON. @param {Component} one */
export const isInput = ({ type }) => INPUTS.has(type);

/** Keys may be paths such as `customer.name`. @param {Record<string, unknown>} data @param {string} key @returns {unknown} */
export const read = (data, key) => key.split('.').reduce((/** @type {any} */ value, part) => (value !== null && typeof value === 'object' && Object.hasOwn(value, part) ? value[part] : undefined), data);

/**
 * A copy with another value at a path. Names such as `__proto__` are names like any other.
 * @param {unknown} data @param {string} key @param {unknown} value @returns {Record<string, unknown>}
 */
export function written(data, key, value) {
  const [name = '', ...rest] = key.split('.');
  const old = isObject(data) ? data : {};
  return { ...old, [name]: rest.length ? written(read(old, name), rest.join('.'), value) : value };
}

/** Not a list, nor a number that keeps its digits. @param {unknown} value @returns {value is Record<string, unknown>} */
const isObject = (value) => value !== null && typeof value === 'object' && Object.getPrototypeOf(value) === Object.prototype;

/** @param {unknown} a @param {unknown} b */
export const same = (a, b) => a === b || JSON.stringify(a) === JSON.stringify(b);

/** @param {unknown} offered values, or labels with values @returns {Option[]} */
export function options(offered) {
  const text = (/** @type {unknown} */ value) => (typeof value === 'string' ? value : JSON.stringify(value));
  return (Array.isArray(offered) ? offered : []).map((one) => {
    const value = isObject(one) && 'value' in one ? one.value : one;
    return { label: text((isObject(one) ? one.label : null) ?? value), value };
  });
}

/** What is wrong with a value, or ''. @param {Component} one @param {unknown} value */
export function problemOf({ type, validate = {}, decimalDigits }, value) {
  const missing = value === undefined || value === null || value === '' || (Array.isArray(value) && !value.length) || (type === 'checkbox' && value === false);
  if (missing) return validate.required ? 'This is needed.' : '';
  if (typeof value === 'number' || type === 'number') {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    if (!Number.isFinite(Number(text))) return 'Expected a number.';
    if (validate.min !== undefined && Number(text) < Number(validate.min)) return `Expected ${validate.min} or more.`;
    if (validate.max !== undefined && Number(text) > Number(validate.max)) return `Expected ${validate.max} or less.`;
    const digits = text.split('.')[1]?.length ?? 0;
    if (decimalDigits !== undefined && digits > decimalDigits) return decimalDigits ? `Expected at most ${decimalDigits} digits behind the point.` : 'Expected a whole number.';
  }
  if (typeof value === 'string') {
    if (validate.minLength !== undefined && value.length < validate.minLength) return `Expected ${validate.minLength} characters or more.`;
    if (validate.maxLength !== undefined && value.length > validate.maxLength) return `Expected ${validate.maxLength} characters or fewer.`;
    if (validate.validationType === 'email' && !/^[^\s@]+@[^\s@]+$/.test(value)) return 'Expected an e-mail address.';
    if (validate.validationType === 'phone' && !/^(\+|00)\d[\d ]{5,}$/.test(value)) return 'Expected a phone number with its country, such as +41 31 123 45 67.';
    if (validate.pattern && !matches(validate.pattern, value)) return `Expected text of the form ${validate.pattern}`;
  }
  return '';
}

/** @param {string} pattern @param {string} value */
function matches(pattern, value) {
  try {
    return new RegExp(pattern).test(value);
  } catch {
    // Whether it fits is for the process to say.
    return true;
  }
}

/** Markdown and HTML as plain text: users' text is never markup. @param {string} text */
export const plain = (text) => text.replace(/<(br|\/p|\/div|\/h\d|\/li)\s*\/?>/gi, '\n').replace(/<[^>]*>/g, '').replace(/^#+\s*/gm, '').replace(/\*\*(.+?)\*\*/g, '$1').replace(/\n{3,}/g, '\n\n').trim();
