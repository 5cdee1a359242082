// The terms of a rollout, in words.
import type { ReleaseRollout, RolloutGuard } from '../api/types';
import { count, counted } from '../ui/format';

export const percent = (value: number) => `${count(value)} %`;

/** Such as `5 % of the new instances`. */
export const describeShare = ({ percent: share, condition }: ReleaseRollout) =>
  `${percent(share)} of the new instances${condition ? ` that meet the condition ${condition}` : ''}`;

export const describeGuard = ({ maxIncidentPercent, minInstances }: RolloutGuard) =>
  `rolls back if ${percent(maxIncidentPercent)} more instances fail or stall than in the default version, ` +
  `after ${counted(minInstances, 'instance')}`;
