// Says on every page when the history lacks something: lists and counts are then too short.
import { get } from '../api/client';
import type { HistoryStatus } from '../api/types';
import { when } from '../ui/format';
import { useLive } from './live';

const MOST_NAMED = 3;

export function GapNotice() {
  const { data } = useLive((signal) => get<HistoryStatus>('history/status', signal), [], {
    concerns: () => false,
    everyMs: 30_000,
    quiet: true,
  });
  const gaps = (data?.partitions ?? []).flatMap(({ partitionId, gaps }) =>
    gaps.map(({ from, to }) => `${from ? `from ${when(from)} to` : 'until'} ${when(to)} on partition ${partitionId}`),
  );
  if (!gaps.length) return null;
  const more = gaps.length > MOST_NAMED ? `, and ${gaps.length - MOST_NAMED} more` : '';
  return (
    <div class="problem offline" role="status">
      The history has a gap {gaps.slice(0, MOST_NAMED).join(', ')}
      {more}. Instances that ended in that period are not shown or counted.
    </div>
  );
}
