// The pauses and limits that may keep the jobs of an instance from workers.
import type { ProcessInstance } from '../../api/types';
import { describeLimit, settingOf, useJobSettings } from '../workers/settings';

export function JobHolds({ instance, types }: { instance: ProcessInstance; types: string[] }) {
  const { processDefinitionId, tenantId } = instance;
  const settings = useJobSettings(true);
  const texts = [...new Set(types)].map((jobType) => {
    const setting = settingOf(settings, { jobType, tenantId });
    if (setting?.isPaused) return `Jobs of type “${jobType}” are paused.`;
    return setting?.limit && `Jobs of type “${jobType}” are limited to ${describeLimit(setting.limit)}.`;
  });
  if (
    settings?.pausedProcesses.some(
      (one) => one.processDefinitionId === processDefinitionId && one.tenantId === tenantId,
    )
  )
    texts.unshift('The jobs of this process are paused.');
  const text = texts.filter(Boolean).join(' ');
  return text ? <p class="job-holds user-text">{text}</p> : null;
}
