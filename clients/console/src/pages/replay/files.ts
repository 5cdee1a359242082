// The changed files that the user has chosen.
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
  const xml = new TextDecoder().decode(bytes);
  const content = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return {
    name: file.name,
    content,
    xml,
    processIds: /\.(dmn|form)$/i.test(file.name) ? [] : executableProcessIds(xml),
  };
}
