// The inbox: the list of tasks, and the task that the user is working on.
import './tasks.css';
import { useEffect, useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { Task } from '../../api/types';
import { type Address, changed, go, useAddress } from '../../app/address';
import { tidyDrafts } from '../../app/drafts';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { isKey } from '../../search/grammar';
import { MaskedNote } from '../../search/MaskedNote';
import { understood, without } from '../../search/query';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { offset, Pager, sortOf } from '../../ui/Table';
import { columnsOf, hasEnded, setsAssignee, standardSort, taskFilter, whoInLink, whoOf } from './filter';

import { askName, useIdentity } from './identity';
import { csvColumns, readAll, readPage, type Wanted } from './inbox';
import { mayAssign } from './permitted';
import { SelectedTasks } from './SelectedTasks';
import { useSelection } from './selection';
import { type Started, StartedNote } from './StartedNote';
import { mayStart, StartProcess } from './StartProcess';
import { isOpen, withNames } from './task';
import { TaskFilters } from './TaskFilters';
import { TaskList, TaskTable } from './TaskList';
import { TaskView } from './TaskView';

// The server sends no change events for job-based tasks, and none at all to the role `work`.
const LIVE = { concerns: about('user-tasks'), everyMs: 4000, poll: true };

function wantedBy(address: Address, name: string): Wanted {
  const { query } = address;
  return { filter: taskFilter(query, name), sort: sortOf(address, standardSort(query)), columns: columnsOf(query) };
}

async function readTask(key: string | null, signal: AbortSignal) {
  if (!key || !isKey(key)) return null;
  const { items } = await search<Task>('tasks', { filter: { userTaskKey: key }, limit: 1, signal });
  return withNames(items)[0] ?? null;
}

export default function TasksPage() {
  const address = useAddress();
  const { name, changes } = useIdentity();
  const key = address.query.get('task');
  const { value: wanted, fault } = understood(() => wantedBy(address, name));
  // A relative period moves with each read, so the address identifies the list, and not its filter.
  const listOf = (...ignored: string[]) =>
    JSON.stringify([String(without(address.query, 'task', ...ignored)), wanted?.filter.assignee]);
  const list = useLive(
    async (signal) => wanted && readPage(wantedBy(address, name), offset(address), signal),
    [listOf(), zone.get()],
    { ...LIVE, keep: true },
  );
  const { data: task, error } = useLive((signal) => readTask(key, signal), [key], LIVE);
  const found = list.isStale && list.error ? undefined : list.data;
  const rows = found?.items ?? [];
  const columns = columnsOf(address.query);
  const next = rows.find((one) => one.userTaskKey !== key && isOpen(one) && !one.postponedUntil);
  const selected = useSelection(listOf('page', 'sort', 'columns'), rows);
  const isSelectable = !key && !hasEnded(address.query) && (selected.tasks.length > 0 || rows.some(mayAssign));
  const selection = isSelectable ? selected : undefined;
  const [started, setStarted] = useState<Started | null>(null);
  useEffect(() => tidyDrafts(), []);

  function follow(instance: Started) {
    // The new task must not replace one that the user is typing in.
    go(changed(address, { task: null }), true);
    setStarted(instance);
  }

  return (
    <>
      <PageHead
        title={t.inbox.title}
        total={
          found && (
            <>
              {count(found.page.totalItems)}
              {found.page.hasMoreTotalItems && '+'}
            </>
          )
        }
        class={key ? 'inbox-aside' : ''}
        actions={
          <>
            {user().name === null && (
              <Button kind="plain" onClick={() => askName()}>
                {name ? t.identity.youAre(name) : t.identity.enter}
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
            {mayStart() && <Button onClick={() => show(<StartProcess onStarted={follow} />)}>{t.start.title}</Button>}
          </>
        }
      />
      <TaskFilters tasks={rows} fault={fault} class={key ? 'inbox-aside' : ''} />
      <MaskedNote variables={wanted?.filter.variables} />
      {started && <StartedNote started={started} onEnd={() => setStarted(null)} />}
      {selection && selection.tasks.length > 0 && wanted && found && (
        <SelectedTasks selection={selection} wanted={wanted} page={found.page} />
      )}
      <div class={key ? 'split inbox' : ''}>
        <div class={key ? 'inbox-aside' : ''} aria-busy={list.isStale}>
          {!found && !fault && !list.error && <Loading />}
          {found && !rows.length && <Nothing address={address} name={name} />}
          {rows.length > 0 && !key && <TaskTable selection={selection} rows={rows} columns={columns} />}
          {rows.length > 0 && (
            <TaskList selection={selection} rows={rows} columns={columns} class={key ? '' : 'phone-only'} />
          )}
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
          <Empty title={t.inbox.notFound} action={<a href={changed(address, { task: null })}>{t.inbox.back}</a>}>
            {t.inbox.notFoundHint}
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
  if (who === 'mine' && !name) return <Empty title={t.identity.title}>{t.identity.enterAbove}</Empty>;
  if (String(without(address.query, 'who', 'task', 'page', 'sort', 'columns')))
    return (
      <Empty title={t.inbox.noMatch} action={setsAssignee(who) || who === 'me' ? link('all', t.inbox.showOpen) : null}>
        {t.inbox.noneHint}
      </Empty>
    );
  if (who === 'mine') return <Empty title={t.inbox.nothingToDo} action={link('', t.inbox.showUnassigned)} />;
  if (who === 'postponed') return <Empty title={t.postponement.none}>{t.postponement.noneHint}</Empty>;
  if (who === 'me') return <Empty title={t.inbox.nothingToDo}>{t.inbox.nothingForYou}</Empty>;
  if (who === '') return <Empty title={t.inbox.noneUnassigned} action={link('all', t.inbox.showOpen)} />;
  return <Empty title={t.inbox.none}>{t.inbox.noneHint}</Empty>;
}
