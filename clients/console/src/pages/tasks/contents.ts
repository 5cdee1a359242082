// What a task shows beside its own fields: documentation, form and variables.
import { useRef } from 'preact/hooks';
import { call, get, searchAll } from '../../api/client';
import { parse } from '../../api/json';
import type { Masks, Task, TaskDocumentation, TaskForm, Variable } from '../../api/types';
import { useLive } from '../../app/live';
import { readMasks } from '../../app/masks';
import type { Variables } from '../../form/values';

const MOST_VARIABLES = 10_000;

export interface Seen {
  /** Those of a completed task are as they were at completion. */
  variables: Variables;
  masks: Masks;
}

export interface Contents extends Seen {
  documentation: string | null;
  schema: string | null;
  /** What it was completed with; null while it is not, or if the history does not know. */
  entered: Variables | null;
  /** Whether these are the contents of the completed task. */
  isCompleted: boolean;
}

async function readModel(path: string, signal: AbortSignal) {
  const [{ documentation }, form] = await Promise.all([
    get<TaskDocumentation>(`${path}/documentation`, signal),
    get<TaskForm | null>(`${path}/form`, signal),
  ]);
  return { documentation, schema: form?.schema ?? null };
}

/** All that the task at this path sees. The masks are read with it, since the user's permissions can change. */
export async function readSeen(path: string, signal?: AbortSignal): Promise<Seen> {
  const query = { whole: true, sort: [{ field: 'name' }], signal };
  const [all, masks] = await Promise.all([
    searchAll<Variable>(`${path}/effective-variables`, query, MOST_VARIABLES),
    readMasks(signal),
  ]);
  return { variables: Object.fromEntries(all.map(({ name, value }) => [name, parse(value)])), masks };
}

async function readEntered(path: string, signal: AbortSignal) {
  const text = await call<string>('GET', path, { unparsed: true, signal });
  return parse<{ completionVariables: Variables | null }>(text).completionVariables;
}

export function useContents(task: Task) {
  const path = `tasks/${task.userTaskKey}`;
  const isCompleted = task.state === 'COMPLETED';
  // Of each version, since the instance may be migrated.
  const { processDefinitionKey: version } = task;
  const models = useRef(new Map<string, Awaited<ReturnType<typeof readModel>>>()).current;
  async function read(signal: AbortSignal): Promise<Contents> {
    const [texts, seen, entered] = await Promise.all([
      models.get(version) ?? readModel(path, signal),
      readSeen(path, signal),
      isCompleted ? readEntered(path, signal) : null,
    ]);
    models.set(version, texts);
    return { ...texts, ...seen, entered, isCompleted };
  }
  return useLive(read, [path, version, isCompleted], { concerns: () => false, everyMs: 15_000, keep: true });
}
