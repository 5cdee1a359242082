// What a user has chosen, kept by the browser.
import { store } from './store';

/** One of the choices, at first the first. */
function preference<const T extends string>(name: string, choices: [T, ...T[]]) {
  const chosen = store<T>(choices[0]);
  try {
    chosen.set(choices.find((one) => one === localStorage.getItem(name)) ?? choices[0]);
    chosen.subscribe(() => localStorage.setItem(name, chosen.get()));
  } catch {
    // The browser keeps nothing for this page: a choice lasts as long as the tab.
  }
  return chosen;
}

/** As CSS's `color-scheme` has it. */
export const theme = preference('skep-theme', ['light dark', 'light', 'dark']);

/** In which times are shown. */
export const zone = preference('skep-zone', ['local', 'utc']);

/** Of saved lists. `browser` is German if the browser's locale is German with a decimal comma. */
export const csvFormat = preference('skep-csv', ['browser', 'standard', 'german']);

export const sidebar = preference('skep-sidebar', ['expanded', 'collapsed']);

/** Of the task application. */
export const chosenLanguage = preference('skep-language', ['browser', 'en', 'de']);

/** Whether the browser announces new tasks, if the user has also given it the permission. */
export const taskAlerts = preference('skep-task-alerts', ['off', 'on']);
