// How the draft and the other files of its set differ from deployed versions, and the replay of recent instances.
import './changes.css';
import { useEffect, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { REPLAY } from '../../app/needs';
import { lacks } from '../../app/user';
import { ChangeList, useChanges } from '../../difference/ChangeList';
import FileDifference from '../../difference/FileDifference';
import { releaseOf, replayableOf, withUniqueNames } from '../../pages/editor/set';
import { MemberDifference, SetChoices, SetSummary, Warnings } from '../../pages/editor/SetDifference';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { when } from '../../ui/format';
import { addMarkers, selectElement } from '../canvas';
import type { Editing, PanelProps } from '../editing';
import { NoVersion } from './NoVersion';
import { ReplayDialog } from './ReplayDialog';
import { useVersions } from './versions';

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
  const { kind, draft, tenantId, folder, set, setError } = editing;
  const { versions, version, defaultVersion, titleOf, text, error } = useVersions(editing, chosenKey);
  const release = releaseOf(set?.members ?? []);
  const open = set?.members.find(({ file }) => file.name === draft.name && file.text === draft.text);
  const processIds = set ? replayableOf(set) : [];
  const files = withUniqueNames(release.map((one) => one.file)).map(({ name, text }) => ({ name, text }));
  const compare = () =>
    show(
      <Dialog wide title="Changes">
        <FileDifference kind={kind} before={text!} after={draft.text} titles={[titleOf(version!), 'Draft']} />
      </Dialog>,
    );
  return (
    <div class="changes-panel">
      <div class="changes-bar">
        {version && (
          <Field label="Compare with">
            <select
              value={version.resourceKey === chosenKey ? chosenKey : ''}
              onChange={(event) => onChoose(event.currentTarget.value)}
            >
              <option value="">The {defaultVersion ? 'default' : 'newest'} version</option>
              {versions?.map((one) => (
                <option key={one.resourceKey} value={one.resourceKey}>
                  {[titleOf(one), when(one.deploymentTime)].filter(Boolean).join(', ')}
                </option>
              ))}
            </select>
          </Field>
        )}
        {version && kind === 'bpmn' && (
          <Button disabled={!text} onClick={compare}>
            Side by side
          </Button>
        )}
        {processIds.length > 0 && (
          <Button disabled={lacks(REPLAY)} onClick={() => show(<ReplayDialog {...{ files, tenantId, processIds }} />)}>
            Replay recent instances
          </Button>
        )}
        {set && set.members.length > 1 && <SetSummary set={set} />}
      </div>
      {Boolean(setError) && <p class="problem user-text">The other files cannot be read. {explain(setError)}</p>}
      {set && open && !folder && <Warnings set={set} member={open} />}
      {version && text && !error ? (
        <Difference editing={editing} title={titleOf(version)} before={text} />
      ) : (
        <NoVersion versions={versions} error={error} />
      )}
      {set &&
        release
          .filter((one) => one !== open)
          .map((one) => <MemberDifference key={one.file.id} set={set} member={one} isBrief />)}
      {set && open && !folder && <SetChoices set={set} open={open.file} />}
    </div>
  );
}

function Difference({
  editing: { kind, draft, modeler, set },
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
        {before === draft.text && (set?.members.length ?? 0) > 1 ? (
          <span class="quiet">
            {title}: {draft.name} is unchanged.
          </span>
        ) : (
          <>
            <span class="quiet">{title} and the draft.</span> {summary}
          </>
        )}
      </p>
      <ChangeList changes={changes} onSelect={modeler ? (id) => selectElement(modeler, id) : undefined} />
    </>
  );
}
