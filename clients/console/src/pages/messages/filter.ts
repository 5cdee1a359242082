// The search that the address of the page of messages stands for.
import { type DateField, periodFilter } from '../../search/period';
import { choiceIn, valueIn } from '../../search/query';
import { typedFilter } from '../../ui/TextFilters';

export const VIEWS = { '': 'Published', subscriptions: 'Open subscriptions', starts: 'Start events' };
export const STATES = { '': 'All', KEPT: 'Buffered', CORRELATED: 'Correlated', EXPIRED: 'Expired' };

/** By view. */
export const DATES: Record<string, DateField[]> = {
  '': [{ field: 'publishDate', label: 'Published' }],
  subscriptions: [{ field: 'lastUpdatedDate', label: 'Since' }],
};

/** For the view of the address. Throws if the address has a value that is not understood. */
export function messageFilter(query: URLSearchParams) {
  const view = choiceIn(query, 'view', Object.keys(VIEWS)) ?? '';
  const [name, correlationKey] = ['name', 'key'].map((one) => typedFilter(valueIn(query, one)));
  const [process, tenantId] = ['process', 'tenant'].map((one) => valueIn(query, one));
  const waiting = { messageName: name, processDefinitionId: process, tenantId };
  if (view === 'starts') return waiting;
  const period = periodFilter(query, DATES[view]!);
  if (view) return { ...waiting, correlationKey, isOpen: true, ...period };
  const state = choiceIn(query, 'state', Object.keys(STATES));
  return { state, name, correlationKey, processDefinitionIds: process, tenantId, ...period };
}
