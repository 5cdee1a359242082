// The repairs of a whole group, or of all incidents that the page's filter matches.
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
import { type Filter, raisedUntil, selectionOf } from './groups';
import { startRepair, Subject, type Target, topicOf } from './Repairs';
import { SelectedIncidents } from './Selected';
import { SetVariable } from './SetVariable';

async function select(filter: Filter, group?: IncidentGroup): Promise<Target> {
  const asked = group ? selectionOf(group, filter) : filter;
  const { incidents } = await post<ChangePreview>('incidents/resolution/dry-run', { filter: asked });
  if (!incidents?.count) throw new Error('These incidents have been resolved, or you may not change them.');
  return {
    topic: group ? topicOf(group) : { title: 'All incidents that match the filter' },
    filter: group ? asked : raisedUntil(incidents.lastCreationTime, filter),
    incidents,
  };
}

/** `filter` is that of the page; null while it is being read. Without a group, the actions take all that it matches. */
export function GroupActions({ group, filter }: { group?: IncidentGroup; filter: Filter | null }) {
  const { run, busy } = useCommand();
  const disabled =
    lacks(createBatch('RESOLVE_INCIDENT')) ?? lacks(REPAIR_INSTANCE, group?.processDefinitionId) ?? !filter;
  const ask = (Question: typeof Retry) => run('', async () => show(<Question {...await select(filter!, group)} />));
  return (
    <>
      <Button disabled={disabled} busy={busy} onClick={() => ask(SetVariable)}>
        {group ? 'Set variable' : 'Set variable for all'}
      </Button>
      <Button disabled={disabled} busy={busy} onClick={() => ask(Retry)}>
        {group ? 'Retry' : 'Retry all'}
      </Button>
    </>
  );
}

function Retry({ topic, filter, incidents }: Target) {
  const [withCurrentInputs, setCurrentInputs] = useState(false);
  const body = { filter, expectedFingerprint: incidents.fingerprint, withCurrentInputs };
  return (
    <Dialog
      title="Retry incidents"
      confirm={`Retry ${counted(incidents.count, 'incident')}`}
      onConfirm={() => startRepair('resolution', body, topic, true)}
    >
      <Subject topic={topic} />
      <SelectedIncidents incidents={incidents} />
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
