// The elements at which instances are waiting now, the longest wait first.
import type { ElementFigures } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { type Model, nameIn } from '../../diagram/model';
import { Empty } from '../../ui/Empty';
import { count } from '../../ui/format';
import { Section } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { duration } from './figures';
import { longestWaitMs } from './heat';

export function Waiting({ elements, model }: { elements: ElementFigures[]; model: Model | null | undefined }) {
  const { query } = useAddress();
  const rows = elements
    .filter(({ active }) => active)
    .sort((a, b) => (longestWaitMs(b) ?? 0) - (longestWaitMs(a) ?? 0));
  const list = Object.fromEntries(['process', 'version', 'tenant', 'variable'].map((one) => [one, query.getAll(one)]));
  if (!rows.length) return <Empty title="No instances are waiting" />;
  return (
    <Section
      title="Waiting now"
      actions={
        <SaveButton<ElementFigures>
          entity="waiting"
          source={() => rows}
          columns={[
            ['elementId', (row) => row.elementId],
            ['name', (row) => nameIn(model, row.elementId)],
            ['active', (row) => row.active],
            ['longestWaitMs', longestWaitMs],
            ['oldestActiveDate', (row) => row.oldestActiveDate],
          ]}
        />
      }
    >
      <Table label="Waiting instances">
        <thead>
          <tr>
            <th>Element</th>
            <th class="number">Waiting</th>
            <th class="number">Longest wait</th>
            <th class="wide-only">Since</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.elementId} class={row.elementId === query.get('element') ? 'chosen' : undefined}>
              <td class="main">
                <a href={to('instances', { ...list, state: 'active', element: row.elementId, sort: 'startDate' })}>
                  {nameIn(model, row.elementId)}
                </a>
              </td>
              <td class="number">{count(row.active)}</td>
              <td class="number">{duration(longestWaitMs(row))}</td>
              <td class="wide-only">{row.oldestActiveDate && <Time iso={row.oldestActiveDate} />}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
