// Any list as a CSV file: all that the filters match, not only the page that is shown.
import { useState } from 'preact/hooks';
import { explain, type Search, searchAll } from '../api/client';
import { notify } from '../app/notice';
import { csvFormat, zone } from '../app/preferences';
import { languageOf, LOCALES } from '../i18n/locale';
import { t } from '../i18n/strings';
import { Button, type Marked } from './Button';
import { type Columns, csv, download } from './csv';

/** At most this many rows go into a file. */
export const MOST_ROWS = 200_000;

/** The rows if the page has them all, else the search for them, and which of those it finds are wanted. */
export type Source<T> = T[] | (Search & { keep?: (row: T) => boolean });

export interface SaveProps<T> extends Marked {
  /** What is searched, such as `process-instances`; also the file's name. */
  entity: string;
  source: () => Source<T> | Promise<Source<T>>;
  columns: Columns<T>;
  /** Why rows or figures may be missing; empty if the file is complete. It is asked after the rows were read. */
  warning?: () => string | Promise<string>;
  disabled?: boolean;
  label?: string;
}

function isGerman() {
  if (csvFormat.get() !== 'browser') return csvFormat.get() === 'german';
  return languageOf(LOCALES[0]!) === 'de' && (0.5).toLocaleString(LOCALES).includes(',');
}

async function save<T>({ entity, source, columns, warning }: SaveProps<T>) {
  const from = await source();
  const found = Array.isArray(from)
    ? from
    : await searchAll<T>(entity, from, MOST_ROWS, (read) => notify(t.common.loadingRows(read)));
  const rows = !Array.isArray(from) && from.keep ? found.filter(from.keep) : found;
  const lack = found.length === MOST_ROWS ? t.common.firstRows(MOST_ROWS) : await warning?.();
  const text = csv(columns, rows, isGerman() ? { isUtc: zone.get() === 'utc' } : undefined);
  // The byte order mark makes Excel read the file as UTF-8.
  const file = new Blob(['\uFEFF', text], { type: 'text/csv;charset=utf-8' });
  const time = new Date().toISOString().slice(0, 19).replaceAll(':', '');
  download(`${entity}-${time}${lack ? '-incomplete' : ''}.csv`, file);
  notify(lack || t.common.rowsSaved(rows.length), Boolean(lack));
}

export function SaveButton<T>(props: SaveProps<T>) {
  const [busy, setBusy] = useState(false);
  async function click() {
    setBusy(true);
    await save(props).catch((error) => notify(explain(error), true));
    setBusy(false);
  }
  return (
    <Button data-at={props['data-at']} kind="plain" disabled={props.disabled} busy={busy} onClick={click}>
      {props.label ?? t.common.saveCsv}
    </Button>
  );
}
