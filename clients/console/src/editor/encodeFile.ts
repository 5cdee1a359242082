import type { ReplayFile } from '../api/types';
import type { TextFile } from './editing';

/** A file for the routes of drafts and replays: UTF-8 in Base64, whatever encoding its XML declaration names. */
export function encodeFile({ name, text }: TextFile): ReplayFile {
  const bytes = new TextEncoder().encode(text.replace(/^(<\?xml[^>]*?encoding\s*=\s*)(["'])[^"']*\2/, '$1"UTF-8"'));
  return { name, content: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) };
}
