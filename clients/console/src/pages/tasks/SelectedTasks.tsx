// What can be done with the tasks that are selected in the list.
import type { FoundPage, Task } from '../../api/types';
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { notify } from '../../app/notice';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { close, Dialog, show } from '../../ui/Dialog';
import { Table } from '../../ui/Table';
import { displayName } from '../../ui/UserName';
import { AssignDialog } from './AssignDialog';
import { assign, type Change, changeAll, claim, type Failure, unassign } from './assignments';
import { me, named } from './identity';
import { readFirst, type Wanted } from './inbox';
import { lacksOn } from './permitted';
import type { Selection } from './selection';
import { nameOf } from './task';

/** Each task takes a request from the browser. */
const MOST_SELECTED_AT_ONCE = 1000;

export function SelectedTasks({ selection, wanted, page }: { selection: Selection; wanted: Wanted; page: FoundPage }) {
  const { tasks } = selection;
  const { run, busy } = useCommand();
  const selectable = Math.min(page.totalItems, MOST_SELECTED_AT_ONCE);
  const refusal = (action: Change['action']) =>
    tasks.every((task) => lacksOn(task, action)) && t.selection.notPermitted;

  async function apply(change: Change) {
    const failures = await changeAll(tasks, change, (done) => notify(t.selection.progress(done, tasks.length)));
    const failed = new Set(failures.map(({ task }) => task));
    const changed = tasks.filter((task) => !failed.has(task));
    const { assignee } = change;
    const summary = assignee
      ? t.selection.assigned(changed.length, displayName(assignee))
      : t.selection.unassigned(changed.length);
    selection.set(changed, false);
    if (failures.length) show(<Failures failures={failures} total={tasks.length} summary={summary} />);
    else notify(summary);
  }
  const claimAll = () => run('', () => apply({ action: 'CLAIM', assignee: me(), send: claim }));
  const assignAll = (assignee: string) => apply({ action: 'UPDATE', assignee, send: (task) => assign(task, assignee) });
  const unassignAll = () => apply({ action: 'UPDATE', assignee: null, send: unassign });
  const selectAll = () => run('', async () => selection.set(await readFirst(wanted, MOST_SELECTED_AT_ONCE), true));

  return (
    <section class="selection card" aria-label={t.selection.title}>
      <strong>{t.selection.selected(tasks.length)}</strong>
      {tasks.length < selectable && (
        <Button kind="plain" busy={busy} onClick={selectAll}>
          {selectable < page.totalItems ? t.selection.first(selectable) : t.selection.all(selectable)}
        </Button>
      )}
      <Button disabled={refusal('CLAIM')} busy={busy} onClick={() => named(claimAll)}>
        {t.task.claim}
      </Button>
      <Button disabled={refusal('UPDATE')} busy={busy} onClick={() => show(<Assign tasks={tasks} then={assignAll} />)}>
        {t.task.assign}
      </Button>
      <Button
        disabled={refusal('UPDATE')}
        busy={busy}
        onClick={() => show(<Unassign tasks={tasks} then={unassignAll} />)}
      >
        {t.task.unassign}
      </Button>
      <Button kind="plain" busy={busy} onClick={() => selection.set(tasks, false)}>
        {t.selection.clear}
      </Button>
    </section>
  );
}

const Assign = ({ tasks, then }: { tasks: Task[]; then: (assignee: string) => Promise<void> }) => (
  <AssignDialog
    title={t.selection.assignTitle(tasks.length)}
    tasks={tasks}
    hint={t.selection.assignHint}
    onAssign={then}
  />
);

const Unassign = ({ tasks, then }: { tasks: Task[]; then: () => Promise<void> }) => (
  <Dialog title={t.selection.unassignTitle(tasks.length)} confirm={t.task.unassign} onConfirm={then}>
    <p>{t.selection.unassignHint}</p>
  </Dialog>
);

const Failures = ({ failures, total, summary }: { failures: Failure[]; total: number; summary: string }) => (
  <Dialog title={t.selection.failed(failures.length, total)} wide>
    <p class="user-text">
      {summary}. {t.selection.failedHint}
    </p>
    <Table label={t.inbox.title} class="list task-changes">
      <thead>
        <tr>
          <th>{t.field.task}</th>
          <th>{t.selection.reason}</th>
        </tr>
      </thead>
      <tbody>
        {failures.map(({ task, reason }) => (
          <tr key={task.userTaskKey}>
            <td>
              <a href={to('tasks', { who: 'all', task: task.userTaskKey })} onClick={close}>
                {nameOf(task)}
              </a>
              <div class="hint">{task.summary ?? task.businessId ?? task.userTaskKey}</div>
            </td>
            <td class="user-text">{reason}</td>
          </tr>
        ))}
      </tbody>
    </Table>
  </Dialog>
);
