// The changed files that the user has chosen.

export interface ChangedFile {
  name: string;
  /** Base64. */
  content: string;
  xml: string;
  /** The executable processes in it. */
  processIds: string[];
}

function processIdsOf(xml: string) {
  const processes = new DOMParser().parseFromString(xml, 'application/xml').getElementsByTagNameNS('*', 'process');
  return [...processes].filter((one) => one.getAttribute('isExecutable') === 'true').map((one) => one.id);
}

export async function readFile(file: File): Promise<ChangedFile> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const xml = new TextDecoder().decode(bytes);
  const content = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return { name: file.name, content, xml, processIds: processIdsOf(xml) };
}
