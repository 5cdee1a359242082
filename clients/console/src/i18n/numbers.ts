// Counts in the browser's locale.
import { LOCALES } from './locale';

const number = new Intl.NumberFormat(LOCALES);

export const count = (value: number) => number.format(value);

/** `1 instance`, `2,000 instances`. */
export const counted = (value: number, one: string, many = `${one}s`) => `${count(value)} ${value === 1 ? one : many}`;
