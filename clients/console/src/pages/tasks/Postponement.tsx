// Hiding a task from the user's own lists for a while, and taking that back.
import { call } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { zone } from '../../app/preferences';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { engineNow, when } from '../../ui/format';
import { unlessOvertaken } from './assignments';
import { me } from './identity';
import { lacksOn } from './permitted';
import { isLate, waitsFor } from './task';
import { fromField, TIME_INPUT, toField, typedTime } from './times';

const path = (task: Task) => `tasks/${task.userTaskKey}/postponement`;

const isInOwnLists = (task: Task) => (!task.assignee || task.assignee === me()) && !lacksOn(task, 'COMPLETE');

export const PostponeButton = ({ task }: { task: Task }) =>
  isInOwnLists(task) && !task.postponedUntil && !isLate(task, engineNow()) ? (
    <Button disabled={waitsFor(task)} onClick={() => show(<Postpone task={task} />)}>
      {t.postponement.postpone}
    </Button>
  ) : null;

function Postpone({ task }: { task: Task }) {
  const today = toField(new Date(engineNow()).toISOString()).slice(0, 10);
  const due = task.dueDate ? Date.parse(task.dueDate) : Infinity;
  const proposed = new Date(Math.min(Date.parse(fromField(`${today}T08:00`, 1)), due));
  const dueText = task.dueDate && t.postponement.due(when(task.dueDate));
  function confirm(form: HTMLFormElement) {
    const until = typedTime(String(new FormData(form).get('until')));
    if (Date.parse(until) <= engineNow()) throw new Error(t.postponement.needsFuture);
    if (Date.parse(until) > due) throw new Error(t.postponement.needsBeforeDue);
    return unlessOvertaken(task, call('PUT', path(task), { body: { until } }));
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
        hint={[t.postponement.hint, dueText].filter(Boolean).join(' ')}
      >
        <input name="until" {...TIME_INPUT} defaultValue={toField(proposed.toISOString())} required />
      </Field>
    </Dialog>
  );
}

export function PostponedNote({ task }: { task: Task }) {
  const { run, busy } = useCommand();
  return (
    <div class="task-locked">
      <span>{t.postponement.mark(when(task.postponedUntil))}</span>
      {isInOwnLists(task) && (
        <Button
          disabled={waitsFor(task)}
          busy={busy}
          onClick={() => run(t.postponement.ended, () => call('DELETE', path(task)))}
        >
          {t.postponement.end}
        </Button>
      )}
    </div>
  );
}
