// The figures for each value of a variable.
import { useState } from 'preact/hooks';
import { parse } from '../../api/json';
import type { ThroughputGroup } from '../../api/types';
import { useLive } from '../../app/live';
import { Button } from '../../ui/Button';
import { type Columns, valueCell } from '../../ui/csv';
import { Empty } from '../../ui/Empty';
import { count, words } from '../../ui/format';
import { Actions } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { COUNTS, labelOf, total } from './charts';
import { duration, OnTimeCell } from './figures';
import { ON_TIME_COLUMNS, SaveFigures } from './SaveFigures';
import { readAllGroups, type ThroughputData } from './statistics';

/** Each value takes several scans. */
const ALL_EVERY_MS = 600_000;

const CSV_COLUMNS: Columns<ThroughputGroup> = [
  ['kind', ({ kind }) => kind],
  ['value', ({ value }) => value && valueCell(parse(value))],
  ...COUNTS.map((name): Columns<ThroughputGroup>[number] => [name, ({ buckets }) => total(buckets, name)]),
  ['medianMs', ({ medianMs }) => medianMs],
  ['p95Ms', ({ p95Ms }) => p95Ms],
  ['maxMs', ({ maxMs }) => maxMs],
  ...ON_TIME_COLUMNS,
];

/** The most frequent values, and all of them on request. */
export function Groups({ data }: { data: ThroughputData }) {
  const { groups = [], groupBy, scope } = data;
  const [expanded, setExpanded] = useState('');
  const isAll = expanded === scope + groupBy;
  const all = useLive(async (signal) => (isAll ? readAllGroups(data, signal) : undefined), [isAll, scope, groupBy], {
    concerns: () => false,
    everyMs: ALL_EVERY_MS,
  });
  if (!groups.length) return <Empty title="No instances started or ended in this period" />;
  return (
    <>
      <GroupTable groups={all.data ?? groups} groupBy={groupBy} />
      <Actions>
        {groups.some(({ kind }) => kind === 'OTHER') && (
          <Button busy={isAll && !all.data && !all.error} onClick={() => setExpanded(isAll ? '' : scope + groupBy)}>
            {isAll ? 'Show the most frequent values' : 'Show all values'}
          </Button>
        )}
        <SaveFigures entity="groups" source={() => readAllGroups(data)} columns={CSV_COLUMNS} coverage={data} />
      </Actions>
    </>
  );
}

/** With a bar for each median duration. */
function GroupTable({ groups, groupBy }: { groups: ThroughputGroup[]; groupBy: string | undefined }) {
  const hasTarget = groups.some(({ onTime }) => onTime);
  const longest = groups.reduce((most, { medianMs }) => Math.max(most, medianMs ?? 0), 1);
  return (
    <Table label="Groups">
      <thead>
        <tr>
          <th class="mono">{groupBy}</th>
          {[...COUNTS.map(words), 'Median', 'p95', ...(hasTarget ? ['On time'] : [])].map((name) => (
            <th key={name} class="number">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {groups.map((group) => (
          <tr key={group.value ?? group.kind}>
            <td class="main">
              <span class={group.value === null ? 'quiet' : 'mono user-text'}>{labelOf(group)}</span>
              <div class="meter" title="Median duration">
                <span class="running" style={{ width: `${(100 * (group.medianMs ?? 0)) / longest}%` }} />
              </div>
            </td>
            {COUNTS.map((name) => (
              <td key={name} class="number">
                {count(total(group.buckets, name))}
              </td>
            ))}
            <td class="number">{duration(group.medianMs)}</td>
            <td class="number">{duration(group.p95Ms)}</td>
            {hasTarget && <OnTimeCell of={group.onTime} />}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
