// Reads `.form` schemas: which fields there are, which are shown, and what is wrong with a value.

/**
 * @typedef {{label?: string, value: unknown}} Option
 * @typedef {object} Component one part of a form, as its schema has it
 * @prop {string} type @prop {string} [id] @prop {string} [key] @prop {string} [label] @prop {string} [description] @prop {string} [text] @prop {string} [content] @prop {string} [subtype]
 * @prop {unknown} [defaultValue] @prop {Option[]} [values] @prop {string} [valuesKey] @prop {boolean} [disabled] @prop {boolean} [readonly]
 * @prop {{required?: boolean, min?: number, max?: number, minLength?: number, maxLength?: number, pattern?: string}} [validate]
 * @prop {{hide?: string}} [conditional] @prop {Component[]} [components] @prop {string} [path] @prop {number} [decimalDigits] @prop {boolean} [serializeToString]
 */

const STATIC = new Set(['text', 'html', 'separator', 'spacer', 'image', 'button', 'group', 'iframe']);
const INPUTS = new Set(['textfield', 'textarea', 'number', 'checkbox', 'checklist', 'select', 'taglist', 'radio', 'datetime']);

/** @param {string} schema JSON @returns {Component[]} */
export function components(schema) {
  const parsed = JSON.parse(schema);
  return Array.isArray(parsed.components) ? parsed.components : [];
}

/** All parts with groups resolved. @param {Component[]} parts @returns {Component[]} */
export const flat = (parts) => parts.flatMap((one) => (one.type === 'group' ? [one, ...flat(one.components ?? [])] : [one]));

/** @param {Component} one */
export const isStatic = ({ type }) => STATIC.has(type);
/** Whether the console draws it; the rest is entered as JSON. @param {Component} one */
export const isInput = ({ type }) => INPUTS.has(type);

/** Keys may be paths such as `customer.name`. @param {Record<string, unknown>} data @param {string} key @returns {unknown} */
export const read = (data, key) => key.split('.').reduce((/** @type {any} */ value, part) => (value !== null && typeof value === 'object' && Object.hasOwn(value, part) ? value[part] : undefined), data);

/** @param {Record<string, any>} data @param {string} key @param {unknown} value */
export function write(data, key, value) {
  const parts = key.split('.');
  const last = parts.pop() ?? key;
  let place = data;
  for (const part of parts) {
    if (!Object.hasOwn(place, part) || typeof place[part] !== 'object' || place[part] === null) define(place, part, {});
    place = place[part];
  }
  define(place, last, value);
}

/** Names such as `__proto__` are names like any other. @param {object} place @param {string} name @param {unknown} value */
const define = (place, name, value) => Object.defineProperty(place, name, { value, writable: true, enumerable: true, configurable: true });

/** @param {Component} one @param {Record<string, unknown>} data @returns {Option[]} */
export function options({ values, valuesKey }, data) {
  const found = valuesKey ? read(data, valuesKey) : values;
  if (!Array.isArray(found)) return [];
  return found.map((/** @type {any} */ one) => (one !== null && typeof one === 'object' ? { label: String(one.label ?? one.value), value: one.value } : { label: String(one), value: one }));
}

/** What is wrong with a value, or ''. @param {Component} one @param {unknown} value */
export function problemOf({ type, validate = {}, decimalDigits }, value) {
  const missing = value === undefined || value === null || value === '' || (Array.isArray(value) && !value.length) || (type === 'checkbox' && value === false);
  if (missing) return validate.required ? 'This is needed.' : '';
  if (typeof value === 'number' || type === 'number') {
    if (!Number.isFinite(Number(value))) return 'Expected a number.';
    if (validate.min !== undefined && Number(value) < Number(validate.min)) return `Expected ${validate.min} or more.`;
    if (validate.max !== undefined && Number(value) > Number(validate.max)) return `Expected ${validate.max} or less.`;
    const digits = String(value).split('.')[1]?.length ?? 0;
    if (decimalDigits !== undefined && digits > decimalDigits) return decimalDigits ? `Expected at most ${decimalDigits} digits behind the point.` : 'Expected a whole number.';
  }
  if (typeof value === 'string') {
    if (validate.minLength !== undefined && value.length < validate.minLength) return `Expected ${validate.minLength} characters or more.`;
    if (validate.maxLength !== undefined && value.length > validate.maxLength) return `Expected ${validate.maxLength} characters or fewer.`;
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

/**
 * Whether a field is hidden. Comparisons of one variable are understood; a field whose condition is more than that is shown.
 * @param {Component} one @param {Record<string, unknown>} data
 */
export function isHidden({ conditional }, data) {
  const match = /^=\s*([\w.]+)\s*(!=|=)\s*(null|true|false|-?\d+(?:\.\d+)?|"[^"\\]*")\s*$/.exec(conditional?.hide ?? '');
  if (!match) return conditional?.hide?.trim() === '=true';
  const value = read(data, match[1] ?? '') ?? null;
  return (match[2] === '=') === (value === JSON.parse(match[3] ?? 'null'));
}

/** Markdown and HTML as plain text: users' text is never markup. @param {string} text */
export const plain = (text) => text.replace(/<(br|\/p|\/div|\/h\d|\/li)\s*\/?>/gi, '\n').replace(/<[^>]*>/g, '').replace(/^#+\s*/gm, '').replace(/\*\*(.+?)\*\*/g, '$1').replace(/\n{3,}/g, '\n\n').trim();
