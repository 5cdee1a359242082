// Runs a replay, and shows its groups of instances.
import './replay.css';
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { ReplayRequest, ReplayResult } from '../../api/types';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Difference } from './Difference';
import type { ChangedFile } from './files';
import { OUTCOMES, replay, totalOf } from './groups';

const DAY_MS = 86_400_000;

/** A result with the files that it belongs to. */
type Outcome = ReplayResult & { files: ChangedFile[] };

export function useReplay() {
  const [outcome, setOutcome] = useState<Outcome>();
  const [failure, setFailure] = useState('');
  const [isRunning, setIsRunning] = useState(false);
  const running = useRef<AbortController | null>(null);
  const stop = () => running.current?.abort();
  useEffect(() => stop, []);

  /** Replays the instances that ended in the last `days`; with 0, at any time. */
  async function start(files: ChangedFile[], selection: Omit<ReplayRequest, 'files'>, days: number) {
    if (isRunning) return;
    const { signal } = (running.current = new AbortController());
    const request = {
      ...selection,
      files: files.map(({ name, content }) => ({ name, content })),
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

  return { outcome, failure, setFailure, isRunning, start, stop };
}

export const ReplayResults = ({
  replay: { outcome, failure, isRunning },
}: {
  replay: ReturnType<typeof useReplay>;
}) => (
  <>
    {failure && (
      <p class="problem user-text" role="alert">
        {failure}
      </p>
    )}
    {outcome && <Groups outcome={outcome} isRunning={isRunning} />}
  </>
);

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
