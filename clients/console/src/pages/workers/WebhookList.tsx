// The webhooks that listen at this gateway, and why others do not. Nothing where there are none.
import { get } from '../../api/client';
import type { Webhook, Webhooks } from '../../api/types';
import { useLive } from '../../app/live';
import { OfTenant } from '../../ui/Exact';
import { count } from '../../ui/format';
import { Table } from '../../ui/Table';
import { WEBHOOK_STATES } from './webhook-states';

const SHOWN = 500;
const CREDENTIALS = { NONE: '', BASIC: 'Password', APIKEY: 'API key', JWT: 'Token' };

function guards({ authentication, isSigned }: Webhook) {
  if (!authentication) return '–';
  return [CREDENTIALS[authentication], isSigned && 'Signature'].filter(Boolean).join(', ') || 'None';
}

export function WebhookList() {
  const { data } = useLive((signal) => get<Webhooks>('webhooks', signal), [], {
    poll: true,
    everyMs: 5000,
    concerns: () => false,
  });
  if (!data?.items.length) return null;
  const { items } = data;
  return (
    <>
      <h2>Webhooks{items.length > SHOWN && `: the first ${SHOWN} of ${count(items.length)}`}</h2>
      <Table label="Webhooks">
        <thead>
          <tr>
            {['Path', 'State', 'Methods', 'Authentication', 'Process', 'Element'].map((name) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.slice(0, SHOWN).map((webhook) => (
            <tr key={`${webhook.processDefinitionKey} ${webhook.elementId}`}>
              <td class="user-text">{webhook.url}</td>
              <td>
                <span class={`state ${webhook.state === 'LISTENING' ? 'running' : 'stopped'}`}>
                  {WEBHOOK_STATES[webhook.state]}
                </span>
                {webhook.problem && <p class="webhook-problem user-text">{webhook.problem}</p>}
              </td>
              <td>{webhook.methods.length > 1 ? 'Any' : (webhook.methods[0] ?? '–')}</td>
              <td>{guards(webhook)}</td>
              <td class="user-text">
                {webhook.processDefinitionId}, version {webhook.processDefinitionVersion}
                <OfTenant id={webhook.tenantId} />
              </td>
              <td class="user-text">{webhook.elementId}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    </>
  );
}
