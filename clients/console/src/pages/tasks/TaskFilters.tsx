// What the filter bar offers for the inbox.
import { useEffect, useId, useRef } from 'preact/hooks';
import { about } from '../../api/changes';
import { get, search } from '../../api/client';
import type { Task, TaskProcesses } from '../../api/types';
import { address, type Query, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { Choice } from '../../search/Choice';
import { FilterBar } from '../../search/FilterBar';
import { readTerm } from '../../search/grammar';
import { adding, understood, without } from '../../search/query';
import { count } from '../../ui/format';
import { displayName, findUsers, knownUsers, mayFindUsers, useUserNames } from '../../ui/UserName';
import { SavedViews } from '../../views/SavedViews';
import {
  MOST_COLUMNS,
  namesIn,
  setsAssignee,
  standardSort,
  taskDates,
  taskFilter,
  whoChoices,
  whoInLink,
  whoOf,
} from './filter';
import { me } from './identity';

/** A long number may be the key of a task or of an instance. */
async function meaningOf(typed: string): Promise<Query> {
  const { kind, text } = readTerm(typed)!;
  if (kind === 'variable') return { var: adding('var', text) };
  const isKeyOf = async (field: string) =>
    kind === 'id' && (await search('tasks', { filter: { [field]: text }, limit: 1 })).items.length > 0;
  if (await isKeyOf('userTaskKey')) return { task: text };
  if (await isKeyOf('processInstanceKey')) return { instance: text };
  return text.includes('*') ? { business: text } : { text };
}

/** How many tasks the view of postponed tasks has with the other filters. */
async function countPostponed(query: URLSearchParams, signal: AbortSignal) {
  const postponed = new URLSearchParams(query);
  postponed.set('who', 'postponed');
  const { value: filter } = understood(() => taskFilter(postponed, me()));
  return filter && (await search('tasks', { filter, limit: 1, signal })).page;
}

/** A user may be typed by display name. */
function checkUsers(typed: Record<string, string>, users: string[]): Query {
  const chosen: Query = {};
  for (const name of ['assignee', 'candidate']) {
    const [named, namesake] = users.filter((one) => displayName(one) === typed[name]);
    if (named && !namesake && !users.includes(typed[name]!)) chosen[name] = named;
  }
  return chosen;
}

function checkMore({ assignee, columns }: Record<string, string>): Query {
  const names = namesIn(columns ?? '');
  if (names.length > MOST_COLUMNS) throw new Error(t.filters.tooManyColumns(MOST_COLUMNS, names.length));
  return {
    ...(columns && { columns: names.join(',') }),
    ...(assignee && setsAssignee(whoOf(address().query)) && { who: 'all' }),
  };
}

export function TaskFilters({ tasks, fault, class: more }: { tasks: Task[]; fault?: string; class: string }) {
  const { query } = useAddress();
  const { data: processes } = useLive((signal) => get<TaskProcesses>('task-processes', signal), [], {
    concerns: () => false,
    everyMs: 60_000,
    poll: true,
  });
  // The user's groups, and those that rows have shown.
  const groups = useRef(new Set(user().groups)).current;
  for (const group of tasks.flatMap((task) => task.candidateGroups)) groups.add(group);
  const { data: postponed } = useLive(
    (signal) => countPostponed(query, signal),
    [String(without(query, 'who', 'task', 'page', 'sort', 'columns')), me()],
    { concerns: about('user-tasks'), everyMs: 4000, poll: true, keep: true, quiet: true },
  );
  const total = postponed?.totalItems && ` (${count(postponed.totalItems)}${postponed.hasMoreTotalItems ? '+' : ''})`;
  const userList = useId();
  useUserNames();
  useEffect(() => void (mayFindUsers() && findUsers('').catch(() => undefined)), []);
  const users = knownUsers();
  const views = whoChoices().map(([who, label]) => ({
    label: who === 'postponed' && total ? label + total : label,
    changes: { who: whoInLink(who), task: null, ...(setsAssignee(who) && { assignee: null }) },
    current: who === whoOf(query),
  }));
  const ofRows = tasks.map((task) => ({ processDefinitionId: task.processDefinitionId, name: task.processName }));
  return (
    <FilterBar
      class={more}
      isCompact
      switches={{ label: t.filters.views, all: views }}
      search={{ label: t.filters.search, placeholder: t.filters.searchExample, read: meaningOf }}
      process={{ processes: [...(processes?.items ?? []), ...ofRows] }}
      period={{ dates: taskDates() }}
      more={{
        label: t.filters.moreAndColumns,
        fields: {
          assignee: { label: t.field.assignee, list: userList },
          candidate: { label: t.filters.candidateUser, list: userList },
          group: { label: t.filters.candidateGroup },
          columns: { label: t.filters.columns, hint: t.filters.columnsHint, placeholder: t.filters.columnsExample },
        },
        check: (typed) => ({ ...checkMore(typed), ...checkUsers(typed, users) }),
      }}
      chips={{
        text: t.filters.text,
        business: t.field.businessId,
        instance: t.field.instance,
        assignee: t.field.assignee,
        candidate: t.filters.candidate,
        var: '',
      }}
      views={<SavedViews />}
      chipTexts={{ assignee: displayName, candidate: displayName }}
      fault={fault}
    >
      <datalist id={userList}>
        {users.map((username) => (
          <option key={username} value={username} label={displayName(username)} />
        ))}
      </datalist>
      <Choice
        name="group"
        label={t.filters.group}
        options={[['', t.filters.allGroups], ...[...groups].sort().map((one): [string, string] => [one, one])]}
      />
      <Choice
        name="sort"
        label={t.filters.order}
        standard={standardSort(query)}
        options={Object.entries(t.filters.sorts)}
      />
    </FilterBar>
  );
}
