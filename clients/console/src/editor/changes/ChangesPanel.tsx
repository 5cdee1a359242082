// The difference between the draft and a deployed version, and the replay of recent instances against the draft.
import './changes.css';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { REPLAY } from '../../app/needs';
import { lacks } from '../../app/user';
import { ChangeList, useChanges } from '../../difference/ChangeList';
import FileDifference from '../../difference/FileDifference';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { when } from '../../ui/format';
import { addMarkers, selectElement } from '../canvas';
import type { Editing, PanelProps } from '../editing';
import { NoVersion } from './NoVersion';
import { ReplayDialog } from './ReplayDialog';
import { replayOf, useVersions } from './versions';

export default function ChangesPanel({ editing, isShown }: PanelProps) {
  const [chosenKey, choose] = useState('');
  return isShown ? <Changes editing={editing} chosenKey={chosenKey} onChoose={choose} /> : null;
}

function Changes({
  editing,
  chosenKey,
  onChoose,
}: {
  editing: Editing;
  chosenKey: string;
  onChoose: (key: string) => void;
}) {
  const { kind, draft, tenantId } = editing;
  const { versions, version, titleOf, text, error } = useVersions(editing, chosenKey);
  const { processIds, files } = useMemo(() => replayOf(editing), [editing]);
  const compare = () =>
    show(
      <Dialog wide title="Changes">
        <FileDifference kind={kind} before={text!} after={draft.text} titles={[titleOf(version!), 'Draft']} />
      </Dialog>,
    );
  return (
    <div class="changes-panel">
      {version && (
        <div class="changes-bar">
          <Field label="Compare with">
            <select
              value={version.resourceKey === chosenKey ? chosenKey : ''}
              onChange={(event) => onChoose(event.currentTarget.value)}
            >
              <option value="">The newest version</option>
              {versions?.map((one) => (
                <option key={one.resourceKey} value={one.resourceKey}>
                  {[titleOf(one), when(one.deploymentTime)].filter(Boolean).join(', ')}
                </option>
              ))}
            </select>
          </Field>
          {kind === 'bpmn' && (
            <Button disabled={!text} onClick={compare}>
              Side by side
            </Button>
          )}
          {processIds.map((processId) => (
            <Button
              key={processId}
              disabled={lacks(REPLAY)}
              onClick={() =>
                show(
                  <ReplayDialog files={files.map(({ file }) => file)} tenantId={tenantId} processIds={[processId]} />,
                )
              }
            >
              {kind === 'bpmn' && processIds.length === 1
                ? 'Replay recent instances'
                : `Replay instances of ${processId}`}
            </Button>
          ))}
        </div>
      )}
      {version && text && !error ? (
        <Difference editing={editing} title={titleOf(version)} before={text} />
      ) : (
        <NoVersion versions={versions} error={error} />
      )}
    </div>
  );
}

function Difference({
  editing: { kind, draft, modeler },
  title,
  before,
}: {
  editing: Editing;
  title: string;
  before: string;
}) {
  const { changes, summary } = useChanges({ kind, before, after: draft.text });
  useEffect(
    () =>
      modeler
        ? addMarkers(
            modeler,
            changes.map(({ id, kind }) => [id, `is-${kind}`]),
          )
        : undefined,
    [modeler, changes],
  );
  return (
    <>
      <p class="user-text" role="status">
        <span class="quiet">{title} and the draft.</span> {summary}
      </p>
      <ChangeList changes={changes} onSelect={modeler ? (id) => selectElement(modeler, id) : undefined} />
    </>
  );
}
