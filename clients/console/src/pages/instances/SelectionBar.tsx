// What can be done with the instances that are selected in a list.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { FoundPage } from '../../api/types';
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

const plain = (command: BatchCommand) => (selected: Selected) => askForMany(selected, command);

const COMMANDS: [label: string, ask: (selected: Selected) => Promise<void>, kind?: 'danger' | 'plain'][] = [
  [
    'Retry incidents',
    plain({ path: 'incident-resolution', title: 'Retry incidents', text: 'with an incident will be retried.' }),
  ],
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
  filter: Selected['filter'];
  /** The process that the list is about, if it is one. */
  processId?: string;
  /** How many rows are selected, or all that the list has. */
  chosen: number | 'all';
  page: FoundPage;
  onAll: () => void;
  onClear: () => void;
}

export function SelectionBar({ filter, processId, chosen, page, onAll, onClear }: SelectionBarProps) {
  const [busy, setBusy] = useState(false);
  function obstacle(label: string) {
    const [whole, each] = NEEDS[label]!;
    return lacks(whole) ?? lacks(each, processId);
  }
  async function run(ask: (selected: Selected) => Promise<void>) {
    dismissFailure();
    setBusy(true);
    await ask({ filter, onBegun: onClear }).catch((error) => notify(explain(error), true));
    setBusy(false);
  }
  return (
    <section class="selection card" aria-label="Selection">
      <strong>{chosen === 'all' ? `All ${totalOf(page)}` : counted(chosen, 'instance')} selected</strong>
      {chosen !== 'all' && page.totalItems > chosen && (
        <Button kind="plain" onClick={onAll}>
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
