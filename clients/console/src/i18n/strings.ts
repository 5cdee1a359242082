// The strings of the task application in the language of the current page.
import { de } from './de';
import { en, type Strings } from './en';
import { languageOf, LOCALES } from './locale';

const CATALOGUES = { en, de };
export type Language = keyof typeof CATALOGUES;

/** Each in its own language, so that users find theirs. */
export const LANGUAGE_NAMES: Record<Language, string> = { en: 'English', de: 'Deutsch' };

export let language: Language = 'en';

/** Read it while rendering or handling an event. A constant of a module would stay English. */
export let t: Strings = en;

/** The first of the locales for which there is a catalogue, or else English. */
export const preferredLanguage = (locales = LOCALES) =>
  locales.map(languageOf).find((one): one is Language => Object.hasOwn(CATALOGUES, one)) ?? 'en';

/** The application shell calls this before it renders a page. */
export function setLanguage(next: Language) {
  language = next;
  t = CATALOGUES[next];
}

/** The entry for a key that is only known at run time, or else the key itself. */
export const lookUp = (strings: Record<string, string>, key: string) =>
  Object.hasOwn(strings, key) ? strings[key]! : key;
