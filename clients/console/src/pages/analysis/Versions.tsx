// The instances of each version.
import type { VersionFigures } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { marked, useRollouts } from '../../rollout/statuses';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { COLUMNS, FigureCells } from './figures';

export function Versions({ versions }: { versions: VersionFigures[] }) {
  const address = useAddress();
  const rollouts = useRollouts();
  return (
    <Section title="Instances by version">
      <Table label="Versions">
        <thead>
          <tr>
            <th>Version</th>
            {COLUMNS.map(([field, title]) => (
              <th key={field} class="number">
                {title}
              </th>
            ))}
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
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
