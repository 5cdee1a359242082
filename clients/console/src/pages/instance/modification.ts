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
  /** Set in the scope of the process instance. */
  variables?: Record<string, unknown>;
}

/** The first choice says what moves, the second where to. An element where nothing runs is started. */
export function choose(before: Modification, id: string, isActive: boolean): Modification {
  const { steps, chosen } = before;
  if (chosen === id) return { ...before, chosen: null };
  if (chosen)
    return {
      ...before,
      steps: [...steps.filter(({ from }) => from !== chosen), { from: chosen, to: id }],
      chosen: null,
    };
  return isActive ? { ...before, chosen: id } : { ...before, steps: [...steps, { from: null, to: id }], chosen: null };
}

export function rolesOf({ steps, chosen }: Modification) {
  const roles = new Map<string, Role>();
  for (const { from, to } of steps) {
    if (from) roles.set(from, 'leaving');
    if (to) roles.set(to, 'arriving');
  }
  return chosen ? roles.set(chosen, 'chosen') : roles;
}

/** The step that carries the variables: the engine sets them only when it activates an element. */
const carrierOf = (steps: Step[]) => steps.find(({ from }) => !from) ?? steps.find(({ to }) => to);

/** Whether there are variables that no step can set. */
export const lacksActivation = ({ steps, variables = {} }: Modification) =>
  Object.keys(variables).length > 0 && !carrierOf(steps);

/** By the ids of elements, so the engine finds their instances, however many there are. */
export function instructionsOf({ steps, variables = {} }: Modification) {
  const variablesOf = (step: Step) =>
    step === carrierOf(steps) && Object.keys(variables).length ? { variableInstructions: [{ variables }] } : {};
  return {
    activateInstructions: steps
      .filter(({ from }) => !from)
      .map((step) => ({ elementId: step.to, ...variablesOf(step) })),
    terminateInstructions: steps.filter(({ to }) => !to).map(({ from }) => ({ elementId: from })),
    moveInstructions: steps
      .filter(({ from, to }) => from && to)
      .map((step) => ({
        sourceElementInstruction: { sourceType: 'byId', sourceElementId: step.from },
        targetElementId: step.to,
        ancestorScopeInstruction: { ancestorScopeType: 'inferred' },
        ...variablesOf(step),
      })),
  };
}
