// The files of a request about a draft.
import type { Editing } from '../editing';
import { encodeFile } from '../encodeFile';

/** The draft comes first. */
export const filesOf = ({ draft, others, tenantId }: Editing) => ({
  files: [draft, ...others].map(encodeFile),
  tenantId,
});
