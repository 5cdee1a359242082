// Choosing the user who gets one task or many, with a warning if there is no such user.
import { useId, useState } from 'preact/hooks';
import { get, searchAll, unlessForbidden } from '../../api/client';
import type { Task, User } from '../../api/types';
import { useLive } from '../../app/live';
import { manage } from '../../app/needs';
import { may, user } from '../../app/user';
import { t } from '../../i18n/strings';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { lacksOn } from './permitted';
import { isOpen } from './task';

const MOST_USERS = 5000;

async function readUsers(signal: AbortSignal) {
  if (user().name === null || !may(manage('USER', 'READ'))) return [];
  return unlessForbidden(searchAll<User>('users', { signal }, MOST_USERS), []);
}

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

export function AssignDialog({ title, tasks, hint, done, onAssign }: Props) {
  const list = useId();
  const { data: users = [] } = useLive(readUsers, [], { concerns: () => false, quiet: true });
  const [text, setText] = useState('');
  const [unknown, setUnknown] = useState<string | null>(null);
  const assignee = text.trim();
  const isWarned = assignee === unknown;
  const names = new Map(tasks.flatMap((task) => task.candidateUsers).map((one): [string, string] => [one, '']));
  for (const { username, name } of users) names.set(username, name ?? '');
  const similar = [...names].find(
    (both) => both[0] !== assignee && both.some((one) => one.toLowerCase() === assignee.toLowerCase()),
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
        hint={`${hint ?? ''} ${names.get(assignee) ? t.task.chosenUser(names.get(assignee)!) : t.task.userHint}`.trim()}
        error={isWarned ? t.task.unknownUser(assignee, similar?.[0]) : null}
      >
        <input
          list={list}
          autocomplete="off"
          required
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      <datalist id={list}>
        {[...names].map(([username, name]) => (
          <option key={username} value={username} label={name ? `${name} (${username})` : undefined} />
        ))}
      </datalist>
    </Dialog>
  );
}
