// How many instances of each element are in which state.
import type { ElementInstance, ElementStatistics } from '../../api/types';

type Counted = Pick<ElementInstance, 'elementId' | 'state' | 'hasIncident'>;

const kindOf = ({ state, hasIncident }: Counted) =>
  hasIncident ? 'incidents' : state === 'ACTIVE' ? 'active' : state === 'COMPLETED' ? 'completed' : 'canceled';

/** Counts like the server's statistics. */
export function statisticsOf(elements: Counted[]): ElementStatistics[] {
  const statistics = new Map<string, ElementStatistics>();
  for (const one of elements) {
    const { elementId } = one;
    const own = statistics.get(elementId) ?? { elementId, active: 0, incidents: 0, completed: 0, canceled: 0 };
    own[kindOf(one)]++;
    statistics.set(elementId, own);
  }
  return [...statistics.values()];
}

/** The statistics count the body of a multi-instance beside its items. People count the items, if it has any. */
export function countItems(statistics: ElementStatistics[], bodies: Counted[]) {
  const counts = new Map(statistics.map((one) => [one.elementId, { ...one }]));
  for (const body of bodies) {
    const own = counts.get(body.elementId);
    const kind = kindOf(body);
    if (!own?.[kind] || kind === 'incidents') continue;
    if (own[kind] + (kind === 'active' ? own.incidents : 0) > 1) own[kind]--;
  }
  return counts;
}
