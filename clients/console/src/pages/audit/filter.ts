// The search that the address of the audit log's page stands for.
import { zone } from '../../app/preferences';
import { typedFilter } from '../../ui/TextFilters';

export const VIEWS = new Map([
  ['', { label: 'All', filter: {} }],
  ['processes', { label: 'Processes', filter: { category: 'DEPLOYED_RESOURCES' } }],
  ['tasks', { label: 'Tasks', filter: { category: 'USER_TASKS' } }],
  ['access', { label: 'Administration', filter: { category: 'ADMIN' } }],
  ['failed', { label: 'Failed', filter: { result: 'FAIL' } }],
]);

export const FIELDS = {
  actor: 'Actor',
  process: 'Process ID',
  instance: 'Instance key',
  key: 'Other key or ID',
  from: 'From',
  to: 'To',
};

/** The first or last moment of a day, in the zone that times are shown in; undefined if it is no day. */
function moment(day: string | null, time: string) {
  const date = new Date(`${day}T${time}${zone.get() === 'utc' ? 'Z' : ''}`);
  return /^\d{4}-\d\d-\d\d$/.test(day ?? '') && !Number.isNaN(date.getTime()) ? date.toISOString() : undefined;
}

/** Why nothing can be searched for; undefined if all is well. */
export function problemOf(query: URLSearchParams) {
  const instance = query.get('instance')?.trim() ?? '';
  if (!/^\d{0,18}$/.test(instance)) return `Expected an instance key (only digits), but got “${instance}”.`;
  const wrong = [query.get('from'), query.get('to')].find((day) => day && !moment(day, '00:00'));
  return wrong ? `Expected a date such as 2026-03-01, but got “${wrong}”.` : undefined;
}

export function filterOf(query: URLSearchParams) {
  const typed = (name: string) => typedFilter(query.get(name)?.trim() ?? null);
  const [$gte, $lte] = [moment(query.get('from'), '00:00'), moment(query.get('to'), '23:59:59.999')];
  return {
    ...VIEWS.get(query.get('view') ?? '')?.filter,
    actorId: typed('actor'),
    processDefinitionId: typed('process'),
    processInstanceKey: query.get('instance')?.trim() || undefined,
    entityKey: typed('key'),
    timestamp: $gte || $lte ? { $gte, $lte } : undefined,
  };
}
