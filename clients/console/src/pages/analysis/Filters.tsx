// Chooses process, version and period.
import type { ProcessDefinition } from '../../api/types';
import { changed, go, type Query, useAddress } from '../../app/address';
import { zone } from '../../app/preferences';
import { Field } from '../../ui/Field';
import { engineNow } from '../../ui/format';
import { dayOf, PERIODS, STANDARD_PERIOD } from './period';
import { VariableFields } from './VariableFilters';

const WEEK_MS = 7 * 86_400_000;
const DAYS = 'days';

export const nameOf = (process: ProcessDefinition) => process.name || process.processDefinitionId;

export interface FiltersProps {
  /** The latest version of each. */
  processes: ProcessDefinition[];
  chosen: ProcessDefinition | undefined;
  versions: ProcessDefinition[];
}

export function Filters({ processes, chosen, versions }: FiltersProps) {
  const address = useAddress();
  const { query } = address;
  const set = (changes: Query) => go(changed(address, changes));
  const hasTenants = new Set(processes.map(({ tenantId }) => tenantId)).size > 1;
  const hasDays = query.has('from') || query.has('to');
  const unlisted = chosen ? null : query.get('process');

  function chooseProcess(key: string) {
    const one = processes.find(({ processDefinitionKey }) => processDefinitionKey === key);
    const tenant = hasTenants ? one?.tenantId : null;
    set({ process: one?.processDefinitionId, tenant, version: null, element: null, a: null, b: null });
  }

  function choosePeriod(period: string) {
    const day = (agoMs: number) => dayOf(engineNow() - agoMs, zone.get() === 'utc');
    set(period === DAYS ? { period: null, from: day(WEEK_MS), to: day(0) } : { period, from: null, to: null });
  }

  const dayField = (name: string, label: string) => (
    <Field label={label}>
      <input
        type="date"
        ref={(input) => {
          // While a year is being typed, the input has values that the address must not overwrite.
          if (input && input !== document.activeElement) input.value = query.get(name) ?? '';
        }}
        onChange={({ currentTarget: { value } }) => value >= '1970' && set({ [name]: value })}
      />
    </Field>
  );

  return (
    <div class="analysis-filters">
      <Field label="Process">
        <select
          value={chosen?.processDefinitionKey ?? (unlisted ? 'unlisted' : '')}
          onChange={(event) => chooseProcess(event.currentTarget.value)}
        >
          <option value="">All processes</option>
          {unlisted && <option value="unlisted">{unlisted}</option>}
          {processes.map((one) => (
            <option key={one.processDefinitionKey} value={one.processDefinitionKey}>
              {nameOf(one) + (hasTenants ? ` (${one.tenantId})` : '')}
            </option>
          ))}
        </select>
      </Field>
      {versions.length > 0 && (
        <Field label="Version">
          <select value={query.get('version') ?? ''} onChange={(event) => set({ version: event.currentTarget.value })}>
            <option value="">All versions</option>
            {versions.map(({ version, versionTag }) => (
              <option key={version} value={version}>
                {`Version ${version}${versionTag ? ` (${versionTag})` : ''}`}
              </option>
            ))}
          </select>
        </Field>
      )}
      <Field label="Period">
        <select
          value={hasDays ? DAYS : (query.get('period') ?? STANDARD_PERIOD)}
          onChange={(event) => choosePeriod(event.currentTarget.value)}
        >
          {[...PERIODS].map(([value, { name }]) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
          <option value={DAYS}>Custom range</option>
        </select>
      </Field>
      {hasDays && dayField('from', 'First day')}
      {hasDays && dayField('to', 'Last day')}
      <VariableFields />
    </div>
  );
}
