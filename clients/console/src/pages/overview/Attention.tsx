// Everything that is paused, limited, stuck or without a worker. None of it raises an incident.
import type { Releasing } from '../../rollout/releases';
import { OfTenant } from '../../ui/Exact';
import { counted } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { type Finding, useFindings } from './findings';

/** Of each kind. */
const MOST_SHOWN = 5;

const shown = (findings: Finding[]): Finding[] =>
  findings.length > MOST_SHOWN
    ? [...findings.slice(0, MOST_SHOWN), { name: `and ${counted(findings.length - MOST_SHOWN, 'other')}` }]
    : findings;

export function Attention({ rollouts }: { rollouts: Releasing }) {
  const kinds = useFindings(rollouts);
  if (!kinds.some((kind) => kind.findings.length)) return null;
  return (
    <Section title="Needs attention">
      <Table label="Paused or stuck">
        <thead>
          <tr>
            <th>State</th>
            <th>Name</th>
            <th class="wide-only">Details</th>
          </tr>
        </thead>
        <tbody>
          {kinds.flatMap(({ state, isFault, findings, all }) =>
            shown(findings).map(({ name, href = all, tenantId, detail }, at) => (
              <tr key={`${state} ${all} ${at}`}>
                <td>
                  <span class={`state ${isFault ? 'stopped' : 'paused'}`}>{state}</span>
                </td>
                <td class="main user-text">
                  <a href={href}>{name}</a>
                  {tenantId && <OfTenant id={tenantId} />}
                </td>
                <td class="main user-text wide-only">
                  <span class="quiet">{detail}</span>
                </td>
              </tr>
            )),
          )}
        </tbody>
      </Table>
    </Section>
  );
}
