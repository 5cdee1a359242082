// The control of each kind of field, and the values that it gives.
import { h } from '../dom.js';
import { parse } from '../json.js';
import { same } from './schema.js';

/** @typedef {import('./filling.js').Field} Field */

/** @param {Field} field @param {(value: unknown) => void} set @returns {import('../dom.js').Child} */
export function control({ one, value, options }, set) {
  const disabled = one.disabled || one.readonly;
  const text = value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value);
  const typed = (/** @type {(text: string) => unknown} */ convert) => (/** @type {Event} */ event) => set(convert(target(event).value));
  if (one.type === 'textarea') return h('textarea', { rows: 4, disabled, value: text, oninput: typed(String) });
  if (one.type === 'checkbox') return h('input', { type: 'checkbox', disabled, checked: value, onchange: (/** @type {Event} */ event) => set(target(event).checked) });
  // What is typed is not written back: on the way to 1.05 it is 1.0.
  const once = (/** @type {string} */ first) => ({ disabled, ref: (/** @type {HTMLInputElement} */ input) => { input.value = first; } });
  if (one.type === 'number') return h('input', { type: 'number', step: 'any', ...once(text), oninput: typed((entered) => (!entered ? null : one.serializeToString ? entered : number(entered))) });
  if (one.type === 'datetime') {
    const type = one.subtype === 'time' ? 'time' : one.subtype === 'datetime' ? 'datetime-local' : 'date';
    return h('input', { type, ...once(localTime(one, text)), oninput: typed((entered) => (entered ? zonedTime(one, entered) : null)) });
  }
  if (one.type === 'select' || one.type === 'taglist') {
    const many = one.type === 'taglist';
    const pick = (/** @type {Event} */ event) => {
      const picked = [.../** @type {HTMLSelectElement} */ (event.target).selectedOptions].filter((option) => option.value).map((option) => options[Number(option.value)]?.value);
      set(many ? picked : (picked[0] ?? null));
    };
    return h('select', { disabled, multiple: many, onchange: pick }, many ? null : h('option', { value: '', selected: value === null }, 'Choose'),
      options.map((each, at) => h('option', { value: String(at), selected: has(many ? value : [value], each.value) }, each.label)));
  }
  return h('input', { type: one.validate?.validationType === 'email' ? 'email' : 'text', disabled, value: text, oninput: typed(String) });
}

/** Of a radio group or a checklist. @param {Field} field @param {(value: unknown) => void} set */
export function choices({ one, id, value, options }, set) {
  const many = one.type === 'checklist';
  const chosen = /** @type {unknown[]} */ (many ? value : [value]);
  return options.map((each) => {
    const checked = has(chosen, each.value);
    const onchange = () => set(many ? (checked ? chosen.filter((other) => !same(other, each.value)) : [...chosen, each.value]) : each.value);
    return h('label', { class: 'choice' }, h('input', { type: many ? 'checkbox' : 'radio', name: `choice-${id}`, checked, disabled: one.disabled || one.readonly, onchange }), each.label);
  });
}

/** @param {Event} event */
const target = (event) => /** @type {HTMLInputElement} */ (event.target);

/** @param {unknown} list @param {unknown} value */
const has = (list, value) => Array.isArray(list) && list.some((each) => same(each, value));

/** With all its digits. @param {string} text */
function number(text) {
  try {
    return parse(text);
  } catch {
    // Such as .5 and 007.
    return Number(text);
  }
}

/** @param {number} value */
const two = (value) => String(value).padStart(2, '0');
/** @param {Date} date */
const day = (date) => `${String(date.getFullYear()).padStart(4, '0')}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
/** A time without a day is today's. @param {import('./schema.js').Component} one @param {string} text */
const moment = ({ subtype }, text) => new Date(subtype === 'time' ? `${day(new Date())}T${text}` : text);

/** As the browser's control takes it. @param {import('./schema.js').Component} one @param {string} text */
export function localTime(one, text) {
  if (one.subtype !== 'time' && one.subtype !== 'datetime') return text.slice(0, 10);
  const date = moment(one, text);
  if (Number.isNaN(date.getTime())) return '';
  return `${one.subtype === 'time' ? '' : `${day(date)}T`}${two(date.getHours())}:${two(date.getMinutes())}`;
}

/** In the zone that the form asks for. @param {import('./schema.js').Component} one @param {string} text as the control gives it */
export function zonedTime(one, text) {
  const date = moment(one, text);
  if ((one.subtype !== 'time' && one.subtype !== 'datetime') || Number.isNaN(date.getTime())) return text;
  if (one.timeSerializingFormat === 'utc_normalized') return `${date.toISOString().slice(one.subtype === 'time' ? 11 : 0, 16)}Z`;
  if (one.timeSerializingFormat !== 'utc_offset') return text;
  const minutes = Math.abs(date.getTimezoneOffset());
  return `${text}${date.getTimezoneOffset() > 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`;
}
