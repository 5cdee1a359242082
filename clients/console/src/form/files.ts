// Files of which variables hold a reference.
import { post, request } from '../api/client';
import type { DocumentReference as Uploaded } from '../api/types';
import { t } from '../i18n/strings';
import { isObject } from './values';

/** A reference in a variable, which a process may have written without the optional parts. */
export type DocumentReference = Pick<Uploaded, 'documentId'> &
  Partial<Pick<Uploaded, 'storeId' | 'contentHash'> & { metadata: Partial<Uploaded['metadata']> }>;

/** The references in a value that is one, or a list of them. */
export const documentsIn = (value: unknown) =>
  [value].flat().filter((one): one is DocumentReference => isObject(one) && typeof one.documentId === 'string');

let task: string | null = null;

/**
 * Has files go through a task, which opens its own to users without a permission on documents. The console shows one
 * task at a time.
 *
 * @returns what ends this
 */
export function keepFilesWith(taskKey: string) {
  task = taskKey;
  return () => {
    if (task === taskKey) task = null;
  };
}

const documents = () => (task ? `tasks/${task}/documents` : 'documents');

/** So that a second try at a command does not send its files again. */
const uploaded = new WeakMap<File, DocumentReference>();

/** @param tenantId the only tenant that gets the file. That of a task's file is known to the server */
export async function upload(file: File, tenantId?: string) {
  const body = new FormData();
  if (tenantId) body.append('metadata', JSON.stringify({ tenantId }));
  body.append('file', file, file.name);
  // A start form can be open in front of a task, which must not own its files.
  const path = tenantId ? 'documents' : documents();
  const reference =
    uploaded.get(file) ??
    (await post<DocumentReference>(path, body).catch((cause: Error) => {
      throw new Error(t.form.notUploaded(file.name, cause.message), { cause });
    }));
  uploaded.set(file, reference);
  return reference;
}

/** Asks this server, whatever address the reference may name: the user's authorization goes along. */
export function fetchDocument({ documentId, storeId, contentHash }: DocumentReference, signal?: AbortSignal) {
  const query = new URLSearchParams({ ...(storeId ? { storeId } : {}), ...(contentHash ? { contentHash } : {}) });
  return request('GET', `${documents()}/${encodeURIComponent(documentId)}?${query}`, { accept: '*/*', signal });
}
