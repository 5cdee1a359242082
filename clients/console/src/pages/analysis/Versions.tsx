// The instances of each version.
import type { VersionFigures } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { marked, useRollouts } from '../../rollout/statuses';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import type { Coverage } from './CoverageNote';
import { COLUMNS, FigureCells, OnTimeCell } from './figures';
import { FIGURE_COLUMNS, ON_TIME_COLUMNS, SaveFigures } from './SaveFigures';

export function Versions({ versions, coverage }: { versions: VersionFigures[]; coverage: Coverage }) {
  const address = useAddress();
  const rollouts = useRollouts();
  const hasTarget = versions.some(({ onTime }) => onTime);
  return (
    <Section
      title="Instances by version"
      actions={
        <SaveFigures<VersionFigures>
          entity="versions"
          source={() => versions}
          columns={[
            ['version', (row) => row.version],
            ['tenantId', (row) => row.tenantId],
            ...FIGURE_COLUMNS,
            ...ON_TIME_COLUMNS,
          ]}
          coverage={coverage}
        />
      }
    >
      <Table label="Versions">
        <thead>
          <tr>
            <th>Version</th>
            {COLUMNS.map(([field, title]) => (
              <th key={field} class="number">
                {title}
              </th>
            ))}
            {hasTarget && <th class="number">On time</th>}
          </tr>
        </thead>
        <tbody>
          {versions.map((one) => (
            <tr key={one.processDefinitionKey}>
              <td class="main">
                {one.version === null ? (
                  'A deleted version'
                ) : (
                  <a href={changed(address, { version: one.version })}>
                    {marked(`Version ${one.version}`, rollouts, one.processDefinitionKey)}
                  </a>
                )}
              </td>
              <FigureCells figures={one} />
              {hasTarget && <OnTimeCell of={one.onTime} />}
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
