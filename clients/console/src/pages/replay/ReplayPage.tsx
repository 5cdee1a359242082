// Runs ended instances against changed files, and shows what would have been different.
import './replay.css';
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { ReplayResult } from '../../api/types';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { count, counted } from '../../ui/format';
import { Actions, PageHead } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { Difference } from './Difference';
import { type ChangedFile, readFile } from './files';
import { OUTCOMES, replay, totalOf } from './groups';

const DAY_MS = 86_400_000;
const PERIODS = [
  [1, 'Last 24 hours'],
  [7, 'Last 7 days'],
  [30, 'Last 30 days'],
  [0, 'Any time'],
] as const;

/** A result with the files that it belongs to. */
type Outcome = ReplayResult & { files: ChangedFile[] };

export default function ReplayPage() {
  const [files, setFiles] = useState<ChangedFile[]>([]);
  const [processId, setProcessId] = useState('');
  const [days, setDays] = useState(30);
  const [outcome, setOutcome] = useState<Outcome>();
  const [failure, setFailure] = useState('');
  const [isRunning, setIsRunning] = useState(false);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  async function choose(chosen: File[]) {
    const read = await Promise.all(chosen.map(readFile));
    setFiles(read);
    // An ID that came from the previous files gives way to that of the new ones.
    const [before, next] = [files, read].map((all) => all.flatMap((file) => file.processIds)[0]);
    setProcessId((current) => (current === '' || current === before ? (next ?? current) : current));
  }

  async function run(event: Event) {
    event.preventDefault();
    if (isRunning) return;
    const { signal } = (running.current = new AbortController());
    const request = {
      files: files.map(({ name, content }) => ({ name, content })),
      processDefinitionId: processId.trim(),
      ...(days ? { endedFrom: new Date(Date.now() - days * DAY_MS).toISOString() } : {}),
    };
    setOutcome(undefined);
    setFailure('');
    setIsRunning(true);
    try {
      await replay(request, signal, (sum) => setOutcome({ ...sum, files }));
    } catch (error) {
      if (!signal.aborted) setFailure(explain(error));
    } finally {
      setIsRunning(false);
    }
  }

  return (
    <>
      <PageHead title="Replay">
        <p class="quiet">
          Run ended instances against changed models to see what would have been different. Nothing is deployed, and no
          worker is called.
        </p>
      </PageHead>
      <form class="card replay-form" onSubmit={(event) => void run(event)}>
        <Field label="Changed BPMN and DMN files">
          <input
            type="file"
            accept=".bpmn,.dmn"
            multiple
            required
            onChange={({ currentTarget: input }) =>
              void choose([...(input.files ?? [])]).catch((error) => setFailure(explain(error)))
            }
          />
        </Field>
        <Field label="Process ID">
          <input required value={processId} onInput={(event) => setProcessId(event.currentTarget.value)} />
        </Field>
        <Field label="Ended">
          <select value={days} onChange={(event) => setDays(Number(event.currentTarget.value))}>
            {PERIODS.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        <Actions>
          <Button kind="primary" type="submit" busy={isRunning}>
            Replay
          </Button>
          {isRunning && <Button onClick={() => running.current?.abort()}>Stop</Button>}
        </Actions>
      </form>
      {failure && (
        <p class="problem user-text" role="alert">
          {failure}
        </p>
      )}
      {outcome && <Groups outcome={outcome} isRunning={isRunning} />}
    </>
  );
}

function Groups({ outcome, isRunning }: { outcome: Outcome; isRunning: boolean }) {
  const [chosen, setChosen] = useState('');
  const { groups, processDefinitionId, endCursor, files } = outcome;
  const shown = groups.find((group) => group.description === chosen) ?? groups[0];
  if (!shown) return <Empty title={`No ended instance of ${processDefinitionId} matches`} />;
  return (
    <>
      <p role="status" class="user-text">
        {counted(totalOf(groups), 'instance')} of {processDefinitionId}
        {isRunning ? ' so far…' : endCursor ? '. Older ones were not replayed.' : '.'}
      </p>
      <Table label="Groups of instances">
        <thead>
          <tr>
            <th>Outcome</th>
            <th class="number">Instances</th>
            <th>First difference</th>
          </tr>
        </thead>
        <tbody>
          {groups.map((group) => (
            <tr key={group.description}>
              <td>
                <Button kind="plain" pressed={group === shown} onClick={() => setChosen(group.description)}>
                  {OUTCOMES[group.outcome]}
                </Button>
              </td>
              <td class="number">{count(group.count)}</td>
              <td class="user-text">{group.description}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      <Difference group={shown} files={files} />
    </>
  );
}
