// Editors and panels work on text with `\n` and the declared encoding UTF-8. A file keeps its own encoding, byte order
// mark and line ends.

export type Bytes = Uint8Array<ArrayBuffer>;

/** A file's bytes, and the text that stands for them. */
export interface Content {
  bytes: Bytes;
  text: string;
}

const DECLARATION = /^(<\?xml\s[^>]*?encoding\s*=\s*["'])([\w.:-]+)/;

const binary = (bytes: Uint8Array) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

export const toBase64 = (bytes: Bytes) => btoa(binary(bytes));
export const fromBase64 = (text: string) => Uint8Array.from(atob(text), (one) => one.charCodeAt(0));

function encodingOf(bytes: Bytes) {
  const start = binary(bytes.subarray(0, 200));
  if (start.startsWith('\xFF\xFE') || start.startsWith('<\0')) return 'utf-16le';
  if (start.startsWith('\xFE\xFF') || start.startsWith('\0<')) return 'utf-16be';
  const declared = DECLARATION.exec(start)?.[2]?.toLowerCase() ?? 'utf-8';
  // A declaration that can be read as ASCII is not in UTF-16.
  return /^utf-?(8|16)/.test(declared) ? 'utf-8' : declared;
}

/** With the byte order mark and the line ends of the file. */
function rawText(bytes: Bytes, encoding: string) {
  // Browsers take both for windows-1252, and the server does not.
  if (/^(iso[-_]?8859[-_]1|latin-?1)$/.test(encoding)) return binary(bytes);
  if (/^(us-)?ascii$/.test(encoding) && bytes.some((byte) => byte > 127)) throw new TypeError();
  return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
}

/** Throws if the bytes are not valid in their encoding, since saving would then replace characters. */
export function decode(bytes: Bytes): Content {
  const encoding = encodingOf(bytes);
  try {
    const text = rawText(bytes, encoding)
      .replace(/^\uFEFF/, '')
      .replaceAll('\r\n', '\n');
    return { bytes, text: encoding === 'utf-8' ? text : text.replace(DECLARATION, '$1UTF-8') };
  } catch {
    throw new Error(`The file cannot be read as ${encoding.toUpperCase()} text.`);
  }
}

export const fromText = (text: string): Content => ({ bytes: new TextEncoder().encode(text), text });

function inUtf16(text: string, isLittleEndian: boolean) {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let at = 0; at < text.length; at++) view.setUint16(at * 2, text.charCodeAt(at), isLittleEndian);
  return new Uint8Array(view.buffer);
}

/** Browsers cannot write these encodings. A character that is not a single byte in it becomes a character reference. */
function inLegacyEncoding(text: string, encoding: string) {
  const known = new Map<string, string>();
  for (let byte = 128; byte < 256; byte++) {
    try {
      known.set(rawText(Uint8Array.of(byte), encoding), String.fromCharCode(byte));
    } catch {
      // This byte is no character by itself.
    }
  }
  const written = text.replace(/\P{ASCII}/gu, (one) => known.get(one) ?? `&#${one.codePointAt(0)};`);
  return Uint8Array.from(written, (one) => one.charCodeAt(0));
}

/** A line that `before` has too keeps its end, and others get the most frequent one. */
function withLineEnds(text: string, before: string) {
  const linesOf = (whole: string) => whole.split('\n').slice(0, -1);
  const bare = (line: string) => line.replace(/\r$/, '');
  const lines = linesOf(before);
  const usual = lines.filter((line) => line.endsWith('\r')).length > lines.length / 2 ? '\r' : '';
  const spellings = new Map<string, string[]>();
  for (const line of lines.reverse()) if (!spellings.get(bare(line))?.push(line)) spellings.set(bare(line), [line]);
  const written = linesOf(text).map((line) => spellings.get(bare(line))?.pop() ?? bare(line) + usual);
  return [...written, text.slice(text.lastIndexOf('\n') + 1)].join('\n');
}

/** The bytes of `text` in the format of `original`. They are the original's if the text is. */
export function encode(text: string, original: Content): Bytes {
  if (text === original.text) return original.bytes;
  const encoding = encodingOf(original.bytes);
  const before = rawText(original.bytes, encoding);
  const mark = before.startsWith('\uFEFF') ? '\uFEFF' : '';
  const declared = DECLARATION.exec(before.slice(mark.length))?.[2];
  let written = text;
  if (encoding !== 'utf-8' && declared) {
    const declaration = `<?xml version="1.0" encoding="${declared}"?>\n`;
    written = DECLARATION.test(text)
      ? text.replace(DECLARATION, `$1${declared}`)
      : declaration + text.replace(/^<\?xml\s.*?\?>\s*/s, '');
  } else if (encoding !== 'utf-8') {
    written = text.replace(DECLARATION, '$1UTF-16');
  }
  written = withLineEnds(mark + written, before);
  if (encoding === 'utf-8') return new TextEncoder().encode(written);
  return encoding.startsWith('utf-16')
    ? inUtf16(written, encoding === 'utf-16le')
    : inLegacyEncoding(written, encoding);
}
