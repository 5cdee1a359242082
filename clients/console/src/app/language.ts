// Which language a page is in. Only the task application is translated, and no page mixes two languages.
import { useLayoutEffect } from 'preact/hooks';
import { preferredLanguage, setLanguage } from '../i18n/strings';
import { places } from './entrance';
import { chosenLanguage } from './preferences';
import { useStore } from './store';

/** For the application shell, before it renders anything. `page` is undefined until the user signs in. */
export function useLanguage(page: string | undefined) {
  const chosen = useStore(chosenLanguage);
  const isTranslated = page === undefined || page === 'tasks' || places().every(([name]) => name === 'tasks');
  const language = !isTranslated ? 'en' : chosen === 'browser' ? preferredLanguage() : chosen;
  setLanguage(language);
  useLayoutEffect(() => void (document.documentElement.lang = language), [language]);
}
