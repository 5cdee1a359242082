// Who has a task, and when it is due.
import { call } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { zone } from '../../app/preferences';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { numberInput, parseNumber } from '../../ui/number';
import { displayName } from '../../ui/UserName';
import { AssignDialog } from './AssignDialog';
import { assign, claim, unassign, unlessOvertaken } from './assignments';
import { me, named } from './identity';
import { lacksOn } from './permitted';
import { PostponeButton } from './Postponement';
import { nameOf, waitsFor } from './task';
import { TIME_INPUT, toField, typedTime } from './times';

export function TaskActions({ task }: { task: Task }) {
  const { run, busy } = useCommand();
  const disabled = lacksOn(task, 'UPDATE') ?? waitsFor(task);
  const unclaimable = task.assignee ? disabled : (lacksOn(task, 'CLAIM') ?? waitsFor(task));
  function take() {
    if (task.assignee === me()) return;
    if (task.assignee) show(<TakeOver task={task} />);
    else void run(t.task.claimed, () => unlessOvertaken(task, claim(task)));
  }
  return (
    <div class="actions">
      {task.assignee !== me() && (
        <Button kind="primary" disabled={unclaimable} busy={busy} onClick={() => named(take)}>
          {t.task.claim}
        </Button>
      )}
      {task.assignee && (
        <Button
          disabled={disabled}
          busy={busy}
          onClick={() => run(t.field.unassigned, () => unlessOvertaken(task, unassign(task)))}
        >
          {task.assignee === me() ? t.task.unassign : t.task.unassignUser(displayName(task.assignee))}
        </Button>
      )}
      <Button disabled={disabled} onClick={() => show(<Assign task={task} />)}>
        {t.task.assign}
      </Button>
      <PostponeButton task={task} />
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
    onConfirm={() => unlessOvertaken(task, claim(task, true))}
  >
    <p class="user-text">{t.task.claimWarning(nameOf(task), displayName(task.assignee!))}</p>
  </Dialog>
);

const Assign = ({ task }: { task: Task }) => (
  <AssignDialog
    title={t.task.assignTitle}
    tasks={[task]}
    hint={task.assignee && t.task.currentAssignee(displayName(task.assignee))}
    done={t.task.assigned}
    onAssign={(assignee) => assign(task, assignee)}
  />
);

function Schedule({ task }: { task: Task }) {
  const before = { dueDate: toField(task.dueDate), followUpDate: toField(task.followUpDate) };
  function save(form: HTMLFormElement) {
    const said = new FormData(form);
    // Only what was changed: the fields have no seconds, and others may have changed the rest meanwhile.
    const changeset: Record<string, string | number> = {};
    for (const [name, value] of Object.entries(before))
      if (said.get(name) !== value) changeset[name] = typedTime(String(said.get(name)));
    const priority = parseNumber(t.field.priority, String(said.get('priority')), 0, 100);
    if (priority !== null && priority !== task.priority) changeset.priority = priority;
    if (Object.keys(changeset).length) return call('PATCH', `user-tasks/${task.userTaskKey}`, { body: { changeset } });
  }
  const utc = zone.get() === 'utc' ? ' (UTC)' : '';
  const time = (name: keyof typeof before) => <input name={name} {...TIME_INPUT} defaultValue={before[name]} />;
  return (
    <Dialog title={t.task.schedule} confirm={t.common.save} done={t.common.saved} onConfirm={save}>
      <Field label={t.field.due + utc}>{time('dueDate')}</Field>
      <Field label={t.field.followUp + utc}>{time('followUpDate')}</Field>
      <Field label={t.field.priority} hint={t.task.priorityHint}>
        <input {...numberInput('priority', task.priority)} pattern=".*\S.*" required />
      </Field>
    </Dialog>
  );
}
