// Who has a task, and when it is due.
import { call } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { zone } from '../../app/preferences';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { assign, assigneeIn, claim, unassign } from './assignments';
import { me, named } from './identity';
import { lacksOn } from './permitted';
import { nameOf, waitsFor } from './task';
import { fromField, toField } from './times';

export function TaskActions({ task }: { task: Task }) {
  const { run, busy } = useCommand();
  const disabled = lacksOn(task, 'UPDATE') ?? waitsFor(task);
  const unclaimable = task.assignee ? disabled : (lacksOn(task, 'CLAIM') ?? waitsFor(task));
  function take() {
    if (task.assignee === me()) return;
    if (task.assignee) show(<TakeOver task={task} />);
    else void run(t.task.claimed, () => claim(task));
  }
  return (
    <div class="actions">
      {task.assignee !== me() && (
        <Button kind="primary" disabled={unclaimable} busy={busy} onClick={() => named(take)}>
          {t.task.claim}
        </Button>
      )}
      {task.assignee && (
        <Button disabled={disabled} busy={busy} onClick={() => run(t.field.unassigned, () => unassign(task))}>
          {task.assignee === me() ? t.task.unassign : t.task.unassignUser(task.assignee)}
        </Button>
      )}
      <Button disabled={disabled} onClick={() => show(<Assign task={task} />)}>
        {t.task.assign}
      </Button>
      {task.implementation === 'USER_TASK' && (
        <Button disabled={disabled} onClick={() => show(<Schedule task={task} />)}>
          {t.task.schedule}
        </Button>
      )}
    </div>
  );
}

const TakeOver = ({ task }: { task: Task }) => (
  <Dialog
    title={t.task.claimQuestion}
    confirm={t.task.assignToMe}
    done={t.task.claimed}
    onConfirm={() => claim(task, true)}
  >
    <p class="user-text">{t.task.claimWarning(nameOf(task), task.assignee ?? '')}</p>
  </Dialog>
);

function Assign({ task }: { task: Task }) {
  return (
    <Dialog
      title={t.task.assignTitle}
      confirm={t.task.assign}
      done={t.task.assigned}
      onConfirm={(form) => assign(task, assigneeIn(form))}
    >
      <Field label={t.task.user} hint={task.assignee && t.task.currentAssignee(task.assignee)}>
        <input name="assignee" list="task-candidates" autocomplete="off" required />
      </Field>
      <datalist id="task-candidates">
        {task.candidateUsers.map((one) => (
          <option key={one} value={one} />
        ))}
      </datalist>
    </Dialog>
  );
}

function Schedule({ task }: { task: Task }) {
  const before = { dueDate: toField(task.dueDate), followUpDate: toField(task.followUpDate) };
  function save(form: HTMLFormElement) {
    const said = new FormData(form);
    // Only what was changed: the fields have no seconds, and others may have changed the rest meanwhile.
    const changeset: Record<string, string | number> = {};
    for (const [name, value] of Object.entries(before))
      if (said.get(name) !== value) changeset[name] = fromField(String(said.get(name)));
    if (Number(said.get('priority')) !== task.priority) changeset.priority = Number(said.get('priority'));
    if (Object.keys(changeset).length) return call('PATCH', `user-tasks/${task.userTaskKey}`, { body: { changeset } });
  }
  const utc = zone.get() === 'utc' ? ' (UTC)' : '';
  const time = (name: keyof typeof before) => (
    <input name={name} type="datetime-local" max="9999-12-31T23:59" defaultValue={before[name]} />
  );
  return (
    <Dialog title={t.task.schedule} confirm={t.common.save} done={t.common.saved} onConfirm={save}>
      <Field label={t.field.due + utc}>{time('dueDate')}</Field>
      <Field label={t.field.followUp + utc}>{time('followUpDate')}</Field>
      <Field label={t.field.priority} hint={t.task.priorityHint}>
        <input name="priority" type="number" min={0} max={100} defaultValue={String(task.priority)} required />
      </Field>
    </Dialog>
  );
}
