// What is deployed: processes, decisions, forms and other files, with their versions.
import './processes.css';
import { useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { to, useAddress } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { markOf, useRollouts } from '../../rollout/statuses';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { Tabs } from '../../ui/Tabs';
import { DeployArea } from './DeployArea';
import { type Kind, MOST_FILES, nameOf, readFiles, savedColumns, versionsOf } from './files';
import { FileTable } from './FileTable';

const VIEWS: { show: string | null; kind: Kind; label: string; what: string; entity: string }[] = [
  { show: null, kind: 'PROCESS', label: 'Processes', what: 'Process', entity: 'process-definitions' },
  { show: 'decisions', kind: 'DECISIONS', label: 'Decisions', what: 'Decisions', entity: 'decision-requirements' },
  { show: 'forms', kind: 'FORM', label: 'Forms', what: 'Form', entity: 'forms' },
  { show: 'other', kind: 'OTHER', label: 'Other files', what: 'Resource', entity: 'resources' },
];

export default function ProcessesPage() {
  const { query } = useAddress();
  const view = VIEWS.find((one) => one.show === query.get('show')) ?? VIEWS[0]!;
  const [sought, setSought] = useState('');
  const { data: files, error } = useLive(readFiles, [], {
    concerns: about('process-definitions', 'deployed-files'),
    everyMs: 10_000,
  });
  const rollouts = useRollouts();
  const all = versionsOf(files ?? [], (file) => markOf(rollouts, file.resourceKey)?.isWithheld ?? false);
  const found = all.filter(({ current }) =>
    `${nameOf(current)} ${current.resourceId} ${current.resourceName}`
      .toLowerCase()
      .includes(sought.trim().toLowerCase()),
  );
  const ofKind = (kind: Kind) => found.filter((one) => one.current.kind === kind);
  const shown = ofKind(view.kind);
  return (
    <>
      <PageHead
        title="Processes"
        actions={
          <>
            <input
              type="search"
              placeholder="Filter by name"
              aria-label="Filter by name"
              onInput={(event) => setSought(event.currentTarget.value)}
            />
            {mayOpen('releases') && (
              <a class="button" href={to('releases')}>
                Releases
              </a>
            )}
            {mayOpen('usage') && (
              <a class="button" href={to('usage')}>
                Usage
              </a>
            )}
            {mayOpen('replay') && (
              <a class="button" href={to('replay')}>
                Replay a change
              </a>
            )}
            <SaveButton
              entity={view.entity}
              source={() => shown.flatMap((one) => [one.current, ...one.others])}
              columns={savedColumns(view.what)}
              disabled={!shown.length}
            />
          </>
        }
      />
      <DeployArea />
      <Tabs
        label="File types"
        tabs={VIEWS.map((one) => ({
          label: (
            <>
              {one.label} {files && <span class="quiet number">{count(ofKind(one.kind).length)}</span>}
            </>
          ),
          href: to('processes', { show: one.show }),
          current: one === view,
        }))}
      />
      {!files ? (
        !error && <Loading />
      ) : shown.length ? (
        <FileTable what={view.what} all={shown} rollouts={rollouts} />
      ) : (
        <Empty
          title={
            sought
              ? 'No files match this name'
              : files.length
                ? `No ${view.label.toLowerCase()} are deployed`
                : 'Nothing is deployed yet'
          }
        />
      )}
      {files?.length === MOST_FILES && (
        <p class="quiet">Showing the {count(MOST_FILES)} most recently deployed versions.</p>
      )}
    </>
  );
}
