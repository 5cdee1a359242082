// Hiding a task from the inbox until its follow-up date, and taking that back.
import { call } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { zone } from '../../app/preferences';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { engineNow, when } from '../../ui/format';
import { claim } from './assignments';
import { me } from './identity';
import { lacksOn } from './permitted';
import { waitsFor } from './task';
import { fromField, TIME_INPUT, toField, typedTime } from './times';

/** Without the permission to update tasks, users can postpone only their own. */
const needsClaim = (task: Task) => !task.assignee && !!lacksOn(task, 'UPDATE');

function refusal(task: Task) {
  const isOwn = task.assignee === me() && !lacksOn(task, 'COMPLETE');
  const canBeOwn = !task.assignee && !lacksOn(task, 'CLAIM_AND_COMPLETE');
  return (isOwn || canBeOwn ? undefined : lacksOn(task, 'UPDATE')) ?? waitsFor(task);
}

/** @param followUpDate empty to remove it */
async function setFollowUp(task: Task, followUpDate: string) {
  const key = task.userTaskKey;
  if (!lacksOn(task, 'UPDATE')) return call('PATCH', `user-tasks/${key}`, { body: { changeset: { followUpDate } } });
  if (needsClaim(task)) await claim(task);
  return call('PUT', `tasks/${key}/follow-up-date`, { body: { followUpDate: followUpDate || null } });
}

export const PostponeButton = ({ task }: { task: Task }) => (
  <Button disabled={refusal(task)} onClick={() => show(<Postpone task={task} />)}>
    {t.postponement.postpone}
  </Button>
);

function Postpone({ task }: { task: Task }) {
  const today = toField(new Date(engineNow()).toISOString()).slice(0, 10);
  function confirm(form: HTMLFormElement) {
    const time = typedTime(String(new FormData(form).get('until')));
    if (Date.parse(time) <= engineNow()) throw new Error(t.postponement.needsFuture);
    return setFollowUp(task, time);
  }
  return (
    <Dialog
      title={t.postponement.title}
      confirm={t.postponement.postpone}
      done={t.postponement.done}
      onConfirm={confirm}
    >
      <Field
        label={t.postponement.until + (zone.get() === 'utc' ? ' (UTC)' : '')}
        hint={[t.postponement.hint, task.dueDate && t.postponement.due(when(task.dueDate))].filter(Boolean).join(' ')}
      >
        <input name="until" {...TIME_INPUT} defaultValue={toField(fromField(`${today}T08:00`, 1))} required />
      </Field>
      {needsClaim(task) && <p>{t.postponement.claims}</p>}
    </Dialog>
  );
}

export function PostponedNote({ task }: { task: Task }) {
  const { run, busy } = useCommand();
  return (
    <div class="task-locked">
      <span>{t.postponement.note(when(task.followUpDate))}</span>
      {task.implementation === 'USER_TASK' && (
        <Button
          disabled={refusal(task)}
          busy={busy}
          onClick={() => run(t.postponement.ended, () => setFollowUp(task, ''))}
        >
          {needsClaim(task) ? t.postponement.claimAndEnd : t.postponement.end}
        </Button>
      )}
    </div>
  );
}
