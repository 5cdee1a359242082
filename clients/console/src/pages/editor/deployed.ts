// The versions on the cluster that files are opened from and compared with.
import { get, request, search, unlessForbidden } from '../../api/client';
import type { DeployedFile, ProcessDefinition } from '../../api/types';
import { READ_PROCESS, READ_RESOURCE } from '../../app/needs';
import { may } from '../../app/user';
import type { Kind } from '../../editor/editing';
import { fileOf } from '../processes/files';
import { decode } from './encoding';
import { idsOf, type ModelFile } from './file';

const KINDS: Record<Kind, DeployedFile['kind']> = { bpmn: 'PROCESS', dmn: 'DECISIONS', form: 'FORM' };

async function contentOf({ resourceKey, resourceId }: DeployedFile) {
  const response = may(READ_RESOURCE, resourceId)
    ? await request('GET', `deployed-files/${resourceKey}/content`, { accept: 'application/octet-stream' })
    : await request('GET', `process-definitions/${resourceKey}/xml`, { text: true });
  return decode(new Uint8Array(await response.arrayBuffer()));
}

/** A user may be allowed to read a process, but not its file. */
async function describe(kind: Kind, key: string) {
  const path = `deployed-files/${encodeURIComponent(key)}`;
  if (kind !== 'bpmn') return get<DeployedFile>(path);
  const file = may(READ_RESOURCE) ? await unlessForbidden(get<DeployedFile>(path), null) : null;
  return file ?? fileOf(await get<ProcessDefinition>(`process-definitions/${encodeURIComponent(key)}`));
}

export async function readVersion(kind: Kind, key: string): Promise<ModelFile> {
  const deployed = await describe(kind, key);
  if (deployed.kind !== KINDS[kind]) throw new Error(`The key ${key} belongs to another kind of file.`);
  const base = await contentOf(deployed);
  const { resourceName: name, tenantId, version: number } = deployed;
  // A new cluster at the same address uses the same keys for other files.
  const checksum = base.bytes.reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 0);
  return { id: `${key}-${checksum}`, kind, name, tenantId, text: base.text, base, version: { key, number } };
}

export const mayRead = (kind: Kind, id: string) => may(READ_RESOURCE, id) || (kind === 'bpmn' && may(READ_PROCESS, id));

/** The newest version that is not deleted. The user must be allowed to read it. */
export async function latestOf({ kind, tenantId }: ModelFile, id: string) {
  const newest = async <T>(entity: string, filter: object) =>
    (
      await search<T>(entity, {
        filter: { ...filter, tenantId, state: 'ACTIVE' },
        sort: [{ field: 'version', order: 'DESC' }],
        limit: 1,
      })
    ).items;
  if (may(READ_RESOURCE, id))
    return (await newest<DeployedFile>('deployed-files', { kind: KINDS[kind], resourceId: id }))[0];
  return (await newest<ProcessDefinition>('process-definitions', { processDefinitionId: id })).map(fileOf)[0];
}

/** What deploying a file does to one of the IDs in it. */
export interface Succession {
  id: string;
  /** `outdated`: the latest version is not what the draft started from. `unknown`: the user may not read it. */
  state: 'new' | 'current' | 'outdated' | 'unknown';
  latest?: DeployedFile;
  latestText?: string;
}

/** Compares contents instead of keys, because the processes of one file have different keys. */
export const successionsOf = (file: ModelFile) =>
  Promise.all(
    idsOf(file).map(async (id): Promise<Succession> => {
      if (!mayRead(file.kind, id)) return { id, state: 'unknown' };
      const latest = await latestOf(file, id);
      if (!latest) return { id, state: 'new' };
      const { text } = await contentOf(latest);
      const isCurrent = text === file.base.text || text === file.text;
      return { id, state: isCurrent ? 'current' : 'outdated', latest, latestText: text };
    }),
  );
