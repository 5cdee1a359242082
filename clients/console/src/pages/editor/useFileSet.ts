// The files that are checked, run, replayed, compared and deployed together with the open one.
import { useMemo, useRef } from 'preact/hooks';
import type { Editing } from '../../editor/editing';
import { isChanged, type ModelFile } from './file';

export interface FileSet {
  /** The set without the open file. */
  others: ModelFile[];
  /** What the editors and the panels are told about the set. Spread it into `Editing`. */
  forEditing: Pick<Editing, 'others'>;
}

/** Of two drafts with the same name, the newer one. */
function othersOf(file: ModelFile, files: ModelFile[]) {
  const related = files.filter((one) =>
    file.folder ? one.folder : !one.folder && one.tenantId === file.tenantId && isChanged(one),
  );
  return related.filter((one) => one.name !== file.name && related.find(({ name }) => name === one.name) === one);
}

/** The result is the same object until the set changes. */
export function useFileSet(file: ModelFile, files: ModelFile[]): FileSet {
  const others = useStable(othersOf(file, files));
  return useMemo(
    () => ({ others, forEditing: { others: others.map(({ name, text }) => ({ name, text })) } }),
    [others],
  );
}

/** The same array for as long as it has the same items. */
export function useStable<T>(items: T[]) {
  const last = useRef(items);
  if (items.length !== last.current.length || items.some((one, at) => one !== last.current[at])) last.current = items;
  return last.current;
}
