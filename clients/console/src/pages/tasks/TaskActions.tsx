// Who has a task, and when it is due.
import { call, post } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { zone } from '../../app/preferences';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { me, named } from './identity';
import { lacksOn } from './permitted';
import { nameOf, waitsFor } from './task';
import { fromField, toField } from './times';

const path = (task: Task) => `user-tasks/${task.userTaskKey}`;

/** Refused if somebody has it by now, unless `allowOverride`. */
export const claim = (task: Task, allowOverride = false) =>
  post(`${path(task)}/assignment`, { assignee: me(), allowOverride, action: 'claim' });

export function TaskActions({ task }: { task: Task }) {
  const { run, busy } = useCommand();
  const disabled = lacksOn(task, 'UPDATE') ?? waitsFor(task);
  const unclaimable = task.assignee ? disabled : (lacksOn(task, 'CLAIM') ?? waitsFor(task));
  function take() {
    if (task.assignee === me()) return;
    if (task.assignee) show(<TakeOver task={task} />);
    else void run('Task assigned to you', () => claim(task));
  }
  const unassign = () => run('Unassigned', () => call('DELETE', `${path(task)}/assignee`));
  return (
    <div class="actions">
      {task.assignee !== me() && (
        <Button kind="primary" disabled={unclaimable} busy={busy} onClick={() => named(take)}>
          Claim
        </Button>
      )}
      {task.assignee && (
        <Button disabled={disabled} busy={busy} onClick={unassign}>
          {task.assignee === me() ? 'Unassign' : `Unassign ${task.assignee}`}
        </Button>
      )}
      <Button disabled={disabled} onClick={() => show(<Assign task={task} />)}>
        Assign
      </Button>
      {task.implementation === 'USER_TASK' && (
        <Button disabled={disabled} onClick={() => show(<Schedule task={task} />)}>
          Dates and priority
        </Button>
      )}
    </div>
  );
}

const TakeOver = ({ task }: { task: Task }) => (
  <Dialog
    title="Claim this task?"
    confirm="Assign to me"
    done="Task assigned to you"
    onConfirm={() => claim(task, true)}
  >
    <p class="user-text">
      “{nameOf(task)}” is assigned to {task.assignee}, who may be working on it.
    </p>
  </Dialog>
);

function Assign({ task }: { task: Task }) {
  function assign(form: HTMLFormElement) {
    const assignee = String(new FormData(form).get('assignee')).trim();
    if (!assignee) throw new Error('A user is required.');
    return post(`${path(task)}/assignment`, { assignee });
  }
  return (
    <Dialog title="Assign the task" confirm="Assign" done="Assigned" onConfirm={assign}>
      <Field label="User" hint={task.assignee && `Currently assigned to ${task.assignee}.`}>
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
    if (Object.keys(changeset).length) return call('PATCH', path(task), { body: { changeset } });
  }
  const utc = zone.get() === 'utc' ? ' (UTC)' : '';
  const time = (name: keyof typeof before) => (
    <input name={name} type="datetime-local" max="9999-12-31T23:59" defaultValue={before[name]} />
  );
  return (
    <Dialog title="Dates and priority" confirm="Save" done="Saved" onConfirm={save}>
      <Field label={`Due${utc}`}>{time('dueDate')}</Field>
      <Field label={`Follow-up${utc}`}>{time('followUpDate')}</Field>
      <Field label="Priority" hint="From 0 (lowest) to 100 (highest).">
        <input name="priority" type="number" min={0} max={100} defaultValue={String(task.priority)} required />
      </Field>
    </Dialog>
  );
}
