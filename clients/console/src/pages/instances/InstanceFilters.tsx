// What the filter bar offers for a list of instances.
import { about } from '../../api/changes';
import { explain } from '../../api/client';
import type { ProcessDefinition, ProcessInstance } from '../../api/types';
import { address, type Query, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { notify } from '../../app/notice';
import { t } from '../../i18n/strings';
import { findEntries, hasLines, INSTANCES, isLongKey, readExact } from '../../search/entries';
import { FilterBar } from '../../search/FilterBar';
import { EXAMPLES, readTerm, variableFilter } from '../../search/grammar';
import type { MoreFiltersProps } from '../../search/MoreFilters';
import { adding } from '../../search/query';
import { SavedViews } from '../../views/SavedViews';
import { DATES, NAMES } from './filters';

/** States as one choice, since “with an incident” is how people think of it. */
const STATES: [string, string | null, string | null][] = [
  ['Running', 'active', null],
  ['Incidents', 'active', 'yes'],
  ['Suspended', 'suspended', null],
  ['Completed', 'completed', null],
  ['Canceled', 'canceled', null],
  ['All', null, null],
];

const HINTS = {
  value: 'Part of any variable, in any case',
  error: 'Part of the message, in any case',
  business: '* matches any text',
  element: 'Element ID in the model',
  ended: 'Such as 2h or 2026-03-01',
  parent: 'Key of the calling instance',
  tag: '',
  trace: '',
};

const MORE: MoreFiltersProps = {
  fields: {
    variable: { label: 'Variable', hint: 'Operators: = != > >= < <=', placeholder: 'customer.name=Ada', adds: true },
    ...Object.fromEntries(Object.entries(HINTS).map(([name, hint]) => [name, { label: NAMES[name]!, hint }])),
  },
  check({ variable, business }) {
    if (variable) variableFilter(variable);
    return business ? { id: null } : {};
  },
};

/** Keys and lists name their instances, whatever was listed before. */
function only(id: string[]): Query {
  const others = [...address().query.keys()].filter((name) => name !== 'column');
  return { ...Object.fromEntries(others.map((name) => [name, null])), id };
}

async function meaningOf(text: string): Promise<Query> {
  if (readTerm(text.split('\t')[0]!.includes('=') || !hasLines(text) ? text : '')?.kind === 'variable')
    return { variable: adding('variable', text) };
  if (isLongKey(text)) return only([text]);
  if (!hasLines(text) && /[*?]/.test(text)) return { business: text, id: null };
  const { ids, failure } = await findEntries(INSTANCES, text);
  if (failure) notify(`${t.filters.onlyExact} ${explain(failure)}`, true);
  return ids.length > 1 || isLongKey(ids[0]!) || /[*?]/.test(ids[0]!) ? only(ids) : { business: ids[0], id: null };
}

export interface InstanceFiltersProps {
  /** The newest first. */
  definitions: ProcessDefinition[];
  rows: ProcessInstance[] | undefined;
  fault: string | undefined;
}

export function InstanceFilters({ definitions, rows, fault }: InstanceFiltersProps) {
  const { query } = useAddress();
  const states = STATES.map(([label, state, incident]) => ({
    label,
    changes: { state, incident },
    current: query.get('state') === state && query.get('incident') === incident,
  }));
  const versions = definitions.filter((one) => one.processDefinitionId === query.get('process'));
  return (
    <>
      <FilterBar
        views={<SavedViews />}
        switches={{ label: 'State', all: states }}
        search={{
          label: 'Find instances',
          placeholder: 'Keys, business IDs, city=Bern, amount>100',
          title: EXAMPLES,
          read: meaningOf,
        }}
        process={{ processes: definitions, rows, versions, resets: { element: null, at: null } }}
        period={{ dates: DATES }}
        more={MORE}
        chips={NAMES}
        fault={fault}
      />
      {query.getAll('id').length > 1 && !fault && <NotFound ids={query.getAll('id')} />}
    </>
  );
}

/** The entries of a list that name no instance, regardless of the other filters. */
function NotFound({ ids }: { ids: string[] }) {
  const entries = [...new Set(ids.map((one) => one.trim()))].filter(Boolean);
  const { data } = useLive((signal) => readExact(INSTANCES, entries, signal), [JSON.stringify(entries)], {
    concerns: about(INSTANCES.entity),
  });
  const missing = entries.filter((one) => data && !data.has(one));
  if (!missing.length) return null;
  return (
    <p class="problem user-text not-found" role="status" tabIndex={0}>
      {t.filters.notFound(missing, entries.length)}
    </p>
  );
}
