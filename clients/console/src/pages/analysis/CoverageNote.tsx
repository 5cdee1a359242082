import type { Durations, HistoryLoss } from '../../api/types';
import { when } from '../../ui/format';
import { Time } from '../../ui/Time';
import type { Period } from './period';

export type Coverage = Pick<Durations, 'isIncomplete' | 'losses' | 'oldestEndDate'>;

function reason({ cause, from }: HistoryLoss, { to }: HistoryLoss) {
  switch (cause) {
    case 'RETENTION':
      return `The retention may have removed instances that ended by ${when(to)}.`;
    case 'DELETION':
      return `Instances that ran ${from ? `between ${when(from)} and` : 'before'} ${when(to)} were deleted.`;
    case 'GAP':
      return 'The history has a gap in this period.';
  }
}

/** One sentence for each cause. The server sorts the losses by cause and time. */
const reasonsOf = ({ losses }: Coverage) =>
  losses
    .flatMap((first, at) => {
      const last = losses.findLast(({ cause }) => cause === first.cause)!;
      return losses[at - 1]?.cause === first.cause ? [] : [reason(first, last)];
    })
    .join(' ');

export const IncompleteNote = ({ of }: { of: Coverage }) =>
  of.isIncomplete ? (
    <p class="problem analysis-incomplete">
      <strong>Incomplete period: the figures may be too low.</strong> {reasonsOf(of)}
    </p>
  ) : null;

/** For a saved file; empty if the period is complete. */
export const warningOf = (of: Coverage) => (of.isIncomplete ? `The file is incomplete. ${reasonsOf(of)}` : '');

/** Says which period is counted, and what the figures may lack. */
export function CoverageNote({ of }: { of: (Coverage & { period: Period }) | undefined }) {
  if (!of) return null;
  const { isIncomplete, oldestEndDate, period } = of;
  return (
    <>
      <IncompleteNote of={of} />
      <p class="hint">
        {isIncomplete ? 'The period starts' : 'Counted from'} <Time iso={period.from} />.{' '}
        {!isIncomplete && oldestEndDate && oldestEndDate > period.from && (
          <>
            The history has no instance that ended before <Time iso={oldestEndDate} />.
          </>
        )}
      </p>
    </>
  );
}
