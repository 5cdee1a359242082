import { State, type StateKind } from '../../ui/State';

const KINDS: Record<string, StateKind> = {
  HEALTHY: 'ended',
  READY: 'ended',
  EXPORTING: 'ended',
  COMPLETED: 'ended',
  FOLLOWER: 'ended',
  LEADER: 'running',
  IN_PROGRESS: 'running',
  OPENING: 'running',
  REBUILDING: 'running',
  DEGRADED: 'paused',
  PAUSED: 'paused',
  SOFT_PAUSED: 'paused',
  RECOVERING: 'paused',
  DISABLED: 'canceled',
  UNKNOWN: 'canceled',
};

/** The state of any part of the cluster. What is not known to be harmless is shown as trouble. */
export const Health = ({ state }: { state: string }) => <State state={state} kind={KINDS[state] ?? 'stopped'} />;
