// The columns that elements and versions share.
import type { OnTime, TimeFigures } from '../../api/types';
import { count, span } from '../../ui/format';

export const duration = (ms: number | null | undefined) => (ms === null || ms === undefined ? '–' : span(ms));

/** Rounded down, so that 100 % means all. */
export const shareOf = (onTime: OnTime) => `${Math.floor((100 * onTime.count) / onTime.total)} %`;

export const OnTimeCell = ({ of }: { of: OnTime | undefined }) => (
  <td class="number" title={of && `${count(of.count)} of ${count(of.total)}`}>
    {of ? shareOf(of) : '–'}
  </td>
);

export const COLUMNS: [Exclude<keyof TimeFigures, 'onTime'>, string][] = [
  ['medianMs', 'Median'],
  ['p95Ms', 'p95'],
  ['maxMs', 'Longest'],
  ['completed', 'Completed'],
  ['canceled', 'Canceled'],
  ['incidents', 'Incidents'],
  ['active', 'Active now'],
];

export const FigureCells = ({ figures }: { figures: TimeFigures }) => (
  <>
    {COLUMNS.map(([name]) => {
      const value = figures[name];
      const isDuration = name.endsWith('Ms');
      const tone = name === 'incidents' && value ? 'wrong' : value || (isDuration && value === 0) ? '' : 'quiet';
      return (
        <td key={name} class={`number ${tone}`}>
          {isDuration ? duration(value) : count(value ?? 0)}
        </td>
      );
    })}
  </>
);
