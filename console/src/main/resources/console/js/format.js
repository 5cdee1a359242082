// Times, spans, counts and names as people read them.
import { parse } from './json.js';

const clock = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' });
const dayAndClock = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit', second: '2-digit' });
const dayYearClock = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric', hour: '2-digit', minute: '2-digit' });
const number = new Intl.NumberFormat('en-US');

/** The time of today, otherwise with its day. @param {string | null | undefined} iso @param {number} [nowMs] */
export function when(iso, nowMs = Date.now()) {
  if (!iso) return '';
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return String(iso);
  const now = new Date(nowMs);
  if (date.toDateString() === now.toDateString()) return clock.format(date);
  return (date.getFullYear() === now.getFullYear() ? dayAndClock : dayYearClock).format(date);
}

/** A span in its two largest units, such as `2 h 5 min`. @param {number} ms */
export function span(ms) {
  if (!Number.isFinite(ms)) return '';
  if (ms < 0) return '0 ms';
  if (ms < 1000) return `${Math.round(ms)} ms`;
  const seconds = ms / 1000;
  if (seconds < 10) return `${(Math.floor(seconds * 10) / 10).toFixed(1)} s`;
  if (seconds < 60) return `${Math.floor(seconds)} s`;
  const units = /** @type {const} */ ([['d', 86_400], ['h', 3600], ['min', 60], ['s', 1]]);
  const at = units.findIndex(([, length]) => seconds >= length);
  const [unit, length] = units[at] ?? ['s', 1];
  const [smaller, part] = units[at + 1] ?? ['s', 1];
  const rest = Math.floor((seconds % length) / part);
  return `${Math.floor(seconds / length)} ${unit}${rest ? ` ${rest} ${smaller}` : ''}`;
}

/** From start to end, or until now. @param {string | null | undefined} start @param {string | null | undefined} end @param {number} [nowMs] */
export function lasted(start, end, nowMs = Date.now()) {
  if (!start) return '';
  return span((end ? Date.parse(end) : nowMs) - Date.parse(start));
}

/** How far ahead or back. @param {string} iso @param {number} [nowMs] */
export function fromNow(iso, nowMs = Date.now()) {
  const ms = Date.parse(iso) - nowMs;
  return ms >= 0 ? `in ${span(ms)}` : `${span(-ms)} ago`;
}

/** @param {number} value */
export const count = (value) => number.format(value);

/** `1 instance`, `2,000 instances`. @param {number} value @param {string} one @param {string} [many] */
export const counted = (value, one, many = `${one}s`) => `${count(value)} ${value === 1 ? one : many}`;

/** `JOB_NO_RETRIES` as `Job no retries`. @param {string} constant */
export function words(constant) {
  const text = constant.toLowerCase().replaceAll('_', ' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** What an incident's type means. @param {string} type */
export function incidentType(type) {
  /** @type {Record<string, string>} */
  const known = {
    JOB_NO_RETRIES: 'Job failed, no retries left', IO_MAPPING_ERROR: 'Variable mapping failed', CONDITION_ERROR: 'Condition failed',
    EXTRACT_VALUE_ERROR: 'Expression failed', CALLED_ELEMENT_ERROR: 'Called process not found', CALLED_DECISION_ERROR: 'Called decision not found',
    DECISION_EVALUATION_ERROR: 'Decision failed', UNHANDLED_ERROR_EVENT: 'Error that nothing catches', MESSAGE_SIZE_EXCEEDED: 'Too large',
    FORM_NOT_FOUND: 'Form not found', RESOURCE_NOT_FOUND: 'Resource not found', EXECUTION_LISTENER_NO_RETRIES: 'Execution listener failed',
    TASK_LISTENER_NO_RETRIES: 'Task listener failed', AD_HOC_SUB_PROCESS_NO_RETRIES: 'Ad-hoc sub-process job failed',
  };
  return known[type] ?? words(type);
}

/** A JSON value laid out over lines; text that is no JSON stays as it is. @param {string} json */
export function pretty(json) {
  try {
    return JSON.stringify(parse(json), null, 2);
  } catch {
    return json;
  }
}
