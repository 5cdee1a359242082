// The filters of a list of instances. What is chosen goes into the address, and the address says what is shown.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { ProcessDefinition } from '../../api/types';
import { address, changed, go, type Query, to, useAddress } from '../../app/address';
import { EXAMPLES, readTerm, variableFilter } from '../../search/grammar';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Tabs } from '../../ui/Tabs';
import { latest, nameOf } from './definitions';
import { NAMES } from './filters';

/** States as one choice, since “with an incident” is how people think of it. */
const STATES: [string, string | null, string | null][] = [
  ['Running', 'active', null],
  ['Incidents', 'active', 'yes'],
  ['Suspended', 'suspended', null],
  ['Completed', 'completed', null],
  ['Canceled', 'canceled', null],
  ['All', null, null],
];

const linkTo = (changes: Query) => changed(address(), { page: null, ...changes });
const set = (changes: Query) => go(linkTo(changes));
const adding = (name: string, value: string) => [...new Set([...address().query.getAll(name), value])];

export function FilterBar({ definitions }: { definitions: ProcessDefinition[] }) {
  const { query } = useAddress();
  const [hasMore, setHasMore] = useState(false);
  const [fault, setFault] = useState('');
  const process = query.get('process') ?? '';
  const own = definitions.filter((one) => one.processDefinitionId === process);
  const versions = [...new Set(own.map((one) => one.version))];

  function find(event: SubmitEvent) {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    try {
      const term = readTerm(String(new FormData(form).get('text')));
      if (term?.kind === 'variable') set({ variable: adding('variable', term.text) });
      if (term?.kind === 'business') set({ business: term.text, id: null });
      // It names one instance, whatever was listed before.
      if (term?.kind === 'id') go(to('instances', { id: term.text, column: query.getAll('column') }));
      form.reset();
      setFault('');
    } catch (error) {
      setFault(explain(error));
    }
  }

  return (
    <section class="filters" aria-label="Filters">
      <div class="filter-row">
        <Tabs
          label="State"
          kind="choices"
          tabs={STATES.map(([label, state, incident]) => ({
            label,
            href: linkTo({ state, incident }),
            current: query.get('state') === state && query.get('incident') === incident,
          }))}
        />
        <select
          aria-label="Process"
          value={process}
          onChange={(event) => set({ process: event.currentTarget.value, version: null, element: null, at: null })}
        >
          <option value="">All processes</option>
          {process && !own.length && <option value={process}>{process}</option>}
          {latest(definitions).map((one) => (
            <option key={one.processDefinitionId} value={one.processDefinitionId}>
              {nameOf(one)}
            </option>
          ))}
        </select>
        {(versions.length > 1 || query.has('version')) && (
          <select
            aria-label="Version"
            value={query.get('version') ?? ''}
            onChange={(event) => set({ version: event.currentTarget.value, element: null })}
          >
            <option value="">All versions</option>
            {versions.map((one) => (
              <option key={one} value={one}>
                Version {one}
              </option>
            ))}
          </select>
        )}
        <form class="quick" role="search" onSubmit={find}>
          <input
            name="text"
            type="search"
            placeholder="Key, business ID, city=Bern, amount>100"
            title={EXAMPLES}
            aria-label="Find instances"
            aria-invalid={Boolean(fault)}
            aria-describedby={fault ? 'search-fault' : undefined}
            onInput={() => setFault('')}
          />
          <Button type="submit">Find</Button>
        </form>
        <Button kind="plain" pressed={hasMore} onClick={() => setHasMore(!hasMore)}>
          More filters
        </Button>
      </div>
      {fault && (
        <p id="search-fault" class="problem user-text" role="alert">
          {fault}
        </p>
      )}
      {hasMore && <MoreFilters key={String(query)} query={query} />}
      <Chips query={query} />
    </section>
  );
}

const FIELDS: [name: string, hint: string][] = [
  ['error', 'Part of the message'],
  ['business', '* matches any text'],
  ['element', 'Element ID in the model'],
  ['from', ''],
  ['to', ''],
  ['ended', ''],
  ['parent', 'Key of the calling instance'],
  ['tag', ''],
  ['trace', ''],
];
const TIMES = ['from', 'to', 'ended'];

/** What a field shows of the address. One for a time shows local times only. */
function shown(query: URLSearchParams, name: string) {
  const text = query.get(name) ?? '';
  const date = new Date(text);
  if (!TIMES.includes(name) || Number.isNaN(date.getTime())) return text;
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace(/:00$/, '');
}

function MoreFilters({ query }: { query: URLSearchParams }) {
  const [fault, setFault] = useState('');

  function apply(event: SubmitEvent) {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    const typed = (name: string) => String(data.get(name)).trim();
    const changes: Query = {};
    for (const [name] of FIELDS) if (typed(name) !== shown(query, name)) changes[name] = typed(name);
    if (changes.business) changes.id = null;
    try {
      if (typed('variable') && variableFilter(typed('variable')))
        changes.variable = adding('variable', typed('variable'));
      set(changes);
    } catch (error) {
      setFault(explain(error));
    }
  }

  return (
    <form class="more-filters" onSubmit={apply}>
      <Field label="Variable" hint="Operators: = != > >= < <=" error={fault}>
        <input name="variable" placeholder="customer.name=Ada" />
      </Field>
      {FIELDS.map(([name, hint]) => (
        <Field key={name} label={NAMES[name]} hint={TIMES.includes(name) ? 'Local time' : hint}>
          {TIMES.includes(name) ? (
            <input
              name={name}
              type="datetime-local"
              min="1000-01-01T00:00"
              step={1}
              defaultValue={shown(query, name)}
            />
          ) : (
            <input name={name} defaultValue={shown(query, name)} />
          )}
        </Field>
      ))}
      <div class="actions">
        <Button type="submit" kind="primary">
          Apply
        </Button>
      </div>
    </form>
  );
}

/** What is filtered by, each with a way to take it away. */
function Chips({ query }: { query: URLSearchParams }) {
  const chips = [...query].filter(([name, value]) => value && Object.hasOwn(NAMES, name));
  if (!chips.length) return null;
  return (
    <ul class="chips" aria-label="Active filters">
      {chips.map(([name, value]) => (
        <li key={`${name}=${value}`} title={value}>
          <span class="quiet">{NAMES[name]}</span>
          {TIMES.includes(name)
            ? shown(query, name).replace('T', ' ')
            : value.length > 60
              ? `${value.slice(0, 60)}…`
              : value}
          <a
            href={linkTo({ [name]: query.getAll(name).filter((one) => one !== value) })}
            aria-label={`Remove ${NAMES[name]} ${value}`}
          >
            ×
          </a>
        </li>
      ))}
    </ul>
  );
}
