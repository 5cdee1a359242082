// Any list as a CSV file: all that the filters match, not only the page that is shown.
import { searchAll } from '../api.js';
import { explain, notify } from '../app.js';
import { csv, download } from '../csv.js';
import { count, counted } from '../format.js';

/** At most this many rows go into a file. */
const MOST_ROWS = 200_000;

/**
 * The rows if the page has them all, else the search for them, and which of those it finds are wanted.
 * @template T @typedef {T[] | (import('../api.js').Search & {keep?: (row: T) => boolean})} Source
 */

/** @template T @param {string} entity such as `process-instances` @param {() => Source<T>} source @param {[string, (row: T) => unknown][]} columns */
export async function save(entity, source, columns) {
  try {
    const from = source();
    const found = Array.isArray(from) ? from : /** @type {T[]} */ (await searchAll(entity, from, MOST_ROWS, (read) => notify(`Reading the list: ${counted(read, 'row')}`)));
    const rows = !Array.isArray(from) && from.keep ? found.filter(from.keep) : found;
    download(`${entity}-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}.csv`, csv(columns, rows));
    notify(found.length === MOST_ROWS ? `The file holds the first ${count(MOST_ROWS)} rows. Narrow the filters for the rest.` : `${counted(rows.length, 'row')} saved`);
  } catch (error) {
    notify(explain(error), true);
  }
}
