// The files that are checked, run, replayed, compared and deployed together with the open one.
import { useMemo, useRef } from 'preact/hooks';
import { about } from '../../api/changes';
import { address } from '../../app/address';
import { useLive } from '../../app/live';
import { session } from '../../app/session';
import { useStore } from '../../app/store';
import { outlineOf } from '../../diagram/outline';
import type { Editing } from '../../editor/editing';
import { isChanged, linkOf, type ModelFile } from './file';
import { choices, collide, type FileSet, localFilesOf, readSet, releaseOf, setNameOf, withUniqueNames } from './set';

/** Beyond this, default versions are left to the server, which finds them itself. A request may have 4 MB. */
const MOST_CHARACTERS = 2_000_000;

export interface OpenSet {
  /** The files of `Editing.others`. */
  others: ModelFile[];
  /** What the editors and the panels get of the set. Spread it into `Editing`. */
  forEditing: Pick<Editing, 'others' | 'set' | 'setError' | 'linkTo'>;
}

/** The set stays the same while the user switches between its files, because their links name it. */
export const currentSetName = (open: ModelFile) => address().query.get('set') ?? setNameOf(open);

/** Shown for the next file of the set until it is read again. */
let lastSet: FileSet | undefined;
session.subscribe(() => (lastSet = undefined));

function othersOf(open: ModelFile, local: ModelFile[], set: FileSet | undefined) {
  if (open.folder) return local.filter((one) => one.name !== open.name);
  const release = releaseOf(set?.members ?? []);
  let characters = 0;
  const members = (set?.members ?? []).filter(
    (one) => release.includes(one) || (characters += one.file.text.length) < MOST_CHARACTERS,
  );
  // Nothing refers to these drafts yet, but the user may be about to.
  const unused = set ? set.outsiders.filter((one) => one.reason === 'unused').map((one) => one.file) : local;
  const taken = [open];
  for (const file of [...members.map((one) => one.file), ...unused])
    if (!taken.some((one) => collide(one, file))) taken.push(file);
  return withUniqueNames(taken).slice(1);
}

/** The result is the same object until a file of the set changes. */
export function useFileSet(file: ModelFile, files: ModelFile[]): OpenSet {
  const name = currentSetName(file);
  const local = useStable(localFilesOf(file, files));
  // An edit changes the members only if it changes a reference or an ID.
  const shape = JSON.stringify([file, ...local].map((one) => [one.id, isChanged(one), outlineOf(one)]));
  const { data, error } = useLive(
    async () => (lastSet = await readSet(name, file, files)),
    [name, shape, useStore(choices)],
    { concerns: about('deployed-files', 'process-definitions', 'decision-definitions'), keep: true, quiet: true },
  );
  const isOfFile = lastSet?.name === name && lastSet.members.some((one) => one.file.id === file.id);
  const read = data ?? (isOfFile ? lastSet : undefined);
  const set = useMemo(() => {
    // A version can stand in for its own draft, which the user has left out.
    const now = <T extends { file: ModelFile }>(one: T) => ({
      ...one,
      file:
        [file, ...(one.file.folder || isChanged(one.file) ? local : [])].find(({ id }) => id === one.file.id) ??
        one.file,
    });
    return read && { ...read, members: read.members.map(now), outsiders: read.outsiders.map(now) };
  }, [read, file, local]);
  const others = useStable(useMemo(() => othersOf(file, local, set), [set, file, local]));
  const texts = useMemo(() => others.map(({ name, text }) => ({ name, text })), [others]);
  return useMemo(() => {
    function linkTo(fileName: string) {
      const other = others.find((one) => one.name === fileName);
      return other && linkOf(other, set?.name ?? name);
    }
    return { others, forEditing: { others: texts, set, setError: error, linkTo } };
  }, [others, set, error]);
}

/** The same array for as long as it has the same items. */
export function useStable<T>(items: T[]) {
  const last = useRef(items);
  if (items.length !== last.current.length || items.some((one, at) => one !== last.current[at])) last.current = items;
  return last.current;
}
