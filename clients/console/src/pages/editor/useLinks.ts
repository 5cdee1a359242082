// Lets the BPMN editor list, create and open the files that its elements call.
import { useLayoutEffect } from 'preact/hooks';
import { fromText } from '../../api/encoding';
import { go } from '../../app/address';
import type { Store } from '../../app/store';
import { canMean, outlineOf } from '../../diagram/outline';
import type { Editing, Kind } from '../../editor/editing';
import type { Input, Links, NewTarget, Target } from '../../editor/links/links';
import { idFor } from '../../editor/links/names';
import { idsOf, KINDS, linkOf, linkOfVersion, type ModelFile } from './file';
import { listing } from './folder';
import { createFile, ID_PATTERN, ID_RULE } from './NewFile';
import { EDITORS } from './parts';
import { localFilesOf, readSet } from './set';
import { deployedTargets, targetsIn } from './targets';
import { currentSetName } from './useFileSet';

const TYPES: Record<string, string> = {
  textfield: 'string',
  select: 'string',
  radio: 'string',
  number: 'number',
  checkbox: 'boolean',
};

/** Waits for what the user has just typed, and gives the open file with it. */
type Settle = () => Promise<ModelFile>;

/** A DMN file opens at the table of the decision that `at` names. */
const show = (kind: Kind, link: string, id: string) =>
  go(kind === 'dmn' ? `${link}&${new URLSearchParams({ at: id })}` : link);

const byId = (targets: Target[]) =>
  targets.filter((one) => targets.find(({ id }) => id === one.id) === one).sort((a, b) => a.id.localeCompare(b.id));

/** The first field of these forms that a table can test. */
function inputFrom(formIds: string[], files: ModelFile[]): Input | undefined {
  const forms = formIds.flatMap((id) => files.find((one) => one.kind === 'form' && idsOf(one)[0] === id) ?? []);
  const field = forms
    .flatMap(({ text }) => JSON.parse(text).components ?? [])
    .find((one) => typeof one?.key === 'string' && Object.hasOwn(TYPES, one.type));
  return field && { expression: field.key, type: TYPES[field.type]! };
}

function linksOf(file: ModelFile, all: ModelFile[], settle: Settle): Links {
  const { tenantId } = file;
  const files = [file, ...localFilesOf(file, all).filter((one) => one.id !== file.id)];
  const local = (kind: Kind) => byId(files.filter((one) => one.kind === kind).flatMap(targetsIn));
  const directory = file.folder ? file.name.replace(/[^/]*$/, '') : '';

  /** A file with the ID of a deployed one would become its next version. */
  async function isTaken(kind: Kind, id: string) {
    const name = `${directory}${id}.${kind}`.toLowerCase();
    if ([...files, ...(listing.get()?.models ?? [])].some((one) => one.name.toLowerCase() === name)) return true;
    return local(kind).some((one) => one.id === id) || (await deployedTargets(kind, tenantId, id)).length > 0;
  }

  async function freeId(kind: Kind, name: string) {
    const stem = idFor(name) || KINDS[kind].parameter;
    let id = stem;
    for (let number = 2; await isTaken(kind, id); number++) id = `${stem}-${number}`;
    return id;
  }

  async function create(kind: Kind, { id: typed, name, formIds }: NewTarget, link: (id: string) => void) {
    if (typed && !new RegExp(`^${ID_PATTERN}$`).test(typed)) throw new Error(`${typed} is not a valid ID. ${ID_RULE}`);
    if (typed && (await isTaken(kind, typed)))
      throw new Error(`The ID ${typed} or the file ${typed}.${kind} exists already. Type another ID, or clear it.`);
    const id = typed ?? (await freeId(kind, name));
    const { default: empty } = await EDITORS[kind].empty();
    const content = fromText(empty(id, name, inputFrom(formIds, files)));
    const created = await createFile(kind, `${directory}${id}.${kind}`, content, tenantId);
    link(id);
    await settle();
    show(kind, linkOf(created, currentSetName(file)), id);
  }

  async function open(kind: Kind, { id, key }: Target) {
    const name = currentSetName(file);
    // The set knows which version a binding or a staged release means. It is read again, because the link may be new.
    const members = file.folder ? [] : (await readSet(name, await settle(), all)).members.map((one) => one.file);
    const found = [...members, ...files].find((one) => canMean({ kind, id, versionTag: '' }, outlineOf(one)));
    show(kind, found ? linkOf(found, name) : linkOfVersion(kind, key!), id);
  }

  const deployed = async (kind: Kind, signal: AbortSignal) =>
    byId(await deployedTargets(kind, tenantId, undefined, signal));
  return { local, deployed, create, open, settle };
}

/** `files` are those of the folder and the drafts. */
export function useLinks(modeler: Editing['modeler'], file: ModelFile, files: ModelFile[], settle: Settle) {
  useLayoutEffect(
    () => modeler?.get<Store<Links | null>>('links').set(linksOf(file, files, settle)),
    [modeler, file, files],
  );
}
