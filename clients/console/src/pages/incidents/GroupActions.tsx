// The repairs of a whole group.
import { useState } from 'preact/hooks';
import { post } from '../../api/client';
import type { ChangePreview, IncidentGroup } from '../../api/types';
import { useCommand } from '../../app/command';
import { createBatch, REPAIR_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { counted } from '../../ui/format';
import { type Filter, selectionOf } from './groups';
import { startRepair, Subject } from './Repairs';
import { SetVariable } from './SetVariable';

/** `filter` is that of the page; null while it is being read. */
export function GroupActions({ group, filter }: { group: IncidentGroup; filter: Filter | null }) {
  const { run, busy } = useCommand();
  const disabled =
    lacks(createBatch('RESOLVE_INCIDENT')) ?? lacks(REPAIR_INSTANCE, group.processDefinitionId) ?? !filter;
  const selection = selectionOf(group, filter ?? {});

  async function askToRetry() {
    const { selectedCount } = await post<ChangePreview>('incidents/resolution/dry-run', { filter: selection });
    if (!selectedCount) throw new Error('These incidents have been resolved.');
    show(<Retry group={group} filter={selection} expectedCount={selectedCount} />);
  }

  return (
    <>
      <Button disabled={disabled} onClick={() => show(<SetVariable group={group} filter={selection} />)}>
        Set variable
      </Button>
      <Button disabled={disabled} busy={busy} onClick={() => run('', askToRetry)}>
        Retry
      </Button>
    </>
  );
}

function Retry({ group, filter, expectedCount }: { group: IncidentGroup; filter: Filter; expectedCount: number }) {
  const [withCurrentInputs, setCurrentInputs] = useState(false);
  return (
    <Dialog
      title="Retry incidents"
      confirm={`Retry ${counted(expectedCount, 'incident')}`}
      onConfirm={() => startRepair('resolution', { filter, expectedCount, withCurrentInputs }, group, true)}
    >
      <Subject group={group} />
      <Field
        inline
        label="With current inputs"
        hint="Evaluates input mappings again, so that jobs get the variables that you have corrected."
      >
        <input
          type="checkbox"
          checked={withCurrentInputs}
          onChange={({ currentTarget }) => setCurrentInputs(currentTarget.checked)}
        />
      </Field>
    </Dialog>
  );
}
