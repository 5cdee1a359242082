// What the address says about a list of instances, as the filter of a search.
import { businessFilter, isKey, variableFilter } from '../../search/grammar';

export type Filter = Record<string, unknown> & { $or?: Record<string, unknown>[] };

/** The filters of the address that have no control of their own, with what they are called. */
export const NAMES: Record<string, string> = {
  variable: 'Variable',
  error: 'Error text',
  business: 'Business ID',
  id: 'Key or business ID',
  from: 'Started after',
  to: 'Started before',
  ended: 'Ended after',
  element: 'Element',
  key: 'Key',
  parent: 'Called by',
  root: 'Error group',
  cause: 'Error pattern',
  at: 'Incident at',
  batch: 'Batch',
  tag: 'Tag',
  trace: 'Trace ID',
  tenant: 'Tenant',
};

const STATES: Record<string, string> = {
  active: 'ACTIVE',
  completed: 'COMPLETED',
  canceled: 'TERMINATED',
  suspended: 'SUSPENDED',
};

/** The part of the address that says which instances are meant, and not how they are shown. */
export function filtering(query: URLSearchParams) {
  const rest = new URLSearchParams(query);
  for (const name of ['page', 'sort', 'column']) rest.delete(name);
  return rest;
}

/** The filter of `process-instances/search`. Throws if the address has something that is not understood. */
export function instanceFilter(query: URLSearchParams): Filter {
  for (const name of [...Object.keys(NAMES), 'process', 'version', 'state', 'incident'])
    if (name !== 'variable' && name !== 'tag' && new Set(query.getAll(name)).size > 1)
      throw new Error(`Expected one value for '${name}' in the URL, but there are several. Remove all but one.`);
  const filter: Filter = {};
  function take(name: string, field: string, value: (text: string) => unknown = (text) => text) {
    const text = query.get(name)?.trim();
    if (text) filter[field] = value(text);
  }
  take('process', 'processDefinitionId');
  take('version', 'processDefinitionVersion', (text) => whole(text, 'version'));
  take('tenant', 'tenantId');
  take('state', 'state', (text) => STATES[text] ?? text.toUpperCase());
  take('incident', 'hasIncident', yesOrNo);
  take('error', 'errorMessage', (text) => ({ $like: `*${text.replace(/[\\*?]/g, '\\$&')}*` }));
  take('business', 'businessId', businessFilter);
  take('element', 'elementId');
  take('key', 'processInstanceKey', (text) => (text.includes(',') ? { $in: text.split(',').map(key) } : key(text)));
  take('id', '$or', (text) => [{ processInstanceKey: key(text) }, { businessId: text }]);
  take('parent', 'parentProcessInstanceKey', key);
  take('root', 'incidentErrorHashCode', (text) => whole(text, 'error group'));
  take('at', 'incidentElementId');
  take('trace', 'traceId');
  take('batch', 'batchOperationKey');
  take('ended', 'endDate', (text) => ({ $gte: moment(text) }));
  // A blank stands for incidents without a message.
  const cause = query.get('cause');
  if (cause) filter.incidentErrorPattern = cause === ' ' ? '' : cause;
  const [from, to] = [query.get('from'), query.get('to')];
  if (from || to) filter.startDate = { ...(from ? { $gte: moment(from) } : {}), ...(to ? { $lte: moment(to) } : {}) };
  const variables = query.getAll('variable').filter(Boolean).map(variableFilter);
  if (variables.length) filter.variables = variables;
  const tags = query.getAll('tag').filter(Boolean);
  // A tag cannot contain `*`.
  if (tags.length) filter.tags = tags.length === 1 && tags[0]!.includes('*') ? { $like: tags[0] } : tags;
  // An element that was passed is not what is looked for, but where an instance stands.
  if (filter.elementId && isOfRunning(filter)) filter.elementInstanceState = 'ACTIVE';
  if (filter.$or && (filter.processInstanceKey || filter.businessId))
    throw new Error('Expected one key or business ID to search for, but there are two. Remove one of them.');
  return filter;
}

export const isOfRunning = ({ state }: Filter) => state === 'ACTIVE' || state === 'SUSPENDED';

/** Those of a selection for which more holds. Both may name the same property, so the selection stands in `$or`. */
export function within({ $or = [{}], ...selection }: Filter, more: Filter = {}): Filter {
  const alternatives = $or.map((one) => ({ ...selection, ...one }));
  // A change refuses an empty alternative.
  return alternatives.every((one) => Object.keys(one).length) ? { ...more, $or: alternatives } : more;
}

function yesOrNo(text: string) {
  if (text !== 'yes' && text !== 'no') throw new Error(`Expected yes or no as incident, but got '${text}'.`);
  return text === 'yes';
}

function whole(text: string, name: string) {
  if (!Number.isInteger(Number(text))) throw new Error(`Expected a whole number as ${name}, but got '${text}'.`);
  return Number(text);
}

/** Keys have more digits than a number in JavaScript keeps. */
function key(text: string) {
  if (!isKey(text.trim())) throw new Error(`Expected a number as key, but got '${text}'.`);
  return text.trim();
}

/** From a local time, as a form's field gives it, or from any ISO form. */
function moment(text: string) {
  const date = new Date(text);
  if (Number.isNaN(date.getTime())) throw new Error(`Expected a time such as 2026-01-31T12:00, but got '${text}'.`);
  return date.toISOString();
}
