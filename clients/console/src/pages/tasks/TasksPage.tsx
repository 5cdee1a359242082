// The inbox: what waits for people, and the task that somebody works on.
import './tasks.css';
import { useEffect } from 'preact/hooks';
import { about } from '../../api/changes';
import { explain, search } from '../../api/client';
import type { Task } from '../../api/types';
import { type Address, changed, useAddress } from '../../app/address';
import { tidyDrafts } from '../../app/drafts';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { CREATE_INSTANCE } from '../../app/needs';
import { zone } from '../../app/preferences';
import { may, user } from '../../app/user';
import { isKey } from '../../search/grammar';
import { MaskedNote } from '../../search/MaskedNote';
import { Button } from '../../ui/Button';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { SaveButton } from '../../ui/SaveButton';
import { offset, Pager, sortOf } from '../../ui/Table';
import { columnsOf, standardSort, taskFilter, whoInLink, whoOf } from './filter';
import { Filters } from './Filters';
import { askName, useIdentity } from './identity';
import { csvColumns, readAll, readPage, type Wanted } from './inbox';
import { isOpen } from './task';
import { TaskList, TaskTable } from './TaskList';
import { TaskView } from './TaskView';

// The server tells nobody of tasks with jobs, and the role `work` of nothing.
const LIVE = { concerns: about('user-tasks'), everyMs: 4000, poll: true };

function wantedBy(address: Address, name: string): { wanted?: Wanted; fault?: string } {
  const { query } = address;
  try {
    const sort = sortOf(address, standardSort(query));
    return { wanted: { filter: taskFilter(query, name), sort, columns: columnsOf(query) } };
  } catch (error) {
    return { fault: explain(error) };
  }
}

async function readTask(key: string | null, signal: AbortSignal) {
  if (!key || !isKey(key)) return null;
  return (await search<Task>('tasks', { filter: { userTaskKey: key }, limit: 1, signal })).items[0] ?? null;
}

export default function TasksPage() {
  const address = useAddress();
  const { name, changes } = useIdentity();
  const key = address.query.get('task');
  const { wanted, fault } = wantedBy(address, name);
  const list = useLive(
    async (signal) => wanted && readPage(wanted, offset(address), signal),
    [JSON.stringify(wanted), offset(address), zone.get()],
    { ...LIVE, keep: true },
  );
  const { data: task, error } = useLive((signal) => readTask(key, signal), [key], LIVE);
  const found = list.isStale && list.error ? undefined : list.data;
  const rows = found?.items ?? [];
  const columns = columnsOf(address.query);
  const next = rows.find((one) => one.userTaskKey !== key && isOpen(one));
  useEffect(() => tidyDrafts(), []);

  return (
    <>
      <div class={`head ${key ? 'inbox-aside' : ''}`}>
        <h1>
          Tasks
          {found && (
            <span class="total">
              {count(found.page.totalItems)}
              {found.page.hasMoreTotalItems && '+'}
            </span>
          )}
        </h1>
        <div class="actions">
          {user().name === null && (
            <Button kind="plain" onClick={() => askName()}>
              {name ? `You are ${name}` : 'Enter your name'}
            </Button>
          )}
          <span class="wide-only">
            <SaveButton
              entity="user-tasks"
              source={() => (wanted ? readAll(wanted) : [])}
              columns={csvColumns(columns)}
              disabled={!rows.length}
            />
          </span>
          {mayOpen('processes') && may(CREATE_INSTANCE) && (
            <a class="button" href="#/processes">
              Start a process
            </a>
          )}
        </div>
      </div>
      <Filters tasks={rows} class={key ? 'inbox-aside' : ''} />
      {fault && (
        <p class="problem user-text" role="alert">
          {fault}
        </p>
      )}
      <MaskedNote variables={wanted?.filter.variables} />
      <div class={key ? 'split inbox' : ''}>
        <div class={key ? 'inbox-aside' : ''} aria-busy={list.isStale}>
          {!found && !fault && !list.error && <Loading />}
          {found && !rows.length && <Nothing address={address} name={name} />}
          {rows.length > 0 && !key && <TaskTable rows={rows} columns={columns} />}
          {rows.length > 0 && <TaskList rows={rows} columns={columns} class={key ? '' : 'phone-only'} />}
          {found && <Pager page={found.page} />}
        </div>
        {task && (
          <TaskView
            key={`${task.userTaskKey}/${changes}`}
            task={task}
            next={next && changed(address, { task: next.userTaskKey })}
          />
        )}
        {key && task === undefined && !error && <Loading />}
        {key && task === null && (
          <Empty title="Task not found" action={<a href={changed(address, { task: null })}>Back to the list</a>}>
            The task may have been deleted with its instance or belong to another tenant, or you may not have permission
            to view it.
          </Empty>
        )}
      </div>
    </>
  );
}

function Nothing({ address, name }: { address: Address; name: string }) {
  const who = whoOf(address.query);
  const link = (to: string, label: string) => (
    <a href={changed(address, { who: whoInLink(to), page: null })}>{label}</a>
  );
  if (who === 'mine' && !name) return <Empty title="Who are you?">Enter your name above to see your tasks.</Empty>;
  if (who === 'mine') return <Empty title="Nothing to do" action={link('', 'Show unassigned tasks')} />;
  if (who === 'me') return <Empty title="Nothing to do">Tasks for you and your groups appear here.</Empty>;
  if (who === '') return <Empty title="No unassigned tasks" action={link('all', 'Show all open tasks')} />;
  return <Empty title="No tasks">User tasks that match the filters appear here.</Empty>;
}
