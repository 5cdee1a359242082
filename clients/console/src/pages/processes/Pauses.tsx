// What is paused for a process, with links to where it is resumed.
import type { DeployedFile } from '../../api/types';
import { to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { startTimersOf, usePausedStartTimers } from '../timers/paused';
import { useUsage } from '../usage/usage';
import { useJobSettings } from '../workers/settings';

/** Returns a function that renders the pauses of a deployed file. */
export function usePauses() {
  const timers = usePausedStartTimers();
  const processes = useJobSettings(true, mayOpen('workers'))?.pausedProcesses;
  const paused = useUsage(true).data?.items.filter((one) => one.pausedSince);
  return ({ kind, resourceKey, resourceId, tenantId }: DeployedFile) =>
    kind === 'PROCESS' && (
      <>
        {paused?.some((one) => one.processDefinitionId === resourceId && one.tenantId === tenantId) && (
          <a class="state paused" href={to('usage')}>
            Process paused
          </a>
        )}{' '}
        {timers?.some((one) => one.processDefinitionKey === resourceKey) && (
          <a class="state paused" href={startTimersOf(resourceId)}>
            Start timers paused
          </a>
        )}{' '}
        {processes?.some((one) => one.processDefinitionId === resourceId && one.tenantId === tenantId) && (
          <a class="state paused" href={to('workers')}>
            Jobs paused
          </a>
        )}
      </>
    );
}
