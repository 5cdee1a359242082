// A file in the editor, and where it came from.
import { type Content, encode } from '../../api/encoding';
import { to } from '../../app/address';
import { outlineOf } from '../../diagram/outline';
import type { Kind } from '../../editor/editing';

/** The deployed version that a file was opened from. */
export interface Version {
  key: string;
  number: number;
}

export interface ModelFile {
  /** Identifies its draft. */
  id: string;
  kind: Kind;
  name: string;
  tenantId: string;
  /** With its unsaved changes. */
  text: string;
  /** What the changes started from. */
  base: Content;
  /** For a file of `skep dev`: the folder's path, and the hash of `base`. */
  folder?: { path: string; hash: string };
  version?: Version;
  /** What the editor could not keep of `base`. */
  loss?: string;
}

export const KINDS: Record<Kind, { label: string; parameter: string }> = {
  bpmn: { label: 'Process', parameter: 'process' },
  dmn: { label: 'Decision', parameter: 'decision' },
  form: { label: 'Form', parameter: 'form' },
};
export const ALL_KINDS = Object.keys(KINDS) as Kind[];

export function kindOf(name: string) {
  const ending = name.toLowerCase().replace(/^.*\./s, '');
  return ending === 'xml' ? 'bpmn' : ALL_KINDS.find((kind) => kind === ending);
}

/** Whether it has content that is neither in the folder nor deployed. */
export const isChanged = (file: ModelFile) => file.text !== file.base.text || !(file.folder ?? file.version);

export const bytesOf = (file: ModelFile) => encode(file.text, file.base);

/** `set` names the file whose set stays open; see `setNameOf`. */
export const linkOfVersion = (kind: Kind, key: string, set?: string) =>
  to('editor', { [KINDS[kind].parameter]: key, set });

export function linkOf(file: ModelFile, set?: string) {
  if (file.folder) return to('editor', { file: file.name });
  if (file.version && !isChanged(file)) return linkOfVersion(file.kind, file.version.key, set);
  return to('editor', { draft: file.id, set });
}

/** The IDs under which it is deployed: of its executable processes, its decision requirements, or its form. */
export const idsOf = (file: Pick<ModelFile, 'kind' | 'text'>) => outlineOf(file).ids;

export const decisionIdsOf = (file: ModelFile) => outlineOf(file).defines.map((one) => one.id);
