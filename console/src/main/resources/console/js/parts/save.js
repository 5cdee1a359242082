// Any list as a CSV file: all that the filters match, not only the page that is shown.
import { searchAll } from '../api.js';
import { explain, notify } from '../app.js';
import { csv, download } from '../csv.js';
import { count, counted } from '../format.js';
import { button } from './ui.js';

/** At most this many rows go into a file. */
const MOST_ROWS = 200_000;

/**
 * @template T
 * @param {string} entity such as `process-instances` @param {() => import('../api.js').Search} query @param {[string, (row: T) => unknown][]} columns @param {boolean} isEmpty
 */
export const saveButton = (entity, query, columns, isEmpty) => button('Save as CSV', () => save(entity, query, columns), { kind: 'plain', disabled: isEmpty });

/** @template T @param {string} entity @param {() => import('../api.js').Search} query @param {[string, (row: T) => unknown][]} columns */
async function save(entity, query, columns) {
  try {
    const rows = /** @type {T[]} */ (await searchAll(entity, query(), MOST_ROWS, (read) => notify(`Reading the list: ${counted(read, 'row')}`)));
    download(`${entity}-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}.csv`, csv(columns, rows));
    notify(rows.length === MOST_ROWS ? `The file holds the first ${count(MOST_ROWS)} rows. Narrow the filters for the rest.` : `${counted(rows.length, 'row')} saved`);
  } catch (error) {
    notify(explain(error), true);
  }
}
