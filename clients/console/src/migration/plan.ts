// Which element of one version becomes which of another.
import type { MigrationPlan } from '../api/types';
import { elementsOf, type Model, type ModelNode } from '../diagram/model';

/** The elements that can have a target. A process' own start events have nothing to do with instances that run. */
export const mappable = (model: Model) =>
  elementsOf(model).filter(({ type, parent }) => type !== 'startEvent' || parent !== model.processId);

/** An element keeps its type, and an event its kind. */
export const fits = (source: ModelNode, target: ModelNode | undefined) =>
  source.type === target?.type && source.event === target.event;

/** The target of each element: what the user has `chosen`, else the one with the same id if it fits; '' for none. */
export function targetsOf(from: Model, into: Model, chosen: ReadonlyMap<string, string>) {
  const there = new Map(mappable(into).map((node) => [node.id, node]));
  const taken = new Set(chosen.values());
  const proposed = (node: ModelNode) => (fits(node, there.get(node.id)) && !taken.has(node.id) ? node.id : '');
  return new Map(mappable(from).map((node) => [node.id, chosen.get(node.id) ?? proposed(node)]));
}

export const planOf = (
  targetKey: string,
  targets: ReadonlyMap<string, string>,
  recreateJobTypes: string[] = [],
): MigrationPlan => ({
  targetProcessDefinitionKey: targetKey,
  mappingInstructions: [...targets]
    .filter(([, target]) => target)
    .map(([sourceElementId, targetElementId]) => ({ sourceElementId, targetElementId })),
  ...(recreateJobTypes.length > 0 && { recreateJobTypes }),
});
