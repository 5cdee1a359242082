import type { Receiver } from '../../api/types/messages';
import { to } from '../../app/address';
import { Exact, OfTenant } from '../../ui/Exact';
import { PageLink } from '../../ui/PageLink';
import { tenantInLink } from '../../ui/TenantChoice';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

interface Props {
  label: string;
  rows: (Receiver & { time?: string })[];
  /** Without it there is no column of times. */
  timeHead?: string;
}

/** Events that wait for a message, or have had one. */
export const Receivers = ({ label, rows, timeHead }: Props) => (
  <Table label={label}>
    <thead>
      <tr>
        <th>Message name</th>
        <th>Correlation key</th>
        <th>Process</th>
        <th>Element</th>
        <th>Instance</th>
        {timeHead && <th>{timeHead}</th>}
      </tr>
    </thead>
    <tbody>
      {rows.map((row, at) => (
        <tr key={at}>
          <td>
            <Exact text={row.messageName} />
          </td>
          <td>{row.processInstanceKey ? <Exact text={row.correlationKey ?? ''} /> : <span class="quiet">Any</span>}</td>
          <td class="user-text">
            <PageLink href={to('instances', { process: row.processDefinitionId, tenant: tenantInLink(row.tenantId) })}>
              {row.processDefinitionId}
            </PageLink>
            <OfTenant id={row.tenantId} />
          </td>
          <td class="user-text">{row.elementId}</td>
          <td>
            {row.processInstanceKey ? (
              <PageLink href={to(['instance', row.processInstanceKey])}>{row.processInstanceKey}</PageLink>
            ) : (
              <span class="quiet">Starts one</span>
            )}
          </td>
          {timeHead && (
            <td>
              <Time iso={row.time} />
            </td>
          )}
        </tr>
      ))}
    </tbody>
  </Table>
);
