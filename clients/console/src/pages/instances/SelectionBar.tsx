// What can be done with the instances that are selected in a list.
import { useState } from 'preact/hooks';
import { explain, search } from '../../api/client';
import type { FoundPage } from '../../api/types';
import { useLive } from '../../app/live';
import {
  CANCEL_INSTANCE,
  createBatch,
  DELETE_INSTANCE,
  ERASE,
  MODIFY_INSTANCE,
  type Need,
  READ_INSTANCE,
  REPAIR_INSTANCE,
  RESTART_INSTANCE,
  SUSPEND_INSTANCE,
} from '../../app/needs';
import { dismissFailure, notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { count, counted } from '../../ui/format';
import { askForMany, type BatchCommand, type Selected } from './batch';
import type { Filter } from './filters';
import { ALL, filterOf, NONE, type Selection } from './selection';

const plain = (command: BatchCommand) => (selected: Selected) => askForMany(selected, command);

const retry = (withCurrentInputs: boolean) => async (selected: Selected, list: Filter) =>
  (await import('./retry')).askToRetry(selected, list, withCurrentInputs);

type Ask = (selected: Selected, list: Filter) => Promise<void>;

const COMMANDS: [label: string, ask: Ask, kind?: 'danger' | 'plain'][] = [
  ['Retry incidents', retry(false)],
  ['Retry with current inputs', retry(true)],
  ['Suspend', plain({ path: 'suspension', title: 'Suspend instances', text: 'will be suspended until resumed.' })],
  ['Resume', plain({ path: 'resumption', title: 'Resume instances', text: 'will be resumed.' })],
  ['Modify', async (selected) => (await import('./modify-many')).askToModify(selected)],
  ['Migrate', async (selected) => (await import('./migrate-many')).askToMigrate(selected)],
  ['Restart', async (selected) => (await import('./restart')).askToRestartMany(selected)],
  [
    'Cancel',
    plain({
      path: 'cancellation',
      title: 'Cancel instances',
      danger: true,
      text: 'will be canceled, including any called instances. A called instance can be canceled only through its root instance. This cannot be undone.',
    }),
    'danger',
  ],
  [
    'Delete',
    plain({
      path: 'deletion',
      title: 'Delete instances',
      danger: true,
      text: 'will be deleted from the history. Only finished instances are deleted. This cannot be undone.',
    }),
    'plain',
  ],
  ['Erase', async (selected) => (await import('./erase')).askToErase(selected), 'plain'],
];

/** By label: what the whole requires, and what each of its instances does. */
const NEEDS: Record<string, [whole: Need, each: Need]> = {
  'Retry incidents': [createBatch('RESOLVE_INCIDENT'), REPAIR_INSTANCE],
  'Retry with current inputs': [createBatch('RESOLVE_INCIDENT'), REPAIR_INSTANCE],
  Suspend: [createBatch('SUSPEND_PROCESS_INSTANCE'), SUSPEND_INSTANCE],
  Resume: [createBatch('SUSPEND_PROCESS_INSTANCE'), SUSPEND_INSTANCE],
  Modify: [createBatch('MODIFY_PROCESS_INSTANCE'), MODIFY_INSTANCE],
  Migrate: [createBatch('MIGRATE_PROCESS_INSTANCE'), REPAIR_INSTANCE],
  Restart: [READ_INSTANCE, RESTART_INSTANCE],
  Cancel: [createBatch('CANCEL_PROCESS_INSTANCE'), CANCEL_INSTANCE],
  Delete: [createBatch('DELETE_PROCESS_INSTANCE'), DELETE_INSTANCE],
  Erase: [ERASE, DELETE_INSTANCE],
};

export const totalOf = (page: FoundPage) => `${count(page.totalItems)}${page.hasMoreTotalItems ? '+' : ''}`;

export interface SelectionBarProps {
  /** The filter of the list. */
  list: Selected['filter'];
  /** The process that the list is about, if it is one. */
  processId?: string;
  selection: Selection;
  page: FoundPage;
  onChange: (selection: Selection) => void;
}

/** Such as `411 of 412`. The server counts, because an exception may have left the list. */
function useSize({ isAll, keys }: Selection, filter: Selected['filter'], page: FoundPage) {
  const hasExceptions = isAll && keys.size > 0;
  const { data } = useLive(
    async (signal) => (hasExceptions ? search('process-instances', { filter, limit: 1, signal }) : null),
    [keys, page.totalItems],
    { concerns: () => false, quiet: true },
  );
  if (!hasExceptions) return isAll ? `All ${totalOf(page)}` : counted(keys.size, 'instance');
  if (page.hasMoreTotalItems) return `All ${totalOf(page)} except ${count(keys.size)}`;
  return `${count(data?.page.totalItems ?? Math.max(0, page.totalItems - keys.size))} of ${totalOf(page)}`;
}

export function SelectionBar({ list, processId, selection, page, onChange }: SelectionBarProps) {
  const filter = filterOf(selection, list);
  const size = useSize(selection, filter, page);
  const isPartial = selection.isAll ? selection.keys.size > 0 : selection.keys.size < page.totalItems;
  const onClear = () => onChange(NONE);
  const [busy, setBusy] = useState(false);
  function obstacle(label: string) {
    const [whole, each] = NEEDS[label]!;
    return lacks(whole) ?? lacks(each, processId);
  }
  async function run(ask: Ask) {
    dismissFailure();
    setBusy(true);
    await ask({ filter, onBegun: onClear }, list).catch((error) => notify(explain(error), true));
    setBusy(false);
  }
  return (
    <section class="selection card" aria-label="Selection">
      <strong>{size} selected</strong>
      {isPartial && (
        <Button kind="plain" onClick={() => onChange(ALL)}>
          Select all {totalOf(page)} in this list
        </Button>
      )}
      {COMMANDS.map(([label, ask, kind]) => (
        <Button key={label} kind={kind} busy={busy} disabled={obstacle(label)} onClick={() => run(ask)}>
          {label}
        </Button>
      ))}
      <Button kind="plain" onClick={onClear}>
        Clear selection
      </Button>
    </section>
  );
}
