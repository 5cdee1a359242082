// Keeps the user's permissions in sync with the server, which sends no event when they change.
import { get } from '../api/client';
import type { CurrentUser } from '../api/types';
import { useLive } from './live';
import { currentUser, userOf } from './user';

export function FollowRights() {
  useLive(
    async (signal) => {
      const now = await userOf(await get<CurrentUser>('authentication/me', signal));
      const before = currentUser.get();
      const hasChanged = now.name === before.name && JSON.stringify(now) !== JSON.stringify(before);
      if (hasChanged && !signal.aborted) currentUser.set(now);
    },
    [],
    { concerns: () => false, everyMs: 30_000, quiet: true },
  );
  return null;
}
