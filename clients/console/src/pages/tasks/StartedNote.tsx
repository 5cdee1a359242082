// Leads the user from a process that they have started to its first task for them.
import { useEffect } from 'preact/hooks';
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { Task } from '../../api/types';
import { address, changed, go } from '../../app/address';
import { useLive } from '../../app/live';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { me } from './identity';
import { lacksOn } from './permitted';

/** After this time, a task that opens by itself would come as a surprise. */
const WAIT_MS = 30_000;

export interface Started {
  name: string;
  processInstanceKey: string;
}

function isForMe(task: Task) {
  const { assignee, candidateUsers, candidateGroups } = task;
  if (assignee) return assignee === me();
  const isForAnybody = !candidateUsers.length && !candidateGroups.length;
  const isCandidate = candidateUsers.includes(me()) || candidateGroups.some((group) => user().groups.includes(group));
  return (isForAnybody || isCandidate) && !lacksOn(task, 'CLAIM_AND_COMPLETE');
}

async function findTask(key: string, signal: AbortSignal) {
  const filter = { state: 'CREATED', $or: [{ processInstanceKey: key }, { rootProcessInstanceKey: key }] };
  const { items } = await search<Task>('tasks', { filter, sort: [{ field: 'creationDate' }], signal });
  return items.find(isForMe);
}

/** `onEnd` is called when the task opens, when the user goes elsewhere, or when none has come in time. */
export function StartedNote({ started, onEnd }: { started: Started; onEnd: () => void }) {
  const key = started.processInstanceKey;
  const { data: task } = useLive((signal) => findTask(key, signal), [key], {
    concerns: about('user-tasks'),
    everyMs: 1000,
    poll: true,
    quiet: true,
  });
  useEffect(() => {
    const timer = setTimeout(onEnd, WAIT_MS);
    addEventListener('hashchange', onEnd);
    return () => {
      clearTimeout(timer);
      removeEventListener('hashchange', onEnd);
    };
  }, [key]);
  useEffect(() => void (task && go(changed(address(), { task: task.userTaskKey }))), [task?.userTaskKey]);
  return (
    <p class="task-locked user-text" role="status">
      {t.start.waiting(started.name)}
    </p>
  );
}
