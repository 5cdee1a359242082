// Reads what is set for job types and processes, and says it in words.
import { get } from '../../api/client';
import type { JobLimit, JobTypeSetting, JobTypeSettings } from '../../api/types';
import { useLive } from '../../app/live';
import { count, span } from '../../ui/format';

export type NamedType = Pick<JobTypeSetting, 'jobType' | 'tenantId'>;

export const useJobSettings = (quiet = false, isWanted = true) =>
  useLive(async (signal) => (isWanted ? get<JobTypeSettings>('job-types', signal) : undefined), [isWanted], {
    poll: true,
    everyMs: 5000,
    concerns: () => false,
    quiet,
  }).data;

export const settingOf = (settings: JobTypeSettings | undefined, { jobType, tenantId }: NamedType) =>
  settings?.items.find((one) => one.jobType === jobType && one.tenantId === tenantId);

export const readSetting = async ({ jobType, tenantId }: NamedType) =>
  (await get<JobTypeSettings>('job-types')).items.find((one) => one.jobType === jobType && one.tenantId === tenantId);

export const pathOf = ({ jobType, tenantId }: NamedType, what: 'limit' | 'pause' | 'retry-policy') =>
  `job-types/${encodeURIComponent(jobType)}/${what}?tenantId=${encodeURIComponent(tenantId)}`;

export function describeLimit({ maxActive, rate, period, key, maxActivePerKey, ratePerKey }: JobLimit) {
  const within = period === 1000 ? 'per second' : `per ${span(period)}`;
  return [
    maxActive && `${count(maxActive)} active`,
    rate && `${count(rate)} ${within}`,
    maxActivePerKey && `${count(maxActivePerKey)} active for each ${key}`,
    ratePerKey && `${count(ratePerKey)} ${within} for each ${key}`,
    key && !maxActivePerKey && !ratePerKey && `round-robin by ${key}`,
  ]
    .filter(Boolean)
    .join(', ');
}
