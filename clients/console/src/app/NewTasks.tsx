// Announces tasks that arrive while the user is not looking at the inbox: in the tab's title, and by a notification.
import { useEffect, useRef } from 'preact/hooks';
import { type Found, search } from '../api/client';
import type { Task } from '../api/types';
import { t } from '../i18n/strings';
import { useIdentity } from '../pages/tasks/identity';
import { nameOf, OPEN_STATES, processOf } from '../pages/tasks/task';
import { Field } from '../ui/Field';
import { address, go, to } from './address';
import { arrivals } from './arrivals';
import { useLive } from './live';
import { NO_MASKS } from './masks';
import { notify } from './notice';
import { taskAlerts } from './preferences';
import { store } from './store';
import { user } from './user';

const EVERY_MS = 20_000;
const MOST_TASKS = 200;
/** More tasks than this share one notification. */
const MOST_ALERTS = 3;

/** The keys of the new tasks that are still open. */
export const unseenTasks = store<string[]>([]);

const isLooking = () => address().path[0] === 'tasks' && document.hasFocus();
const canAlert = () => typeof Notification !== 'undefined' && window.isSecureContext;
const mayAlert = () => canAlert() && taskAlerts.get() === 'on' && Notification.permission === 'granted';

/** Tabs that announce the same task use the same tag, so the browser shows one notification. */
function showAlert(title: string, body: string, tag: string, link: string) {
  try {
    const notification = new Notification(title, { body, tag });
    notification.onclick = () => {
      window.focus();
      go(link);
      notification.close();
    };
  } catch {
    // Browsers on phones allow notifications only from a service worker. The title still has the number.
  }
}

function announce(tasks: Task[], who: string) {
  if (tasks.length > MOST_ALERTS) return showAlert(t.newTasks.many(tasks.length), '', 'tasks', to('tasks', { who }));
  for (const task of tasks) {
    const about = task.summary && task.summary !== NO_MASKS.mask ? task.summary : processOf(task);
    showAlert(t.newTasks.one(nameOf(task)), about, task.userTaskKey, to('tasks', { who, task: task.userTaskKey }));
  }
}

/** Without authentication, the user's tasks are those assigned to the name that they have entered. */
export function NewTasks() {
  const { name } = useIdentity();
  return name ? <Watch key={name} name={name} /> : null;
}

function Watch({ name }: { name: string }) {
  const before = useRef<Found<Task> | null>(null);
  async function read(signal: AbortSignal) {
    const hasAccount = user().name !== null;
    const filter = {
      state: { $in: OPEN_STATES },
      hasPostponement: false,
      ...(hasAccount ? { isForMe: true } : { assignee: name }),
    };
    const sort = [{ field: 'creationDate', order: 'DESC' } as const];
    const now = await search<Task>('tasks', { filter, sort, limit: MOST_TASKS, signal });
    const fresh = before.current && !isLooking() ? arrivals(before.current, now) : [];
    before.current = now;
    const isUnseen = (task: Task) => fresh.includes(task) || unseenTasks.get().includes(task.userTaskKey);
    const unseen = now.items.filter(isUnseen).map((task) => task.userTaskKey);
    if (String(unseen) !== String(unseenTasks.get())) unseenTasks.set(unseen);
    if (mayAlert()) announce(fresh, hasAccount ? 'me' : 'mine');
  }
  useLive(read, [], { concerns: () => false, everyMs: EVERY_MS, poll: true, whileHidden: true, quiet: true });
  useEffect(() => {
    const ended = new AbortController();
    const clear = () => isLooking() && unseenTasks.get().length > 0 && unseenTasks.set([]);
    for (const event of ['focus', 'hashchange']) window.addEventListener(event, clear, { signal: ended.signal });
    return () => {
      ended.abort();
      unseenTasks.set([]);
    };
  }, []);
  return null;
}

/** The setting. The browser asks for its permission when the user turns it on. */
export function AlertChoice() {
  if (!canAlert()) return null;
  async function choose(box: HTMLInputElement) {
    const isWanted = box.checked;
    const isOn = isWanted && (await Notification.requestPermission()) === 'granted';
    box.checked = isOn;
    taskAlerts.set(isOn ? 'on' : 'off');
    if (isWanted && !isOn) notify(t.newTasks.blocked, true);
  }
  return (
    <Field label={t.newTasks.setting} hint={t.newTasks.hint} inline>
      <input type="checkbox" defaultChecked={mayAlert()} onChange={(event) => void choose(event.currentTarget)} />
    </Field>
  );
}
