// What the address says about a list of instances, as the filter of a search.
import { businessFilter, isKey, variableFilter } from '../../search/grammar';
import { CALENDAR, clockFor, type DateField, PAST, periodFilter, readMoment } from '../../search/period';
import { checkedKey, choiceIn, valueIn, without } from '../../search/query';

export type Filter = Record<string, unknown> & { $or?: Record<string, unknown>[] };

/** The filters of the address that have no control of their own, with what they are called. */
export const NAMES: Record<string, string> = {
  variable: 'Variable',
  value: 'Variable value',
  error: 'Error text',
  business: 'Business ID',
  part: 'Business ID contains',
  id: 'Key or business ID',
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
};

export const DATES: DateField[] = [
  { field: 'startDate', label: 'Started' },
  { field: 'endDate', label: 'Ended', periods: [...PAST, ...CALENDAR] },
];

const STATES: Record<string, string> = {
  active: 'ACTIVE',
  completed: 'COMPLETED',
  canceled: 'TERMINATED',
  suspended: 'SUSPENDED',
};

/** The part of the address that says which instances are meant, and not how they are shown. */
export const filtering = (query: URLSearchParams) => without(query, 'page', 'sort', 'column');

/** The filter of `process-instances/search` at this moment. Throws if the address has something that is not understood. */
export function instanceFilter(query: URLSearchParams): Filter {
  const filter: Filter = periodFilter(query, DATES);
  function take(name: string, field: string, value: (text: string) => unknown = (text) => text) {
    const text = valueIn(query, name)?.trim();
    if (text) filter[field] = value(text);
  }
  take('process', 'processDefinitionId');
  take('version', 'processDefinitionVersion', (text) => whole(text, 'version'));
  take('tenant', 'tenantId');
  take('state', 'state', (text) => STATES[text] ?? text.toUpperCase());
  take('incident', 'hasIncident', () => choiceIn(query, 'incident', ['yes', 'no']) === 'yes');
  take('error', 'errorMessage', containing);
  take('value', 'variableValue', containing);
  take('business', 'businessId', businessFilter);
  const business = filter.businessId;
  take('part', 'businessId', (text) => ({
    ...(typeof business === 'string' ? { $eq: business } : (business as object)),
    ...containing(text),
  }));
  take('element', 'elementId');
  take('key', 'processInstanceKey', (text) =>
    text.includes(',') ? { $in: text.split(',').map(checkedKey) } : checkedKey(text),
  );
  const ids = query
    .getAll('id')
    .map((one) => one.trim())
    .filter(Boolean);
  const keys = ids.filter(isKey);
  if (ids.length)
    filter.$or = [...(keys.length ? [{ processInstanceKey: oneOf(keys) }] : []), { businessId: oneOf(ids) }];
  take('parent', 'parentProcessInstanceKey', checkedKey);
  take('root', 'incidentErrorHashCode', (text) => whole(text, 'error group'));
  take('at', 'incidentElementId');
  take('trace', 'traceId');
  take('batch', 'batchOperationKey');
  if (filter.endDate && query.get('ended'))
    throw new Error('Remove “Ended after”, or choose a period of the start time.');
  take('ended', 'endDate', (text) => ({ $gte: readMoment(text, clockFor()).start }));
  // A blank stands for incidents without a message.
  const cause = valueIn(query, 'cause');
  if (cause) filter.incidentErrorPattern = cause === ' ' ? '' : cause;

  const variables = query.getAll('variable').filter(Boolean).map(variableFilter);
  if (variables.length) filter.variables = variables;
  const tags = query.getAll('tag').filter(Boolean);
  // A tag cannot contain `*`.
  if (tags.length) filter.tags = tags.length === 1 && tags[0]!.includes('*') ? { $like: tags[0] } : tags;
  // An element that was passed is not what is looked for, but where an instance stands.
  if (filter.elementId && isOfRunning(filter)) filter.elementInstanceState = 'ACTIVE';
  if (filter.$or && (filter.processInstanceKey || filter.businessId))
    throw new Error('Remove “Key or business ID”, or the other filter by key or business ID.');
  return filter;
}

export const isOfRunning = ({ state }: Filter) => state === 'ACTIVE' || state === 'SUSPENDED';

/** Those of a selection for which more holds. Both may name the same property, so the selection stands in `$or`. */
export function within({ $or = [{}], ...selection }: Filter, more: Filter = {}): Filter {
  const alternatives = $or.map((one) => ({ ...selection, ...one }));
  // A change refuses an empty alternative.
  return alternatives.every((one) => Object.keys(one).length) ? { ...more, $or: alternatives } : more;
}

/**
 * The filters of the incidents that a list is about; the first that matches any counts. Null stands for all incidents
 * of its instances. An element that has none of its own, such as a subprocess, stands for those inside it.
 */
export function incidentFilters(list: Filter): (Filter | null)[] {
  const conditions = Object.entries({
    errorMessage: list.errorMessage,
    errorPattern: list.incidentErrorPattern,
    errorHashCode: list.incidentErrorHashCode,
    elementId: list.incidentElementId,
  }).filter(([, value]) => value !== undefined);
  const named = conditions.length ? Object.fromEntries(conditions) : null;
  return list.elementId && !list.incidentElementId ? [{ ...named, elementId: list.elementId }, named] : [named];
}

const containing = (text: string) => ({ $containsIgnoreCase: text });
const oneOf = (values: string[]) => (values.length > 1 ? { $in: values } : values[0]);

function whole(text: string, name: string) {
  if (!Number.isInteger(Number(text))) throw new Error(`Use a whole number as ${name} instead of “${text}”.`);
  return Number(text);
}
