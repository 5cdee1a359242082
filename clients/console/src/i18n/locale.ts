// The browser's locales, which decide how dates and numbers are written.

function isValid(tag: string) {
  try {
    return Intl.getCanonicalLocales(tag).length > 0;
  } catch {
    // Some browsers pass on a system locale such as `en-US@posix`, which Intl rejects.
    return false;
  }
}

/** The preferred one first. */
export const LOCALES = [...(globalThis.navigator?.languages ?? []).filter(isValid), 'en-GB'];

/** `de` for `de-CH`. */
export const languageOf = (locale: string) => new Intl.Locale(locale).language;
