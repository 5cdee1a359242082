// Reads what each process takes of the cluster, and pauses and resumes whole processes.
import { call, get } from '../../api/client';
import type { ProcessUsage, ProcessUsageList } from '../../api/types';
import { useLive } from '../../app/live';
import { READ_INSTANCE } from '../../app/needs';
import { may } from '../../app/user';

export type NamedProcess = Pick<ProcessUsage, 'processDefinitionId' | 'tenantId'>;

/** @param quiet for pages that only mark held and paused processes */
export const useUsage = (quiet: boolean) =>
  useLive(async (signal) => (may(READ_INSTANCE) ? get<ProcessUsageList>('process-usage', signal) : undefined), [], {
    poll: true,
    everyMs: quiet ? 15_000 : 2000,
    concerns: () => false,
    quiet,
  });

export const setPaused = ({ processDefinitionId, tenantId }: NamedProcess, isPaused: boolean) =>
  call(
    isPaused ? 'PUT' : 'DELETE',
    `processes/${encodeURIComponent(processDefinitionId)}/pause?tenantId=${encodeURIComponent(tenantId)}`,
  );

export const partitions = (ids: number[]) => `${ids.length === 1 ? 'partition' : 'partitions'} ${ids.join(', ')}`;
