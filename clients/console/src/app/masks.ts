// Which variables are masked for the user.
import { get } from '../api/client';
import type { Masks } from '../api/types';

export const NO_MASKS: Masks = { variables: [], mask: '[masked]', overwrite: 'ALLOW' };

export const readMasks = (signal?: AbortSignal) => get<Masks>('personal-data/masks', signal);

function toRegExp(pattern: string) {
  const source = pattern.replace(/\\?[^]/gu, (part) =>
    part === '*' ? '[^]*' : part === '?' ? '[^]' : `\\u{${[...part].at(-1)!.codePointAt(0)!.toString(16)}}`,
  );
  return new RegExp(`^${source}$`, 'u');
}

export const isMasked = ({ variables }: Masks, name: string) => variables.some((one) => toRegExp(one).test(name));

/** Also true for a copy that an input mapping has made, which can have any name but has the mask as its value. */
export const isHiddenValue = (masks: Masks, name: string, value: unknown) =>
  isMasked(masks, name) || (masks.variables.length > 0 && value === masks.mask);

export const mayReplace = ({ overwrite = 'ALLOW' }: Masks) => overwrite === 'ALLOW';
