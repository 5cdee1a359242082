// A page of instances. Its rows are drawn at once; errors and variables follow.
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { Incident, ProcessInstance } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { OfTenant } from '../../ui/Exact';
import { lasted } from '../../ui/format';
import { State } from '../../ui/State';
import { SortHead, Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { columnsOf, readValues, textOf } from './columns';
import { type Filter, incidentFilters } from './filters';
import { useRestarts } from './related';
import { useWaits } from './waits';

export const NEWEST_FIRST = '-startDate';

export interface InstanceTableProps {
  items: ProcessInstance[];
  /** The filter that has found the items. */
  list: Filter;
  isChosen: (key: string) => boolean;
  onChoose: (keys: string[], isChosen: boolean) => void;
}

/** For each instance, the message of an incident that the list is about. One with many must not crowd out the others. */
async function readErrors(keys: string[], wanted: (Filter | null)[], signal: AbortSignal) {
  const errors = new Map<string, string>();
  const unknown = () => keys.filter((key) => !errors.has(key));
  for (const conditions of wanted)
    for (let left = unknown(); left.length; left = unknown()) {
      const filter = { ...conditions, state: 'ACTIVE', processInstanceKey: { $in: left } };
      const { items, page } = await search<Incident>('incidents', { filter, signal });
      for (const one of items) errors.set(one.processInstanceKey, one.errorMessage);
      if (items.length >= page.totalItems) break;
    }
  return errors;
}

export function InstanceTable({ items, list, isChosen, onChoose }: InstanceTableProps) {
  const columns = columnsOf(useAddress().query);
  const keys = items.map((one) => one.processInstanceKey);
  const stopped = items.filter((one) => one.hasIncident).map((one) => one.processInstanceKey);
  const wanted = incidentFilters(list);
  const errors = useLive((signal) => readErrors(stopped, wanted, signal), [String(stopped), JSON.stringify(wanted)], {
    concerns: about('incidents'),
    keep: true,
  }).data;
  const values = useLive((signal) => readValues(keys, columns, false, signal), [String(keys), String(columns)], {
    concerns: about('variables'),
    keep: true,
  }).data;
  const restartsOf = useRestarts(items);
  const waitsOf = useWaits(items);
  const isAnyRunning = items.some((one) => !one.endDate);
  const isWhole = keys.every(isChosen);
  const now = useNow();
  return (
    <Table label="Instances" class="list instance-rows">
      <thead>
        <tr>
          <th class="pick">
            <input
              type="checkbox"
              checked={isWhole}
              aria-label="Select this page"
              onChange={() => onChoose(keys, !isWhole)}
            />
          </th>
          <SortHead standard={NEWEST_FIRST} field="state">
            State
          </SortHead>
          <SortHead standard={NEWEST_FIRST} field="processDefinitionName">
            Process
          </SortHead>
          <SortHead standard={NEWEST_FIRST} field="processInstanceKey" class="wide-only">
            Key
          </SortHead>
          <SortHead standard={NEWEST_FIRST} field="businessId" class="wide-only">
            Business ID
          </SortHead>
          {isAnyRunning && <th class="wide-only">Waiting at</th>}
          {columns.map((column) => (
            <th key={column} class="mono">
              {column}
            </th>
          ))}
          <SortHead standard={NEWEST_FIRST} field="startDate">
            Started
          </SortHead>
          <SortHead standard={NEWEST_FIRST} field="duration" class="number wide-only">
            Duration
          </SortHead>
        </tr>
      </thead>
      <tbody>
        {items.map((one) => {
          const key = one.processInstanceKey;
          const error = one.hasIncident && errors?.get(key);
          return (
            <tr key={key} class={isChosen(key) ? 'chosen' : undefined}>
              <td class="pick">
                <input
                  type="checkbox"
                  checked={isChosen(key)}
                  aria-label={`Select ${key}`}
                  onChange={() => onChoose([key], !isChosen(key))}
                />
              </td>
              <td>
                <State state={one.state} hasIncident={one.hasIncident} />
                {restartsOf(key).length > 0 && <div class="quiet">Restarted</div>}
              </td>
              <td class="main">
                <a href={to(['instance', key])}>{one.processDefinitionName || one.processDefinitionId}</a>
                <span class="quiet"> v{one.processDefinitionVersion}</span>
                <OfTenant id={one.tenantId} />
                {one.businessId && <div class="quiet phone-only">{one.businessId}</div>}
                {error && (
                  <div class="why" title={error}>
                    {error}
                  </div>
                )}
              </td>
              <td class="mono wide-only">
                <a href={to(['instance', key])}>{key}</a>
              </td>
              <td class="wide-only">{one.businessId}</td>
              {isAnyRunning && <td class="waits wraps wide-only">{waitsOf(key)}</td>}
              {columns.map((column) => {
                const text = textOf(values?.get(key)?.get(column))?.slice(0, 500);
                return (
                  <td key={column} class="variable-cell" title={text}>
                    {text}
                  </td>
                );
              })}
              <td>
                <Time iso={one.startDate} />
              </td>
              <td class="number wide-only">{lasted(one.startDate, one.endDate, now)}</td>
            </tr>
          );
        })}
      </tbody>
    </Table>
  );
}
