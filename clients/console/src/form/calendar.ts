// A month to pick a day from, with the names and the first day of the week of the browser's locale.
import flatpickr from 'flatpickr';
import { LOCALES } from '../i18n/locale';
import { dayOf } from './entries';

type Names = flatpickr.CustomLocale;
type Week = { firstDay: number };

const format = (options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat(LOCALES, { ...options, calendar: 'gregory', numberingSystem: 'latn' }).format;

function names(): Names {
  // The year 2023 begins with a Sunday, as the lists of flatpickr do.
  const days = Array.from({ length: 7 }, (_, day) => new Date(2023, 0, day + 1));
  const months = Array.from({ length: 12 }, (_, month) => new Date(2023, month));
  const both = (dates: Date[], part: 'weekday' | 'month') => ({
    shorthand: dates.map(format({ [part]: 'short' })),
    longhand: dates.map(format({ [part]: 'long' })),
  });
  const locale = new Intl.Locale(LOCALES[0]!) as unknown as { getWeekInfo?(): Week; weekInfo?: Week };
  // Not all browsers know it. Those that do not get Monday, as in ISO 8601.
  const { firstDay } = locale.getWeekInfo?.() ?? locale.weekInfo ?? { firstDay: 1 };
  return { weekdays: both(days, 'weekday'), months: both(months, 'month'), firstDayOfWeek: firstDay % 7 } as Names;
}

/** Draws it into the element, and gives what removes it. Days are such as `2027-03-04`. */
export function drawCalendar(
  element: HTMLElement,
  day: string | null,
  allowsPast: boolean,
  onPick: (day: string) => void,
) {
  // flatpickr rewrites the text of its input, so it does not get the field's.
  const input = element.appendChild(Object.assign(document.createElement('input'), { type: 'text' }));
  input.style.display = 'none';
  const inWords = format({ dateStyle: 'long' });
  const calendar = flatpickr(input, {
    inline: true,
    disableMobile: true,
    locale: names(),
    defaultDate: day ? new Date(`${day}T12:00`) : undefined,
    minDate: allowsPast ? undefined : 'today',
    formatDate: (date) => inWords(date),
    onChange: ([date]) => date && onPick(dayOf(date)),
  });
  calendar.calendarContainer.classList.add('open');
  return () => calendar.destroy();
}

/** Moves the focus to the selected day of the calendar in the element, or else to today or the first that can be picked. */
export function focusDay(element: HTMLElement) {
  const days = ['.selected', '.today', ':not(.flatpickr-disabled, .prevMonthDay)'];
  days
    .map((which) => element.querySelector<HTMLElement>(`.flatpickr-day${which}`))
    .find(Boolean)
    ?.focus();
}
