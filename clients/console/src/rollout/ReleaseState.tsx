import type { Release } from '../api/types';
import { State, type StateKind } from '../ui/State';

const KINDS: Record<Release['state'], StateKind> = {
  STAGED: 'paused',
  ROLLING_OUT: 'running',
  STOPPED_BY_GUARD: 'stopped',
  ROLLED_BACK: 'canceled',
  RELEASED: 'ended',
  PARTLY_RELEASED: 'paused',
  SUPERSEDED: 'canceled',
};

export const ReleaseState = ({ release: { state } }: { release: Release }) => (
  <State state={state} kind={KINDS[state]} />
);
