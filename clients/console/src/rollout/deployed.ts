// The versions on the cluster that files are opened from and compared with.
import { get, request, search, unlessForbidden } from '../api/client';
import { decode } from '../api/encoding';
import type { DecisionDefinition, DeployedFile, ProcessDefinition } from '../api/types';
import { READ_DECISION, READ_PROCESS, READ_RESOURCE } from '../app/needs';
import { may, user } from '../app/user';
import { canMean, outlineOf, type Use } from '../diagram/outline';
import type { Kind } from '../editor/editing';
import { isStaged, readMarks } from './marks';
import { fileOf } from '../pages/processes/files';
import type { ModelFile } from '../pages/editor/file';

const KINDS: Record<Kind, DeployedFile['kind']> = { bpmn: 'PROCESS', dmn: 'DECISIONS', form: 'FORM' };
const MOST_KEPT = 200;
const MOST_MEMBERS = 1000;
/** How many versions are searched for a version tag, as in a replay. */
const MOST_TAGGED = 20;
const MOST_CALLERS = 100;

type Place = { kind: Kind; tenantId: string };

export const kindOfVersion = (version: DeployedFile) =>
  (Object.keys(KINDS) as Kind[]).find((kind) => KINDS[kind] === version.kind);

export async function bytesOfVersion({ resourceKey, resourceId }: DeployedFile) {
  const response = may(READ_RESOURCE, resourceId)
    ? await request('GET', `deployed-files/${resourceKey}/content`, { accept: 'application/octet-stream' })
    : await request('GET', `process-definitions/${resourceKey}/xml`, { text: true });
  return new Uint8Array(await response.arrayBuffer());
}

const opened = new Map<string, ModelFile>();

/** A process, decision or form as a file. Its content never changes, so it is read once. */
export async function openVersion(deployed: DeployedFile): Promise<ModelFile> {
  const { resourceKey: key, resourceName: name, tenantId, version: number, deploymentTime } = deployed;
  // A new cluster at the same address uses the same keys for other files.
  const identity = `${key} ${deploymentTime} ${user().name}`;
  const known = opened.get(identity);
  if (known) return known;
  const base = decode(await bytesOfVersion(deployed));
  const checksum = base.bytes.reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 0);
  const kind = kindOfVersion(deployed)!;
  const file = { id: `${key}-${checksum}`, kind, name, tenantId, text: base.text, base, version: { key, number } };
  if (opened.size >= MOST_KEPT) opened.delete(opened.keys().next().value!);
  if (deploymentTime) opened.set(identity, file);
  return file;
}

/** A user may be allowed to read a process, but not its file. */
export async function describe(kind: Kind, key: string) {
  const path = `deployed-files/${encodeURIComponent(key)}`;
  if (kind !== 'bpmn') return get<DeployedFile>(path);
  const file = may(READ_RESOURCE) ? await unlessForbidden(get<DeployedFile>(path), null) : null;
  return file ?? fileOf(await get<ProcessDefinition>(`process-definitions/${encodeURIComponent(key)}`));
}

export async function readVersion(kind: Kind, key: string): Promise<ModelFile> {
  const deployed = await describe(kind, key);
  if (deployed.kind !== KINDS[kind]) throw new Error(`The key ${key} belongs to another kind of file.`);
  return openVersion(deployed);
}

export const mayRead = (kind: Kind, id: string) => may(READ_RESOURCE, id) || (kind === 'bpmn' && may(READ_PROCESS, id));

async function newest<T>(entity: string, filter: object, field: string, limit: number, signal?: AbortSignal) {
  return (await search<T>(entity, { filter, sort: [{ field, order: 'DESC' }], limit, signal })).items;
}

/** The versions of these IDs that are not deleted and that the user may read, the newest first. */
export async function versionsOf(
  { kind, tenantId }: Place,
  ids: string[],
  limit: number,
  only: { isWithheld?: boolean; versionTag?: string } = {},
  signal?: AbortSignal,
) {
  const find = <T>(entity: string, filter: object, key: string) =>
    newest<T>(
      entity,
      { ...filter, ...only, tenantId, state: 'ACTIVE' },
      ids.length > 1 ? key : 'version',
      limit,
      signal,
    );
  if (kind !== 'bpmn' || ids.every((id) => may(READ_RESOURCE, id)))
    return find<DeployedFile>('deployed-files', { kind: KINDS[kind], resourceId: { $in: ids } }, 'resourceKey');
  const filter = { processDefinitionId: { $in: ids } };
  return (await find<ProcessDefinition>('process-definitions', filter, 'processDefinitionKey')).map(fileOf);
}

export const latestOf = async (file: Place, id: string) => (await versionsOf(file, [id], 1))[0];

/** The staged and rolled-back versions of an ID, the newest first. */
export const withheldOf = (place: Place, id: string, limit: number) =>
  versionsOf(place, [id], limit, { isWithheld: true });

/** The version of an ID that new instances get, apart from a rollout. */
export async function defaultOf(place: Place, id: string) {
  const [released] = await versionsOf(place, [id], 1, { isWithheld: false });
  if (released || place.kind === 'bpmn') return released;
  // A decision or form whose only version was rolled back stays in use.
  const withheld = await withheldOf(place, id, MOST_TAGGED);
  const marks = withheld.length ? await readMarks() : new Map();
  return withheld.find((one) => !isStaged(marks.get(one.resourceKey)));
}

const findFiles = async (filter: object, limit: number) =>
  may(READ_RESOURCE)
    ? newest<DeployedFile>('deployed-files', { ...filter, state: 'ACTIVE' }, 'resourceKey', limit)
    : [];

/** The versions that were deployed together with this one, and itself. A file has one for each of its processes. */
export async function deployedWith({ deploymentKey, deploymentTime, tenantId }: DeployedFile) {
  // The history of earlier releases has no deployment keys.
  const filter = deploymentKey ? { deploymentKey } : deploymentTime && { deploymentTime };
  return filter ? (await findFiles({ ...filter, tenantId }, MOST_MEMBERS)).reverse() : [];
}

/** The versions of a decision, the newest first. A decision is called by its own ID, not by that of its file. */
export const decisionsOf = async (tenantId: string, id: string, limit: number, only: object = {}) =>
  may(READ_DECISION, id)
    ? newest<DecisionDefinition>(
        'decision-definitions',
        { decisionDefinitionId: id, tenantId, ...only },
        'version',
        limit,
      )
    : [];

export const fileOfDecision = async (one: DecisionDefinition) =>
  may(READ_RESOURCE, one.decisionRequirementsId) ? describe('dmn', one.decisionRequirementsKey) : undefined;

async function firstMeant(use: Use, versions: (DeployedFile | undefined)[]) {
  for (const version of versions)
    if (version?.kind === KINDS[use.kind] && canMean(use, outlineOf(await openVersion(version)))) return version;
  return undefined;
}

/** The one of these versions that a reference means. */
export const usedAmong = (use: Use, versions: DeployedFile[]) =>
  firstMeant(
    use,
    versions.filter((one) => use.kind === 'dmn' || one.resourceId === use.id),
  );

/** The released version that a reference means, by its tag or else the default. Undefined if it cannot be read. */
export async function releasedFor(use: Use, tenantId: string) {
  const { kind, id, versionTag } = use;
  if (kind === 'dmn') {
    const decisions = await decisionsOf(tenantId, id, MOST_TAGGED, versionTag ? {} : { isLatestVersion: true });
    const files = await Promise.all(decisions.map(fileOfDecision));
    const marks = versionTag ? await readMarks() : undefined;
    return firstMeant(
      use,
      files.filter((one) => one && !marks?.get(one.resourceKey)?.isWithheld),
    );
  }
  if (!mayRead(kind, id)) return undefined;
  if (!versionTag) return defaultOf({ kind, tenantId }, id);
  const only = { isWithheld: false, ...(kind === 'bpmn' && { versionTag }) };
  return firstMeant(use, await versionsOf({ kind, tenantId }, [id], MOST_TAGGED, only));
}

/** The default versions of the processes that may refer to an ID: those whose text has it. */
export async function mentioning(tenantId: string, id: string) {
  // XML can escape any other character.
  const text = { $like: `*${id.replace(/[^\w.-]+/g, '*')}*` };

  const found = await findFiles({ kind: 'PROCESS', tenantId, isWithheld: false, text }, MOST_MEMBERS);
  const ids = [...new Set(found.map((one) => one.resourceId))].slice(0, MOST_CALLERS);
  if (!ids.length || !may(READ_PROCESS)) return [];
  const defaults = await newest<ProcessDefinition>(
    'process-definitions',
    { processDefinitionId: { $in: ids }, tenantId, isLatestVersion: true },
    'processDefinitionKey',
    MOST_CALLERS,
  );
  return found.filter((one) => defaults.some(({ processDefinitionKey: key }) => key === one.resourceKey));
}
