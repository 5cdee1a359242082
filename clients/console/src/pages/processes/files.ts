// What is deployed, as the versions of each process, form and so on.
import { searchAll } from '../../api/client';
import type { DeployedFile, ProcessDefinition } from '../../api/types';
import { READ_RESOURCE } from '../../app/needs';
import { may } from '../../app/user';
import type { Columns } from '../../ui/csv';

export type Kind = DeployedFile['kind'];

/** `isWithheld`: a file other than a process whose deployment is staged or rolled back. */
export type ListedFile = DeployedFile & { isWithheld?: boolean };

export interface Versions {
  id: string;
  /** The newest that is neither deleted nor withheld, if there is one. */
  current: ListedFile;
  /** The newest first. */
  others: ListedFile[];
}

export const MOST_FILES = 10_000;

/** With the processes whose definitions the user may read, though not their files. */
export async function readFiles(signal: AbortSignal): Promise<ListedFile[]> {
  const newest = <T>(entity: string, field: string) =>
    searchAll<T>(entity, { sort: [{ field, order: 'DESC' }], signal }, MOST_FILES);
  const filter = { kind: { $neq: 'PROCESS' }, isWithheld: true };
  const [files, definitions, withheld] = await Promise.all([
    newest<DeployedFile>('deployed-files', 'resourceKey'),
    may(READ_RESOURCE, '*') ? [] : newest<ProcessDefinition>('process-definitions', 'processDefinitionKey'),
    searchAll<DeployedFile>('deployed-files', { filter, signal }, MOST_FILES),
  ]);
  const listed = new Set(files.map((one) => one.resourceKey));
  const withheldKeys = new Set(withheld.map((one) => one.resourceKey));
  return [
    ...files.map((one) => ({ ...one, isWithheld: withheldKeys.has(one.resourceKey) })),
    ...definitions.filter((one) => !listed.has(one.processDefinitionKey)).map(fileOf),
  ];
}

export const fileOf = (one: ProcessDefinition): DeployedFile => ({
  resourceKey: one.processDefinitionKey,
  kind: 'PROCESS',
  resourceId: one.processDefinitionId,
  name: one.name,
  version: one.version,
  versionTag: one.versionTag,
  resourceName: one.resourceName,
  state: (one.state ?? 'ACTIVE') as DeployedFile['state'],
  deploymentTime: null,
  deployedBy: null,
  tenantId: one.tenantId,
  rules: one.rules,
  deploymentKey: null,
});

export const nameOf = (file: DeployedFile) => file.name?.trim() || file.resourceId;
export const isDeleted = (file: DeployedFile) => file.state !== 'ACTIVE';

/** By name, those that are deleted last. `files` have the newest first. */
export function versionsOf(files: ListedFile[], isWithheld: (file: DeployedFile) => boolean): Versions[] {
  const groups = new Map<string, ListedFile[]>();
  for (const file of files) {
    const id = JSON.stringify([file.kind, file.resourceId, file.tenantId]);
    if (!groups.get(id)?.push(file)) groups.set(id, [file]);
  }
  return [...groups]
    .map(([id, all]) => {
      const kept = all.filter((one) => !isDeleted(one));
      const current = kept.find((one) => !one.isWithheld && !isWithheld(one)) ?? kept[0] ?? all[0]!;
      return { id, current, others: all.filter((one) => one !== current) };
    })
    .sort(
      ({ current: a }, { current: b }) =>
        Number(isDeleted(a)) - Number(isDeleted(b)) || nameOf(a).localeCompare(nameOf(b)),
    );
}

export const savedColumns = (what: string): Columns<DeployedFile> => [
  ['Key', (one) => one.resourceKey],
  [what, (one) => one.resourceId],
  ['Name', (one) => one.name],
  ['Version', (one) => one.version],
  ['Version tag', (one) => one.versionTag],
  ['File', (one) => one.resourceName],
  ['Tenant', (one) => one.tenantId],
  ['State', (one) => one.state],
  ['Deployed', (one) => one.deploymentTime],
  ['By', (one) => one.deployedBy],
];
