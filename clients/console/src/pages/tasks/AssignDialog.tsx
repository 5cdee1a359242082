// Choosing the user who gets one task or many, with a warning if there is no such user.
import { useState } from 'preact/hooks';
import { get, unlessForbidden } from '../../api/client';
import type { Task } from '../../api/types';
import { useLive } from '../../app/live';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { displayName, findUsers, mayFindUsers, UserName, useUserNames } from '../../ui/UserName';
import { lacksOn } from './permitted';
import { isOpen } from './task';

/** The server knows it also if the caller may not list users. It says no if users can exist without being stored. */
async function isUnknown(assignee: string, tasks: Task[]) {
  if (user().name === null) return false;
  for (const task of tasks.filter((one) => isOpen(one) && !lacksOn(one, 'UPDATE'))) {
    const path = `tasks/${task.userTaskKey}?proposedAssignee=${encodeURIComponent(assignee)}`;
    const found = await unlessForbidden(get<Task>(path), null);
    if (found) return found.hasUnknownAssignee;
  }
  return false;
}

interface Props {
  title: string;
  tasks: Task[];
  hint?: string | null;
  done?: string;
  onAssign(assignee: string): Promise<unknown>;
}

/** The users whose names contain a text: the candidates of the tasks, and those that the server finds. */
function useUsers(text: string, tasks: Task[]) {
  const { data } = useLive(async (signal) => (mayFindUsers() ? findUsers(text, signal) : undefined), [text], {
    concerns: () => false,
    quiet: true,
    keep: true,
  });
  useUserNames();
  const all = new Set([
    ...tasks.flatMap((task) => task.candidateUsers),
    ...(data?.items ?? []).map((one) => one.username),
  ]);
  const matches = (username: string) =>
    `${displayName(username)} ${username}`.toLowerCase().includes(text.toLowerCase());
  return { users: [...all].filter(matches), hasMore: !!data?.hasMore };
}

export function AssignDialog({ title, tasks, hint, done, onAssign }: Props) {
  const [typed, setTyped] = useState('');
  const [picked, setPicked] = useState<string | null>(null);
  const [unknown, setUnknown] = useState<string | null>(null);
  const text = typed.trim();
  const { users, hasMore } = useUsers(text, tasks);
  const [named, namesake] = users.filter((one) => displayName(one) === text);
  const assignee = picked ?? (named && !namesake && !users.includes(text) ? named : text);
  const isWarned = assignee === unknown;
  const similar = users.find(
    (one) => one !== assignee && [one, displayName(one)].some((name) => name.toLowerCase() === assignee.toLowerCase()),
  );

  async function confirm() {
    if (!assignee) throw new Error(t.task.userRequired);
    if (!isWarned && (await isUnknown(assignee, tasks))) {
      setUnknown(assignee);
      return false;
    }
    await onAssign(assignee);
    return true;
  }

  return (
    <Dialog
      title={title}
      confirm={isWarned ? t.task.assignAnyway : t.task.assign}
      done={done}
      danger={isWarned}
      onConfirm={confirm}
    >
      <Field
        label={t.task.user}
        hint={`${hint ?? ''} ${users.length ? t.task.userSearchHint : t.task.userHint}`.trim()}
        error={isWarned ? t.task.unknownUser(assignee, similar) : null}
      >
        <input
          autocomplete="off"
          value={typed}
          onInput={({ currentTarget }) => (setTyped(currentTarget.value), setPicked(null))}
        />
      </Field>
      {users.length > 0 && (
        <div class="user-choices" role="radiogroup" aria-label={t.task.matchingUsers}>
          {users.map((username) => (
            <label key={username} class="user-text">
              <input
                type="radio"
                name="assignee"
                checked={username === assignee}
                onChange={() => setPicked(username)}
              />
              <span>
                <UserName id={username} withLogin />
              </span>
            </label>
          ))}
        </div>
      )}
      {hasMore && <p class="hint">{t.task.moreUsers}</p>}
    </Dialog>
  );
}
