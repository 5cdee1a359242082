import type { Durations } from '../../api/types';
import { Time } from '../../ui/Time';
import type { Period } from './period';

type Coverage = Pick<Durations, 'isIncomplete' | 'oldestEndDate'>;

export const GapNote = ({ of }: { of: Coverage }) =>
  of.isIncomplete ? (
    <p class="problem">The history has a gap in this period. Instances that ended during the gap are not counted.</p>
  ) : null;

/** Says which period is counted, and what the figures may lack. */
export function CoverageNote({ of }: { of: (Coverage & { period: Period }) | undefined }) {
  if (!of) return null;
  const { oldestEndDate, period } = of;
  return (
    <>
      <GapNote of={of} />
      <p class="hint">
        Counted from <Time iso={period.from} />.{' '}
        {oldestEndDate && oldestEndDate > period.from && (
          <>
            The history has no instance that ended before <Time iso={oldestEndDate} />.
          </>
        )}
      </p>
    </>
  );
}
