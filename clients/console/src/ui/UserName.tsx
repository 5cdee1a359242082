// Shows users by their display names. Responses that name users bring these names, so no directory permission is needed.
import { get } from '../api/client';
import type { TaskAssignees } from '../api/types';
import { UPDATE_TASKS } from '../app/needs';
import { store, useStore } from '../app/store';
import { currentUser, may, user } from '../app/user';

/** By username. An empty name means that the user has none, or that it has been requested. */
const names = new Map<string, string>();
const changes = store(0);
let owner = user().name;

currentUser.subscribe(() => {
  if (user().name !== owner) names.clear();
  owner = user().name;
});

export function rememberNames(users: Iterable<[username: string, name: string | null | undefined]>) {
  let hasChanged = false;
  for (const [username, name] of users) {
    hasChanged ||= (names.get(username) ?? '') !== (name ?? '');
    names.set(username, name ?? '');
  }
  if (hasChanged) changes.set(changes.get() + 1);
}

export const mayFindUsers = () => user().name !== null && UPDATE_TASKS.some((need) => may(need));

/** The users to whom tasks can be assigned, by a part of their names. Requires `mayFindUsers`. */
export async function findUsers(text: string, signal?: AbortSignal) {
  const found = await get<TaskAssignees>(`task-assignees?text=${encodeURIComponent(text)}`, signal);
  rememberNames(found.items.map(({ username, name }) => [username, name]));
  return found;
}

/** Falls back to the username. A component that calls it needs `useUserNames`, because a name may arrive later. */
export function displayName(username: string) {
  if (username === user().name) return user().displayName || username;
  if (!names.has(username) && mayFindUsers()) {
    names.set(username, '');
    findUsers(username).catch(() => undefined);
  }
  return names.get(username) || username;
}

/** The usernames whose display names are known. */
export const knownUsers = () => [...names].filter(([, name]) => name).map(([username]) => username);

export const useUserNames = () => void useStore(changes);

interface Props {
  id: string;
  /** The display name, if the response has it. */
  name?: string | null;
  /** Shows the username beside the name, instead of in a tooltip. */
  withLogin?: boolean;
}

export function UserName({ id, name, withLogin }: Props) {
  useUserNames();
  const shown = name || displayName(id);
  if (shown === id) return <>{id}</>;
  if (!withLogin) return <span title={id}>{shown}</span>;
  return (
    <>
      {shown} <span class="quiet">({id})</span>
    </>
  );
}
