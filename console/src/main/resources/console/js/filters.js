// What the address says about a list of instances, as the filter of a search, and what somebody types as parts of the address.
import { parse } from './json.js';

/** Filters of the address, with what they are called. @type {Record<string, string>} */
export const NAMES = {
  process: 'Process', version: 'Version', state: 'State', incident: 'Incident', variable: 'Variable', error: 'Error text', business: 'Business id',
  from: 'Started after', to: 'Started before', ended: 'Ended after', element: 'Element', key: 'Key', parent: 'Called by', root: 'Error group', batch: 'Batch', tag: 'Tag',
};

/** @type {Record<string, string>} */
const STATES = { active: 'ACTIVE', completed: 'COMPLETED', canceled: 'TERMINATED', suspended: 'SUSPENDED' };

/** The filter of `/v2/process-instances/search`. @param {URLSearchParams} query @returns {Record<string, unknown>} */
export function instanceFilter(query) {
  /** @type {Record<string, unknown>} */
  const filter = {};
  /** @param {string} name @param {string} field @param {(text: string) => unknown} [value] */
  const take = (name, field, value = (text) => text) => {
    const text = query.get(name)?.trim();
    if (text) filter[field] = value(text);
  };
  take('process', 'processDefinitionId');
  take('version', 'processDefinitionVersion', (text) => whole(text, 'version'));
  take('state', 'state', (text) => STATES[text] ?? text.toUpperCase());
  take('incident', 'hasIncident', (text) => text === 'yes');
  take('error', 'errorMessage', (text) => ({ $like: `*${literal(text)}*` }));
  take('business', 'businessId', pattern);
  take('element', 'elementId');
  take('key', 'processInstanceKey', (text) => (text.includes(',') ? { $in: text.split(',').map((key) => wholeText(key.trim(), 'key')) } : wholeText(text, 'key')));
  take('parent', 'parentProcessInstanceKey');
  take('root', 'incidentErrorHashCode', (text) => whole(text, 'error group'));
  take('batch', 'batchOperationKey');
  take('ended', 'endDate', (text) => ({ $gte: moment(text) }));
  const from = query.get('from');
  const to = query.get('to');
  if (from || to) filter.startDate = { ...(from ? { $gte: moment(from) } : {}), ...(to ? { $lte: moment(to) } : {}) };
  const variables = query.getAll('variable').filter(Boolean).map(variable);
  if (variables.length) filter.variables = variables;
  const tags = query.getAll('tag').filter(Boolean);
  if (tags.length) filter.tags = tags;
  // An element that was passed is not what is looked for, but where an instance stands.
  if (filter.elementId && (filter.state === 'ACTIVE' || filter.state === 'SUSPENDED')) filter.elementInstanceState = 'ACTIVE';
  return filter;
}

/** `name=value`, where the value is JSON or, if it is none, text. @param {string} text */
export function variable(text) {
  const cut = text.indexOf('=');
  if (cut < 1) throw new Error(`Expected a variable as name=value, but got '${text}'`);
  const value = text.slice(cut + 1).trim();
  return { name: text.slice(0, cut).trim(), value: json(value) };
}

/** The JSON text that variables are compared with. @param {string} value */
export function json(value) {
  try {
    return JSON.stringify(parse(value));
  } catch {
    return JSON.stringify(value);
  }
}

/**
 * What is typed into the quick search, as a change of the address: a key, `name=value`, or a business id.
 * @param {string} text @returns {{key?: string, variable?: string, business?: string}}
 */
export function quick(text) {
  const typed = text.trim();
  if (/^\d{10,19}$/.test(typed)) return { key: typed };
  if (/^[^\s=]+\s*=/.test(typed)) return { variable: typed };
  return typed ? { business: typed } : {};
}

/** `*` and `?` stand for any text. @param {string} text */
const pattern = (text) => (/[*?]/.test(text) ? { $like: text.replaceAll('\\', '\\\\') } : text);

/** @param {string} text */
const literal = (text) => text.replace(/[\\*?]/g, '\\$&');

/** @param {string} text @param {string} name */
function whole(text, name) {
  const value = Number(text);
  if (!Number.isInteger(value)) throw new Error(`Expected a whole number as ${name}, but got '${text}'`);
  return value;
}

/** Keys have more digits than a number in JavaScript keeps. @param {string} text @param {string} name */
function wholeText(text, name) {
  if (!/^\d+$/.test(text)) throw new Error(`Expected a number as ${name}, but got '${text}'`);
  return text;
}

/** @param {string} text a local time, as a form field gives it, or any ISO form */
function moment(text) {
  const date = new Date(text);
  if (Number.isNaN(date.getTime())) throw new Error(`Expected a time such as 2026-01-31T12:00, but got '${text}'`);
  return date.toISOString();
}
