// What the address says about incidents, and how a group selects its own.
import { type Found, post } from '../../api/client';
import type { IncidentGroup } from '../../api/types';
import { type DateField, periodFilter } from '../../search/period';
import { valueIn } from '../../search/query';

export type Filter = Record<string, unknown>;

export const DATES: DateField[] = [{ field: 'creationTime', label: 'Raised' }];

/** At this moment. Throws if the address has a value that is not understood. */
export function incidentFilter(query: URLSearchParams): Filter {
  const error = valueIn(query, 'error')?.trim();
  return {
    state: 'ACTIVE',
    processDefinitionId: valueIn(query, 'process'),
    tenantId: valueIn(query, 'tenant'),
    elementId: valueIn(query, 'element'),
    errorMessage: error ? { $containsIgnoreCase: error } : undefined,
    ...periodFilter(query, DATES),
  };
}

export const readGroups = (body: object, signal: AbortSignal) =>
  post<Found<IncidentGroup>>('incidents/statistics/groups', body, signal);

/** Exactly the incidents that a group has counted within a filter, and none that are raised later. */
export function selectionOf(group: IncidentGroup, filter: Filter): Filter {
  const { errorCause, errorType, tenantId, processDefinitionId, elementId, lastOccurrence } = group;
  return raisedUntil(lastOccurrence, { ...filter, errorCause, errorType, tenantId, processDefinitionId, elementId });
}

/** Excludes the incidents that are raised after a time. */
export function raisedUntil(time: string | null, filter: Filter): Filter {
  const undated = { creationTime: { $exists: false } };
  return { ...filter, $or: time ? [{ creationTime: { $lte: time } }, undated] : [undated] };
}

const TYPES: Record<string, string> = { '#': 'a number', '"…"': 'a string', '[…]': 'a list', '{…}': 'an object' };

/** A warning without its code, and with the types of its values in words. */
const readable = (line: string) =>
  line.replace(/^\[[A-Z_]{6,}\] (.*)/, (_, warning: string) =>
    warning.replace(/'(#|.….)'/g, (whole, value: string) => TYPES[value] ?? whole),
  );

/** A cause for display. The first warning says most, so it leads. */
export function linesOf({ errorCause }: IncidentGroup) {
  const [first, second, ...rest] = errorCause.split('\n').map(readable);
  return second
    ? { title: second, more: [first, ...rest].join(' ') }
    : { title: first || 'No error message', more: '' };
}

export const elementOf = (group: IncidentGroup) => group.elementName || group.elementId;
export const processOf = (group: IncidentGroup) => group.processDefinitionName || group.processDefinitionId;
