// The columns that elements and versions share.
import type { TimeFigures } from '../../api/types';
import { count, span } from '../../ui/format';

export const duration = (ms: number | null | undefined) => (ms === null || ms === undefined ? '–' : span(ms));

export const COLUMNS: [keyof TimeFigures, string][] = [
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
