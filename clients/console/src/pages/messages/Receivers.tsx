import type { MessageSubscription } from '../../api/types';
import { to } from '../../app/address';
import { Exact, OfTenant } from '../../ui/Exact';
import { PageLink } from '../../ui/PageLink';
import { State } from '../../ui/State';
import { tenantInLink } from '../../ui/TenantChoice';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

/** An event that waits for a message, or has had one. A start event has no instance and no correlation key. */
type Receiver = Pick<MessageSubscription, 'messageName' | 'processDefinitionId' | 'elementId' | 'tenantId'> &
  Partial<Pick<MessageSubscription, 'correlationKey' | 'processInstanceKey'>>;

interface Props {
  label: string;
  rows: (Receiver & { time?: string | null })[];
  /** Without it there is no column of times. */
  timeHead?: string;
  /** The keys of the instances that are marked as suspended. */
  suspended?: Set<string>;
}

/** Events that wait for a message, or have had one. */
export const Receivers = ({ label, rows, timeHead, suspended }: Props) => (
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
              <span class="quiet">New instance</span>
            )}{' '}
            {suspended?.has(row.processInstanceKey ?? '') && <State state="SUSPENDED" />}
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
