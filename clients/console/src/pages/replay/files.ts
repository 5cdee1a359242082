// The changed files that the user has chosen.
import { decode, toBase64 } from '../../api/encoding';
import { executableProcessIds } from '../../diagram/model';

export interface ChangedFile {
  name: string;
  /** Base64. */
  content: string;
  xml: string;
  /** The executable processes in it. */
  processIds: string[];
}

export async function readFile(file: File): Promise<ChangedFile> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const xml = decode(bytes).text;
  return {
    name: file.name,
    content: toBase64(bytes),
    xml,
    processIds: /\.(dmn|form)$/i.test(file.name) ? [] : executableProcessIds(xml),
  };
}
