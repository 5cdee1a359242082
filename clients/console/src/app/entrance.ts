// Which pages are open to the user.
import { t } from '../i18n/strings';
import { type Route, ROUTES } from './routes';
import { doesTasks, goesByRoles, hasComponent, may, named, user } from './user';

const hasNeed = (route: Route) => route.needs.some((need) => may(need));

function hasPart({ component = 'operate' }: Route) {
  if (hasComponent(component)) return true;
  // Otherwise a user who works on tasks and has no other page would have no page at all.
  return component === 'tasklist' && doesTasks() && !all().some(isOtherAndOpen);
}

const all = () => [...ROUTES.values()];
const isOtherAndOpen = (route: Route): boolean => route.component !== 'tasklist' && isOpen(route);
const isOpen = (route: Route) => hasNeed(route) && hasPart(route);

/** Whether a link to the page of this name leads anywhere. */
export const mayOpen = (name: string) => isOpen(ROUTES.get(name)!);

/** Whether the user has the inbox, and may complete tasks in it. */
export const worksOnTasks = () => mayOpen('tasks') && doesTasks();

/** The pages of the navigation, by their names. */
export const places = () =>
  [...ROUTES].filter(([, route]) => !route.under && isOpen(route) && !(route.needsAccounts && user().name === null));

/** The start page of a user without the overview; undefined if the user has the overview, or no page at all. */
export const landing = () => places()[0]?.[0] || undefined;

/** What the page requires and the user lacks, such as `the role “look”`; undefined if it is open. */
export function requiredFor(route: Route) {
  if (isOpen(route)) return undefined;
  if (goesByRoles()) {
    const roles = new Set(route.needs.map((need) => (typeof need === 'string' ? need : need.role)));
    return t.shell.theRole([...roles]);
  }
  const first = route.needs.find((need) => typeof need !== 'string');
  const lacking = [
    !hasNeed(route) && (first ? t.shell.thePermission(named(first)) : t.shell.theRole([String(route.needs[0])])),
    !hasPart(route) && t.shell.theComponent(route.component ?? 'operate'),
  ];
  return lacking.filter(Boolean).join(` ${t.shell.and} `);
}
