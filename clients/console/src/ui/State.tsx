import { words } from './format';

export type StateKind = 'running' | 'stopped' | 'ended' | 'canceled' | 'paused';

const NAMES: Record<string, [string, StateKind]> = {
  ACTIVE: ['Running', 'running'],
  COMPLETED: ['Completed', 'ended'],
  TERMINATED: ['Canceled', 'canceled'],
  CANCELED: ['Canceled', 'canceled'],
  SUSPENDED: ['Suspended', 'paused'],
  FAILED: ['Failed', 'stopped'],
  KEPT: ['Buffered', 'running'],
  AWAY: ['Unreachable', 'stopped'],
};

/** How something stands, as a coloured word. `kind` is for states that only the caller knows. */
export function State({ state, hasIncident, kind }: { state: string; hasIncident?: boolean; kind?: StateKind }) {
  const [name, own] =
    hasIncident && state === 'ACTIVE' ? ['Incident', 'stopped'] : (NAMES[state] ?? [words(state), 'ended']);
  return <span class={`state ${kind ?? own}`}>{name}</span>;
}
