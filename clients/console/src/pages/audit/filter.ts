// The search that the address of the audit log's page stands for.
import { type DateField, periodFilter } from '../../search/period';
import { choiceIn, keyIn, valueIn } from '../../search/query';
import { typedFilter } from '../../ui/TextFilters';

export const VIEWS = { '': 'All', processes: 'Processes', tasks: 'Tasks', access: 'Administration', failed: 'Failed' };
const FILTERS: Record<string, object> = {
  processes: { category: 'DEPLOYED_RESOURCES' },
  tasks: { category: 'USER_TASKS' },
  access: { category: 'ADMIN' },
  failed: { result: 'FAIL' },
};

export const DATES: DateField[] = [{ field: 'timestamp', label: 'Time' }];

/** Throws if the address has a value that is not understood. */
export function filterOf(query: URLSearchParams) {
  const typed = (name: string) => typedFilter(valueIn(query, name)?.trim());
  return {
    ...FILTERS[choiceIn(query, 'view', Object.keys(VIEWS)) ?? ''],
    actorId: typed('actor'),
    processDefinitionId: typed('process'),
    tenantId: valueIn(query, 'tenant'),
    processInstanceKey: keyIn(query, 'instance'),
    entityKey: typed('key'),
    ...periodFilter(query, DATES),
  };
}
