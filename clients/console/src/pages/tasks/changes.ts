// What has changed in a task's variables since they were shown.
import { isObject, isSame, valueAt, type Variables } from '../../form/values';
import { withoutOverrides } from '../../i18n/direction';
import { t } from '../../i18n/strings';

export interface Change {
  /** A variable, or a member of one: `order.amount`. */
  name: string;
  /** Undefined if it did not exist. */
  before: unknown;
  /** Undefined if it is gone. */
  now: unknown;
  /** Whether the user has changed it too. Their value is kept then. */
  isEntered: boolean;
}

const namesOf = (...objects: Variables[]) => [...new Set(objects.flatMap(Object.keys))];

/**
 * @param entered the variables that the user has changed
 * @param isShown by the name of a variable
 */
export function changesOf(before: Variables, now: Variables, entered: Variables, isShown: (name: string) => boolean) {
  function compare(path: string[]): Change[] {
    const [was, is, own] = [before, now, entered].map((all) => valueAt(all, path));
    if (isSame(was, is)) return [];
    if (isObject(was) && isObject(is)) return namesOf(was, is).flatMap((name) => compare([...path, name]));
    return [{ name: path.join('.'), before: was, now: is, isEntered: own !== undefined && !isSame(own, was) }];
  }
  return namesOf(before, now)
    .filter(isShown)
    .flatMap((name) => compare([name]));
}

/** The user's entries on top of the current values: a member that they have left as it was gets its new value. */
export function rebased(entered: Variables, before: Variables, now: Variables): Variables {
  const merge = (own: unknown, was: unknown, is: unknown): unknown => {
    if (isSame(own, was)) return is;
    return isObject(own) && isObject(was) && isObject(is) ? { ...is, ...rebased(own, was, is) } : own;
  };
  const merged = Object.keys(entered).map((name) => [
    name,
    merge(entered[name], valueAt(before, [name]), valueAt(now, [name])),
  ]);
  return Object.fromEntries(merged.filter(([, value]) => value !== undefined));
}

const MOST_CHARACTERS = 300;

/** Both values of a change as texts. Long ones are cut so that their first difference is shown. */
export function excerptsOf({ before, now }: Change) {
  const [was = '', is = ''] = [before, now].map((value) => withoutOverrides(JSON.stringify(value) ?? t.changes.notSet));
  let same = 0;
  while (same < was.length && was[same] === is[same]) same++;
  const isLong = Math.max(was.length, is.length) > MOST_CHARACTERS;
  const from = isLong ? Math.max(0, same - MOST_CHARACTERS / 2) : 0;
  const to = from + MOST_CHARACTERS;
  const cut = (text: string) => (from ? '…' : '') + text.slice(from, to) + (text.length > to ? '…' : '');
  return { before: cut(was), now: cut(is) };
}
