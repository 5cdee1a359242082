// Reads the figures. They are scans, so they follow the clock and not each change.
import { post, searchAll } from '../../api/client';
import type { Durations, ProcessDefinition, Throughput, ThroughputGroup, TimeFilter } from '../../api/types';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { useStore } from '../../app/store';
import { variableFilter } from '../../search/grammar';
import { understood } from '../../search/query';
import { measureOf } from './heat';
import { type Period, periodOf } from './period';

/** Of what: all processes, one, or one of its versions. */
export type Subject = Omit<TimeFilter, 'from' | 'to' | 'variables'>;

export interface View {
  subject: Subject;
  /** Has the period, the variable filters, the grouping and the measure, as the address of Analysis does. */
  query: URLSearchParams;
  /** The caller shows a failure. */
  quiet?: boolean;
}

/** The variable filters, if they can be read. Loading the figures reports the others. */
export const variablesOf = (query: URLSearchParams) =>
  understood(() => query.getAll('variable').map(variableFilter)).value;

/** `filter` is null where none are wanted. */
export const useDefinitions = (filter: object | null) =>
  useLive(
    async (signal) => (filter ? searchAll<ProcessDefinition>('process-definitions', { filter, signal }, Infinity) : []),
    [JSON.stringify(filter)],
    { concerns: ({ entities }) => entities.includes('process-definitions') },
  );

/** `option` is the part of the request that adds to the figures. The page keeps its figures while only that changes. */
function useStatistics<T>(name: string, view: View, option: unknown, more: (period: Period) => object) {
  const { subject, query, quiet } = view;
  const isUtc = useStore(zone) === 'utc';
  const scope = JSON.stringify([subject, isUtc, ['period', 'from', 'to', 'variable'].map((one) => query.getAll(one))]);
  async function read(signal: AbortSignal) {
    const period = periodOf(query, isUtc);
    if (typeof period === 'string') throw new Error(period);
    const variables = query.has('variable') ? query.getAll('variable').map(variableFilter) : undefined;
    const filter = { ...subject, variables, from: period.from, to: period.to };
    const figures = await post<T>(`process-definitions/statistics/${name}`, { filter, ...more(period) }, signal);
    return { ...figures, filter, period, scope };
  }
  const live = useLive(read, [scope, option], {
    concerns: () => false,
    poll: true,
    everyMs: 30_000,
    keep: true,
    quiet,
  });
  return { ...live, data: live.data?.scope === scope ? live.data : undefined };
}

export function useDurations(view: View) {
  const includeWaits = measureOf(view.query).isOfWaits;
  return useStatistics<Durations>('durations', view, includeWaits, () => ({ includeWaits }));
}

export function useThroughput(view: View) {
  const groupBy = view.query.get('group')?.trim() || undefined;
  const { data, error, isStale } = useStatistics<Throughput>('throughput', view, groupBy, ({ bucketMs }) => ({
    bucketMs,
    groupBy,
  }));
  // The groups of one variable must not appear under the name of another.
  return { data: data && !isStale ? { ...data, groupBy } : undefined, error };
}

export type ThroughputData = NonNullable<ReturnType<typeof useThroughput>['data']>;

/** The groups of all values, each with one bucket. The values with the most instances come first. */
export async function readAllGroups({ filter, groupBy }: ThroughputData, signal?: AbortSignal) {
  const request = { filter, groupBy, bucketMs: Date.parse(filter.to) - Date.parse(filter.from) };
  const groups: ThroughputGroup[] = [];
  for (let groupsAfter: string | undefined = ''; groupsAfter !== undefined;) {
    const path = 'process-definitions/statistics/throughput';
    const page: Throughput = await post<Throughput>(path, { ...request, groupsAfter }, signal);
    groups.push(...(page.groups ?? []));
    groupsAfter = page.nextGroupsAfter;
  }
  const size = ({ value, buckets: [all] }: ThroughputGroup) =>
    value === null ? -1 : Math.max(all!.started, all!.completed + all!.canceled);
  return groups.sort((a, b) => size(b) - size(a));
}
