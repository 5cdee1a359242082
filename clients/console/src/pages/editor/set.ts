// Finds the files that belong together: a file, those that it uses, and the processes that use a decision or a form.
import { unlessForbidden } from '../../api/client';
import type { DeployedFile } from '../../api/types';
import { store } from '../../app/store';
import { canMean, outlineOf, type Use } from '../../diagram/outline';
import { type Marks, readMarks } from '../../rollout/marks';
import {
  deployedWith,
  describe,
  kindOfVersion,
  mentioning,
  openVersion,
  readVersion,
  releasedFor,
  usedAmong,
} from '../../rollout/deployed';
import { ALL_KINDS, isChanged, type ModelFile } from './file';
import { boundVersionsOf, differs, type Succession, successionsOf } from './successions';

/** Further callers stay outside the set. Their instances can still be replayed. */
const MOST_CALLERS = 10;

export interface Member {
  file: ModelFile;
  successions: Succession[];
  /** Whether it is only used by its version tag. Deploying it unchanged would make an old version the default. */
  isTagged: boolean;
  /** Whether the user has added it. */
  isChosen: boolean;
}

/** A file that the user can add to the set. */
export interface Outsider {
  file: ModelFile;
  /** `bound`: a caller that keeps its own version. `caller`: one of too many. `unused`: another draft. */
  reason: 'left out' | 'bound' | 'caller' | 'unused';
}

export interface FileSet {
  /** See `setNameOf`. */
  name: string;
  /** The file that was opened first, and then the others. */
  members: Member[];
  outsiders: Outsider[];
  /** Other resources that go with it, such as scripts. The editor cannot open them. */
  attachments: DeployedFile[];
  /** The IDs in the release of a staged or rolled-back member whose files cannot be read. */
  unread: string[];
  marks: Marks;
}

/** The files that the user has added to a set (true) or left out of it, by the name of the set and their ID. */
export const choices = store<Record<string, Record<string, boolean>>>({});

export function choose(set: string, { id }: ModelFile, isIncluded: boolean) {
  choices.set({ ...choices.get(), [set]: { ...choices.get()[set], [id]: isIncluded } });
}

/** A set is named after the file that was opened first. */
export const setNameOf = ({ kind, version, id }: ModelFile) => (version ? `${kind}:${version.key}` : `draft:${id}`);

/** The drafts that can join a file, the newest first. In `skep dev`, all files of the folder. */
export const localFilesOf = (file: ModelFile, files: ModelFile[]) =>
  files.filter((one) => (file.folder ? one.folder : !one.folder && one.tenantId === file.tenantId && isChanged(one)));

/** Whether two files cannot be deployed together, because they define the same ID. */
export function collide(a: ModelFile, b: ModelFile) {
  const [one, other] = [outlineOf(a), outlineOf(b)];
  return (
    a.id === b.id ||
    (a.kind === b.kind && one.ids.some((id) => other.ids.includes(id))) ||
    one.defines.some((defined) => canMean({ ...defined, versionTag: '' }, other))
  );
}

const usesOf = (caller: ModelFile, file: ModelFile) =>
  outlineOf(caller).uses.filter((use) => canMean(use, outlineOf(file)));

/** The file after which the set is named, or the open one if that is gone. */
async function rootOf(name: string, open: ModelFile, local: ModelFile[]) {
  const known = [open, ...local].find((one) => setNameOf(one) === name);
  const [prefix, key = ''] = name.split(':');
  const kind = ALL_KINDS.find((one) => one === prefix);
  const root = known ?? (kind && (await unlessForbidden(readVersion(kind, key), undefined)));
  return root?.tenantId === open.tenantId && !collide(root, open) ? root : open;
}

/** Collects the members. A draft goes before a version of a withheld release, and that before a released one. */
class Search {
  readonly files: ModelFile[] = [];
  readonly tagged = new Set<ModelFile>();
  readonly outsiders: Outsider[] = [];
  readonly attachments = new Map<string, DeployedFile>();
  readonly unread = new Set<string>();
  private callerCount = 0;

  constructor(
    private readonly local: ModelFile[],
    private readonly chosen: Record<string, boolean>,
    private readonly marks: Marks,
  ) {}

  /** Returns whether the file, or one in its place, is a member. */
  add(file: ModelFile, isForced = false) {
    if (!isForced && this.chosen[file.id] === false) {
      this.offer(file, 'left out');
      return false;
    }
    if (!this.files.some((one) => collide(one, file))) this.files.push(file);
    return true;
  }

  offer(file: ModelFile, reason: Outsider['reason']) {
    if (!this.outsiders.some((one) => one.file.id === file.id)) this.outsiders.push({ file, reason });
  }

  /** Follows the references of the members, also of those that join meanwhile. */
  async run(root: ModelFile) {
    const byTag: [Use, DeployedFile[]][] = [];
    for (const file of this.files) {
      const own = await this.addRelease(file);
      for (const use of outlineOf(file).uses)
        if (use.binding === 'versionTag') byTag.push([use, own.isWithheld ? own.versions : []]);
        else await this.addUsed(use, root, use.binding === 'deployment' || own.isWithheld ? own.versions : []);
      if (file.kind !== 'bpmn' && (file === root || isChanged(file))) await this.addCallers(file);
      // A tag must not displace the version that another element uses, so it waits until the end.
      while (file === this.files.at(-1) && byTag.length) {
        const [use, versions] = byTag.shift()!;
        await this.addUsed(use, root, versions);
        if (file !== this.files.at(-1)) this.tagged.add(this.files.at(-1)!);
      }
    }
  }

  private addVersion(version: ModelFile) {
    return this.local.some((one) => collide(one, version) && this.add(one)) || this.add(version);
  }

  /** A staged or rolled-back version brings its whole release. Returns what was deployed with the file. */
  private async addRelease(file: ModelFile) {
    const { attachments, uses } = outlineOf(file);
    const isWithheld = this.marks.has(file.version?.key ?? '');
    const isBound = attachments.length > 0 || uses.some((one) => one.binding === 'deployment');
    const version =
      file.version && (isWithheld || isBound) && (await unlessForbidden(describe(file.kind, file.version.key), null));
    const versions = version ? await deployedWith(version) : [];
    for (const one of versions) {
      if (kindOfVersion(one) && isWithheld) this.addVersion(await openVersion(one));
      if (!kindOfVersion(one) && (isWithheld || attachments.includes(one.resourceId)))
        this.attachments.set(one.resourceId, one);
    }
    const readKeys = [file.version?.key, ...versions.map((one) => one.resourceKey)];
    for (const { key, id } of this.marks.get(file.version?.key ?? '')?.members ?? [])
      if (!readKeys.includes(key) && !outlineOf(file).ids.includes(id)) this.unread.add(id);
    return { isWithheld, versions };
  }

  private async addUsed(use: Use, { folder, tenantId }: ModelFile, own: DeployedFile[]) {
    const isMeant = (one: ModelFile) => canMean(use, outlineOf(one));
    if (!use.id) return this.local.filter(isMeant).forEach((one) => this.add(one));
    if (this.files.some(isMeant) || this.local.some((one) => isMeant(one) && this.add(one)) || folder) return;
    const together = await usedAmong(use, own);
    if (together && this.add(await openVersion(together))) return;
    const released = await releasedFor(use, tenantId);
    if (released) this.add(await openVersion(released), true);
  }

  private async addCallers(file: ModelFile) {
    const { defines } = outlineOf(file);
    const found = file.folder ? [] : await Promise.all(defines.map(({ id }) => mentioning(file.tenantId, id)));
    const deployed = await Promise.all(found.flat().map(openVersion));
    for (const caller of [...this.local, ...deployed]) {
      const uses = usesOf(caller, file).filter((use) => use.id);
      if (!uses.length || this.files.some((one) => collide(one, caller))) continue;
      const isWanted = this.chosen[caller.id] ?? this.local.includes(caller);
      if (isWanted || this.chosen[caller.id] === false) this.add(caller);
      else if (uses.every((use) => use.binding === 'deployment')) this.offer(caller, 'bound');
      else if (this.callerCount++ < MOST_CALLERS) this.add(caller);
      else this.offer(caller, 'caller');
    }
  }
}

/** The set with this name, of which `open` is a member. `files` are the drafts and the files of the folder. */
export async function readSet(name: string, open: ModelFile, files: ModelFile[]): Promise<FileSet> {
  const local = [open, ...localFilesOf(open, files).filter((one) => one.id !== open.id)];
  const [root, marks] = await Promise.all([rootOf(name, open, local), readMarks()]);
  // If the first file is left out, the set keeps its name and its choices, but starts from the open file.
  const first = choices.get()[setNameOf(root)]?.[root.id] === false ? open : root;
  const chosen = { ...choices.get()[setNameOf(root)], [open.id]: true, [first.id]: true };
  // An unchanged open file only takes the place that the set has for it.
  const search = new Search(local.slice(isChanged(open) || open.folder ? 0 : 1), chosen, marks);
  search.add(first);
  if (first.id !== root.id) search.offer(root, 'left out');
  for (const one of local.slice(1)) if (chosen[one.id] && !collide(one, open)) search.add(one);
  await search.run(first);
  const isMember = (file: ModelFile) => search.files.some((one) => one.id === file.id);
  // The first file no longer uses the open one, or uses another version of it.
  if (!isMember(open)) return readSet(setNameOf(open), open, files);
  for (const one of local)
    if (!one.folder && !search.files.some((file) => collide(file, one))) search.offer(one, 'unused');

  const members = await Promise.all(
    search.files.map(async (file) => ({
      file,
      successions: await successionsOf(file),
      isTagged: search.tagged.has(file),
      isChosen: Boolean(choices.get()[setNameOf(root)]?.[file.id]),
    })),
  );
  for (const caller of members)
    for (const { file, successions } of members.filter((one) => isBoundTo(caller.file, one.file)))
      for (const own of caller.successions.filter((one) => !one.boundBy))
        for (const bound of await boundVersionsOf(file, own))
          if (successions.every((one) => one.replacedText !== bound.replacedText)) successions.push(bound);
  // A draft that is left out has the ID of the version that takes its place.
  const outsiders = search.outsiders.filter((one) => !search.files.includes(one.file));
  return {
    name: setNameOf(root),
    members,
    outsiders,
    attachments: [...search.attachments.values()],
    unread: [...search.unread],
    marks,
  };
}

const isBoundTo = (caller: ModelFile, file: ModelFile) =>
  caller !== file && usesOf(caller, file).some((use) => use.binding === 'deployment');

/** Whether a member changes what new instances get. */
export const isDifferent = ({ file, successions, isTagged }: Member) =>
  (!isTagged || isChanged(file)) && successions.some((one) => differs(file, one));

/**
 * The members that are replayed and deployed: the first one, those that the user has added, those that differ from the
 * default versions, and what the binding type `deployment` ties to them. The others stay as they are.
 */
export function releaseOf(members: Member[]) {
  const changing = new Set(members.filter(isDifferent));
  for (const one of changing) for (const caller of members) if (isBoundTo(caller.file, one.file)) changing.add(caller);
  const released = new Set([...members.filter((one, at) => at === 0 || one.isChosen), ...changing]);
  for (const caller of released) for (const one of members) if (isBoundTo(caller.file, one.file)) released.add(one);
  return members.filter((one) => released.has(one));
}

/** The deployed processes whose instances a release can change, its own first. */
export function replayableOf({ members, outsiders }: FileSet) {
  const release = releaseOf(members);
  const reached = new Set(release.map((one) => one.file));
  const all = [...members, ...outsiders.filter((one) => one.reason === 'caller')].map((one) => one.file);
  for (const file of reached) for (const caller of all) if (usesOf(caller, file).length) reached.add(caller);
  const isNew = (id: string) =>
    members.some(({ file, successions }) =>
      successions.some((one) => file.kind === 'bpmn' && one.id === id && !one.replaced && !one.isUnknown),
    );
  return [...reached].flatMap((one) => (one.kind === 'bpmn' ? outlineOf(one).ids : [])).filter((id) => !isNew(id));
}

/** Files of different deployments can have the same name, which one request cannot. The first keeps it. */
export const withUniqueNames = (files: ModelFile[]) =>
  files.map((file, at) =>
    files.findIndex((one) => one.name === file.name) === at
      ? file
      : { ...file, name: `${outlineOf(file).ids[0] ?? at}/${file.name}` },
  );
