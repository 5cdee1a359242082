// Saves a table of Analysis, with the mark of an incomplete period in each row and in the file's name.
import type { TimeFigures } from '../../api/types';
import type { Columns } from '../../ui/csv';
import { SaveButton, type SaveProps } from '../../ui/SaveButton';
import { type Coverage, warningOf } from './CoverageNote';
import { COLUMNS } from './figures';

export const FIGURE_COLUMNS: Columns<TimeFigures> = COLUMNS.map(([field]) => [field, (row) => row[field]]);

export const ON_TIME_COLUMNS: Columns<Pick<TimeFigures, 'onTime'>> = [
  ['onTime', ({ onTime }) => onTime?.count],
  ['withTargetTime', ({ onTime }) => onTime?.total],
];

export function SaveFigures<T>({ coverage, columns, ...props }: SaveProps<T> & { coverage: Coverage }) {
  return (
    <SaveButton<T>
      {...props}
      columns={[...columns, ['isIncomplete', () => coverage.isIncomplete]]}
      warning={() => warningOf(coverage)}
    />
  );
}
