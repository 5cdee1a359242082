import './rollout.css';
import type { ComponentChildren } from 'preact';
import type { Release, RolloutStatus } from '../api/types';
import { OfTenant } from '../ui/Exact';
import { Time } from '../ui/Time';

/** Says that the guard has rolled a version or a release back, and why; nothing otherwise. The `children` are its actions. */
export function GuardStop({ status, children }: { status: RolloutStatus | Release; children: ComponentChildren }) {
  const stop = status.rollout?.guardStop;
  if (!stop) return null;
  return (
    <div class="problem guard-stop" role="alert">
      <div class="user-text">
        <strong>
          The rollout of {'members' in status ? `release ${status.deploymentKey}` : status.processDefinitionId}
          <OfTenant id={status.tenantId} /> was stopped
        </strong>{' '}
        at <Time iso={stop.date} />
        <p>{stop.message}</p>
      </div>
      {children}
    </div>
  );
}
