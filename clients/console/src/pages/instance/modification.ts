// A modification while it is being planned. Nothing changes until all its steps are applied together.
import type { Role } from '../../diagram/looks';

/** What runs at an element moves, or ends (`to` is null); or an element is started (`from` is null). */
export interface Step {
  from: string | null;
  to: string | null;
}

export interface Modification {
  steps: Step[];
  /** The element whose target is asked for. */
  chosen: string | null;
}

/** The first choice says what moves, the second where to. An element where nothing runs is started. */
export function choose({ steps, chosen }: Modification, id: string, isActive: boolean): Modification {
  if (chosen === id) return { steps, chosen: null };
  if (chosen)
    return { steps: [...steps.filter(({ from }) => from !== chosen), { from: chosen, to: id }], chosen: null };
  return isActive ? { steps, chosen: id } : { steps: [...steps, { from: null, to: id }], chosen: null };
}

export function rolesOf({ steps, chosen }: Modification) {
  const roles = new Map<string, Role>();
  for (const { from, to } of steps) {
    if (from) roles.set(from, 'leaving');
    if (to) roles.set(to, 'arriving');
  }
  return chosen ? roles.set(chosen, 'chosen') : roles;
}

/** By the ids of elements, so the engine finds their instances, however many there are. */
export const instructionsOf = (steps: Step[]) => ({
  activateInstructions: steps.filter(({ from }) => !from).map(({ to }) => ({ elementId: to })),
  terminateInstructions: steps.filter(({ to }) => !to).map(({ from }) => ({ elementId: from })),
  moveInstructions: steps
    .filter(({ from, to }) => from && to)
    .map(({ from, to }) => ({
      sourceElementInstruction: { sourceType: 'byId', sourceElementId: from },
      targetElementId: to,
      ancestorScopeInstruction: { ancestorScopeType: 'inferred' },
    })),
});
