// The controls that narrow the inbox, and what they have narrowed it by.
import { useRef, useState } from 'preact/hooks';
import { explain, get, search } from '../../api/client';
import type { Task, TaskProcesses } from '../../api/types';
import { address, changed, go, type Query, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { user } from '../../app/user';
import { t } from '../../i18n/strings';
import { readTerm, type Term } from '../../search/grammar';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { columnsOf, dateOf, MOST_COLUMNS, namesIn, standardSort, whoChoices, whoInLink, whoOf } from './filter';
import { SavedFilters } from './SavedFilters';
import { processOf } from './task';

const narrowed = (changes: Query) => changed(address(), { ...changes, page: null });
const choose = (name: string) => (event: { currentTarget: { value: string } }) =>
  go(narrowed({ [name]: event.currentTarget.value.trim() }));

const Options = ({ of }: { of: Iterable<[string, string]> }) => (
  <>
    {[...of].map(([value, label]) => (
      <option key={value} value={value}>
        {label}
      </option>
    ))}
  </>
);

/** The processes and groups to choose from: all processes with tasks, the user's groups, and those that rows have shown. */
function useChoices(tasks: Task[], query: URLSearchParams) {
  const { processes, groups } = useRef({
    processes: new Map<string, string>(),
    groups: new Set(user().groups),
  }).current;
  const { data: all } = useLive((signal) => get<TaskProcesses>('task-processes', signal), [], {
    concerns: () => false,
    everyMs: 60_000,
    poll: true,
  });
  const [process, group] = [query.get('process'), query.get('group')];
  if (process && !processes.has(process)) processes.set(process, process);
  if (group) groups.add(group);
  for (const task of tasks) {
    processes.set(task.processDefinitionId, processOf(task));
    for (const one of task.candidateGroups) groups.add(one);
  }
  for (const one of all?.items ?? []) processes.set(one.processDefinitionId, one.name || one.processDefinitionId);
  return {
    processes: [...processes].sort(([, a], [, b]) => a.localeCompare(b)),
    groups: [...groups].sort().map((one): [string, string] => [one, one]),
  };
}

export function Filters({ tasks, class: more }: { tasks: Task[]; class: string }) {
  const { query } = useAddress();
  const { processes, groups } = useChoices(tasks, query);
  return (
    <section class={`filters ${more}`} aria-label={t.filters.title}>
      <div class="filter-row">
        <nav class="choices inbox-choices" aria-label={t.filters.views}>
          {whoChoices().map(([who, label]) => (
            <a
              key={who}
              href={narrowed({
                who: whoInLink(who),
                task: null,
                ...(who === '' || who === 'mine' ? { assignee: null } : {}),
              })}
              class={who === whoOf(query) ? 'on' : ''}
              aria-current={who === whoOf(query) ? 'true' : undefined}
            >
              {label}
            </a>
          ))}
        </nav>
        <Find />
      </div>
      <div class="filter-row inbox-selects">
        <select aria-label={t.filters.group} value={query.get('group') ?? ''} onChange={choose('group')}>
          <Options of={[['', t.filters.allGroups], ...groups]} />
        </select>
        <select aria-label={t.field.process} value={query.get('process') ?? ''} onChange={choose('process')}>
          <Options of={[['', t.filters.allProcesses], ...processes]} />
        </select>
        <select aria-label={t.filters.order} value={query.get('sort') ?? standardSort(query)} onChange={choose('sort')}>
          <Options of={Object.entries(t.filters.sorts)} />
        </select>
        <Button onClick={() => show(<MoreFilters query={query} />)}>{t.filters.more}</Button>
        <SavedFilters />
      </div>
      <Chips query={query} />
    </section>
  );
}

/** A long number may be the key of a task or of an instance, and is a business id otherwise. */
async function meaningOf({ kind, text }: Term): Promise<Query> {
  if (kind === 'variable') return { var: [...new Set([...address().query.getAll('var'), text])] };
  const isKeyOf = async (field: string) =>
    kind === 'id' && (await search('tasks', { filter: { [field]: text }, limit: 1 })).items.length > 0;
  if (await isKeyOf('userTaskKey')) return { task: text };
  return (await isKeyOf('processInstanceKey')) ? { instance: text } : { business: text };
}

function Find() {
  const [text, setText] = useState('');
  const [fault, setFault] = useState('');
  async function find(event: SubmitEvent) {
    event.preventDefault();
    try {
      const term = readTerm(text);
      if (term) go(narrowed(await meaningOf(term)));
      setText('');
    } catch (error) {
      setFault(explain(error));
    }
  }
  return (
    <>
      <form class="quick" role="search" onSubmit={find}>
        <input
          type="search"
          aria-label={t.filters.search}
          placeholder={t.filters.searchExample}
          aria-invalid={!!fault}
          aria-describedby={fault ? 'inbox-fault' : undefined}
          value={text}
          onInput={({ currentTarget }) => (setText(currentTarget.value), setFault(''))}
        />
        <Button type="submit">{t.filters.find}</Button>
      </form>
      {fault && (
        <p id="inbox-fault" class="hint wrong user-text inbox-fault" role="alert">
          {fault}
        </p>
      )}
    </>
  );
}

function Chips({ query }: { query: URLSearchParams }) {
  const date = t.filters.dates[dateOf(query)];
  const labels = {
    business: t.field.businessId,
    instance: t.field.instance,
    ...(['', 'mine'].includes(whoOf(query)) ? {} : { assignee: t.field.assignee }),
    candidate: t.filters.candidate,
    from: t.filters.dateFrom(date),
    to: t.filters.dateUntil(date),
  };
  const terms = query.getAll('var');
  const chips: [string, Query][] = [
    ...Object.entries(labels)
      .filter(([name]) => query.get(name))
      .map(([name, label]): [string, Query] => [`${label} ${query.get(name)}`, { [name]: null }]),
    ...terms.map((term): [string, Query] => [term, { var: terms.filter((one) => one !== term) }]),
  ];
  if (!chips.length) return null;
  return (
    <ul class="chips" aria-label={t.filters.active}>
      {chips.map(([label, without]) => (
        <li key={label}>
          {label}
          <a href={narrowed(without)} aria-label={t.filters.remove(label)}>
            ×
          </a>
        </li>
      ))}
    </ul>
  );
}

function MoreFilters({ query }: { query: URLSearchParams }) {
  function apply(form: HTMLFormElement) {
    const said = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value).trim()]));
    const { from, to, date, assignee } = said;
    const columns = namesIn(said.columns ?? '');
    if (columns.length > MOST_COLUMNS) throw new Error(t.filters.tooManyColumns(MOST_COLUMNS, columns.length));
    if (from && to && from > to) throw new Error(t.filters.datesReversed);
    const who = assignee && ['', 'mine'].includes(whoOf(query)) ? 'all' : whoOf(query);
    go(narrowed({ ...said, who: whoInLink(who), date: from || to ? date : null, columns: columns.join(',') }));
  }
  const input = (name: string, type: 'text' | 'date' = 'text') =>
    type === 'date' ? (
      <input name={name} type="date" min="1000-01-01" max="9999-12-31" defaultValue={query.get(name) ?? ''} />
    ) : (
      <input name={name} defaultValue={query.get(name) ?? ''} />
    );
  return (
    <Dialog title={t.filters.more} confirm={t.filters.apply} onConfirm={apply}>
      <div class="inbox-fields">
        <Field label={t.filters.date}>
          <select name="date">
            {Object.entries(t.filters.dates).map(([value, label]) => (
              <option key={value} value={value} selected={value === dateOf(query)}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        <Field label={t.filters.from}>{input('from', 'date')}</Field>
        <Field label={t.filters.until}>{input('to', 'date')}</Field>
        <Field label={t.field.assignee}>{input('assignee')}</Field>
        <Field label={t.filters.candidateUser}>{input('candidate')}</Field>
        <Field label={t.filters.candidateGroup}>{input('group')}</Field>
      </div>
      <Field label={t.filters.columns} hint={t.filters.columnsHint}>
        <input name="columns" defaultValue={columnsOf(query).join(', ')} placeholder={t.filters.columnsExample} />
      </Field>
    </Dialog>
  );
}
