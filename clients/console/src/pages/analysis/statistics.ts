// Reads the figures. They are scans, so they follow the clock and not each change.
import { post } from '../../api/client';
import type { Durations, Throughput, TimeFilter } from '../../api/types';
import { useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { useStore } from '../../app/store';
import { type Period, periodOf } from './period';

/** Of what: all processes, one, or one of its versions. */
export type Subject = Omit<TimeFilter, 'from' | 'to'>;

function useStatistics<T>(name: string, subject: Subject, more: (period: Period) => object) {
  const { query } = useAddress();
  const isUtc = useStore(zone) === 'utc';
  async function read(signal: AbortSignal) {
    const period = periodOf(query, isUtc);
    if (typeof period === 'string') throw new Error(period);
    const filter = { ...subject, from: period.from, to: period.to };
    const figures = await post<T>(`process-definitions/statistics/${name}`, { filter, ...more(period) }, signal);
    return { ...figures, period };
  }
  const inputs = [JSON.stringify(subject), isUtc, ...['period', 'from', 'to'].map((part) => query.get(part))];
  return useLive(read, inputs, { concerns: () => false, poll: true, everyMs: 30_000 });
}

export const useDurations = (subject: Subject) => useStatistics<Durations>('durations', subject, () => ({}));

export const useThroughput = (subject: Subject) =>
  useStatistics<Throughput>('throughput', subject, ({ bucketMs }) => ({ bucketMs }));
