// Which variables are masked for the user.
import { get } from '../api/client';

export interface Masks {
  /** Patterns of names, in which `*` is any text and `?` one character. */
  variables: string[];
  /** What the server gives in place of a value. */
  mask: string;
  /** What happens to a value that the user sends for one of them. Older gateways do not say, and allow it. */
  overwrite?: 'ALLOW' | 'IGNORE' | 'REJECT';
}

export const NO_MASKS: Masks = { variables: [], mask: '[masked]' };

export const CANNOT_REPLACE = 'This value is masked for you, and you cannot change it.';

export const readMasks = (signal?: AbortSignal) => get<Masks>('personal-data/masks', signal);

function toRegExp(pattern: string) {
  const source = pattern.replace(/\\?[^]/gu, (part) =>
    part === '*' ? '[^]*' : part === '?' ? '[^]' : `\\u{${[...part].at(-1)!.codePointAt(0)!.toString(16)}}`,
  );
  return new RegExp(`^${source}$`, 'u');
}

export const isMasked = ({ variables }: Masks, name: string) => variables.some((one) => toRegExp(one).test(name));

export const mayReplace = ({ overwrite = 'ALLOW' }: Masks) => overwrite === 'ALLOW';
