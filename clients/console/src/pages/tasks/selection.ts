// The tasks that are selected in the list. They stay selected across pages, until the filter changes.
import { useMemo, useState } from 'preact/hooks';
import type { Task } from '../../api/types';

export interface Selection {
  tasks: Task[];
  has(task: Task): boolean;
  set(tasks: Task[], isSelected: boolean): void;
}

/** @param rows the tasks that the list shows now, which are newer than those that were selected */
export function useSelection(filter: unknown, rows: Task[]): Selection {
  const selected = useMemo(() => new Map<string, Task>(), [JSON.stringify(filter)]);
  const [, redraw] = useState({});
  const has = (task: Task) => selected.has(task.userTaskKey);
  for (const row of rows.filter(has)) selected.set(row.userTaskKey, row);
  return {
    tasks: [...selected.values()],
    has,
    set(tasks, isSelected) {
      for (const task of tasks) {
        if (isSelected) selected.set(task.userTaskKey, task);
        else selected.delete(task.userTaskKey);
      }
      redraw({});
    },
  };
}
