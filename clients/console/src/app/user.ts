// The user's identity and permissions. Pages render only once these are known, and again when the user changes.
import { searchAll, unlessForbidden } from '../api/client';
import type { Authorization, CurrentUser } from '../api/types';
import { t } from '../i18n/strings';
import { COMPLETE_TASKS, type Need, type Role } from './needs';
import { store } from './store';

export interface User {
  /** Null if authentication is disabled. */
  name: string | null;
  displayName?: string;
  /** Skep's four, and those of the directory. */
  roles: string[];
  groups: string[];
  /** Whether the identity provider has omitted the groups because there are too many. */
  groupOverage?: boolean;
  canChangePassword?: boolean;
  tenants: string[];
  /** The parts of the console that are open to them, or `*`. */
  components: string[];
  /** Their own and the inherited ones. */
  authorizations: Authorization[];
}

const NOBODY: User = { name: null, roles: [], groups: [], tenants: [], components: [], authorizations: [] };

export const currentUser = store(NOBODY);
export const user = currentUser.get;

export async function userOf(me: CurrentUser): Promise<User> {
  const { username, clientId, roles = [], groups = [], authorizedComponents = ['*'], authentication } = me;
  const tenants = (me.tenants ?? []).map((one) => one.tenantId);
  if (authentication ? authentication === 'none' : username === 'anonymous' && !roles.length)
    return { ...NOBODY, roles: ['administer'], groups, tenants, components: ['*'] };
  const authorizations = roles.includes('administer')
    ? []
    : await unlessForbidden(searchAll<Authorization>('authentication/me/authorizations', {}, Infinity), []);
  const name = username ?? clientId ?? '';
  const displayName = me.displayName ?? name;
  const { groupOverage, canChangePassword } = me;
  return {
    name,
    displayName,
    roles,
    groups,
    groupOverage,
    canChangePassword,
    tenants,
    components: authorizedComponents,
    authorizations,
  };
}

const INCLUDED_IN: Record<Role, string[]> = {
  look: ['look', 'operate', 'administer'],
  work: ['work', 'operate', 'administer'],
  operate: ['operate', 'administer'],
  administer: ['administer'],
};

const hasRole = (role: Role) => user().roles.some((own) => INCLUDED_IN[role].includes(own));

/** Whether the user has only Skep's four roles, so that a refusal is best explained by naming a role. */
export const goesByRoles = () => !user().authorizations.length && (hasRole('look') || hasRole('work'));

const granting = ({ type, permissions }: Need) =>
  user().authorizations.filter(
    (one) => one.resourceType === type && permissions.some((each) => one.permissionTypes.includes(each)),
  );

/** On the resource with this id; on all with `*`; on any without one. */
export function may(need: Role | Need, id?: string): boolean {
  if (typeof need === 'string') return hasRole(need);
  const isOn = ({ resourceId }: Authorization) => id === undefined || resourceId === '*' || resourceId === id;
  return hasRole(need.role) || granting(need).some(isOn);
}

/** Why the user may not, or undefined if they may: for a button's `disabled`. */
export function lacks(need: Role | Need, id?: string) {
  if (may(need, id)) return undefined;
  if (typeof need === 'string' || goesByRoles())
    return t.shell.lacks(t.shell.theRole([typeof need === 'string' ? need : need.role]));
  return t.shell.lacks(t.shell.thePermission(named(need, id)));
}

/** Such as `READ on USER “ada”`. */
export const named = ({ type, permissions }: Need, id?: string) =>
  `${permissions.join(' or ')} on ${type}${id && id !== '*' ? ` “${id}”` : ''}`;

export const hasComponent = (name: string) => user().components.some((one) => one === '*' || one === name);

/** Whether there can be a task that the user may complete. */
export const doesTasks = () => COMPLETE_TASKS.some((need) => may(need));
