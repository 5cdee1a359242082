// The controls that narrow the inbox, and what they have narrowed it by.
import { useRef, useState } from 'preact/hooks';
import { explain, search, searchAll } from '../../api/client';
import type { ProcessDefinition, Task } from '../../api/types';
import { about } from '../../api/changes';
import { address, changed, go, type Query, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { READ_PROCESS } from '../../app/needs';
import { may, user } from '../../app/user';
import { readTerm, type Term } from '../../search/grammar';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import {
  columnsOf,
  dateOf,
  DATES,
  MOST_COLUMNS,
  namesIn,
  SORTS,
  standardSort,
  whoChoices,
  whoInLink,
  whoOf,
} from './filter';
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

/** The processes and groups to choose from: those that are deployed or the user's, and those that tasks have shown. */
function useChoices(tasks: Task[], query: URLSearchParams) {
  const { processes, groups } = useRef({
    processes: new Map<string, string>(),
    groups: new Set(user().groups),
  }).current;
  const { data: deployed = [] } = useLive(
    async (signal) =>
      may(READ_PROCESS)
        ? searchAll<ProcessDefinition>('process-definitions', { filter: { isLatestVersion: true }, signal }, 1000)
        : [],
    [],
    { concerns: about('process-definitions'), everyMs: 60_000 },
  );
  const [process, group] = [query.get('process'), query.get('group')];
  if (process && !processes.has(process)) processes.set(process, process);
  if (group) groups.add(group);
  for (const task of tasks) {
    processes.set(task.processDefinitionId, processOf(task));
    for (const one of task.candidateGroups) groups.add(one);
  }
  for (const one of deployed) processes.set(one.processDefinitionId, one.name || one.processDefinitionId);
  return {
    processes: [...processes].sort(([, a], [, b]) => a.localeCompare(b)),
    groups: [...groups].sort().map((one): [string, string] => [one, one]),
  };
}

export function Filters({ tasks, class: more }: { tasks: Task[]; class: string }) {
  const { query } = useAddress();
  const { processes, groups } = useChoices(tasks, query);
  return (
    <section class={`filters ${more}`} aria-label="Filters">
      <div class="filter-row">
        <nav class="choices inbox-choices" aria-label="Task views">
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
        <select aria-label="Group" value={query.get('group') ?? ''} onChange={choose('group')}>
          <Options of={[['', 'All groups'], ...groups]} />
        </select>
        <select aria-label="Process" value={query.get('process') ?? ''} onChange={choose('process')}>
          <Options of={[['', 'All processes'], ...processes]} />
        </select>
        <select aria-label="Order" value={query.get('sort') ?? standardSort(query)} onChange={choose('sort')}>
          <Options of={Object.entries(SORTS)} />
        </select>
        <Button onClick={() => show(<MoreFilters query={query} />)}>Filters and columns</Button>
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
          aria-label="Key, business ID or variable"
          placeholder="Key, business ID, or amount>1000"
          aria-invalid={!!fault}
          aria-describedby={fault ? 'inbox-fault' : undefined}
          value={text}
          onInput={({ currentTarget }) => (setText(currentTarget.value), setFault(''))}
        />
        <Button type="submit">Find</Button>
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
  const date = DATES[dateOf(query)];
  const labels = {
    business: 'Business ID',
    instance: 'Instance',
    ...(['', 'mine'].includes(whoOf(query)) ? {} : { assignee: 'Assignee' }),
    candidate: 'Candidate',
    from: `${date} from`,
    to: `${date} until`,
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
    <ul class="chips" aria-label="Active filters">
      {chips.map(([label, without]) => (
        <li key={label}>
          {label}
          <a href={narrowed(without)} aria-label={`Remove ${label}`}>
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
    if (columns.length > MOST_COLUMNS)
      throw new Error(`Expected at most ${MOST_COLUMNS} variables as columns, but there are ${columns.length}.`);
    if (from && to && from > to) throw new Error('The “From” date must not be after the “Until” date.');
    const who = assignee && ['', 'mine'].includes(whoOf(query)) ? 'all' : whoOf(query);
    go(narrowed({ ...said, who: whoInLink(who), date: from || to ? date : null, columns: columns.join(',') }));
  }
  const input = (name: string, type: 'text' | 'date' = 'text') =>
    type === 'date' ? (
      <input name={name} type="date" max="9999-12-31" defaultValue={query.get(name) ?? ''} />
    ) : (
      <input name={name} defaultValue={query.get(name) ?? ''} />
    );
  return (
    <Dialog title="Filters and columns" confirm="Apply" onConfirm={apply}>
      <div class="inbox-fields">
        <Field label="Date">
          <select name="date">
            {Object.entries(DATES).map(([value, label]) => (
              <option key={value} value={value} selected={value === dateOf(query)}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        <Field label="From">{input('from', 'date')}</Field>
        <Field label="Until">{input('to', 'date')}</Field>
        <Field label="Assignee">{input('assignee')}</Field>
        <Field label="Candidate user">{input('candidate')}</Field>
        <Field label="Candidate group">{input('group')}</Field>
      </div>
      <Field label="Variables as columns" hint="Separate names with commas. Bookmark the page to save this view.">
        <input name="columns" defaultValue={columnsOf(query).join(', ')} placeholder="customer, amount" />
      </Field>
    </Dialog>
  );
}
