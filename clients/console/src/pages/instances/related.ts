// States of instances that a list shows, although its own items do not have them.
import { about } from '../../api/changes';
import { search } from '../../api/client';
import type { ProcessInstance } from '../../api/types';
import { useLive } from '../../app/live';

/** Followed by the key of the ended instance, the tag of an instance that a restart created. */
export const RESTART_TAG = 'restartOf:';
export const ROOTS = { parentProcessInstanceKey: { $exists: false } };
const MOST = 1000;

export const restartedFrom = ({ tags, parentProcessInstanceKey }: ProcessInstance) =>
  parentProcessInstanceKey ? undefined : tags.find((tag) => tag.startsWith(RESTART_TAG))?.slice(RESTART_TAG.length);

function useInstances(filter: object | null) {
  return (
    useLive(
      async (signal) =>
        filter ? (await search<ProcessInstance>('process-instances', { filter, limit: MOST, signal })).items : [],
      [JSON.stringify(filter)],
      { concerns: about('process-instances'), keep: true, quiet: true },
    ).data ?? []
  );
}

/** Returns a function that gives the keys of the instances that restarts of an instance created. */
export function useRestarts(instances: ProcessInstance[]) {
  const $in = instances.filter((one) => one.endDate).map((one) => RESTART_TAG + one.processInstanceKey);
  const found = useInstances($in.length ? { ...ROOTS, tags: { $in } } : null);
  return (key: string) => found.filter((one) => restartedFrom(one) === key).map((one) => one.processInstanceKey);
}

/** Returns the keys of the suspended instances among those that the rows belong to. */
export function useSuspended(rows: { processInstanceKey?: string | null }[]) {
  const $in = [...new Set(rows.map((row) => row.processInstanceKey).filter(Boolean))];
  const found = useInstances($in.length ? { state: 'SUSPENDED', processInstanceKey: { $in } } : null);
  return new Set(found.map((one) => one.processInstanceKey));
}
