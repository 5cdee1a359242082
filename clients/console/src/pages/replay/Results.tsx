// Runs a replay, and shows its differences and what it has not tested.
import './replay.css';
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { ReplayRequest, ReplayResult } from '../../api/types';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Changes, Warnings } from './Changes';
import { Difference } from './Difference';
import type { ChangedFile } from './files';
import { keyOf, OUTCOMES, replay, totalOf } from './groups';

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
  const { groups, differences, changes, processDefinitionId, endCursor, files } = outcome;
  const rest = groups.filter((group) => group.outcome === 'SAME' || group.outcome === 'NOT_REPLAYABLE');
  const rows = [...differences, ...rest];
  const shown = rows.find((group) => keyOf(group) === chosen) ?? rows[0];
  if (!shown)
    return (
      <>
        <Empty title={`No ended instance of ${processDefinitionId} matches`} />
        <Warnings result={outcome} />
      </>
    );
  const different = totalOf(groups) - totalOf(rest);
  return (
    <>
      <p role="status" class="user-text">
        {counted(totalOf(groups), 'instance')} of {processDefinitionId}
        {isRunning ? ' so far…' : endCursor ? '. Older ones were not replayed.' : '.'}
      </p>
      {different > 0 && (
        <p>
          {counted(differences.length, 'difference')} in {counted(different, 'instance')}, compared with the default
          versions.
        </p>
      )}
      {!isRunning && <Warnings result={outcome} />}
      <Table label="Differences">
        <thead>
          <tr>
            <th>Outcome</th>
            <th class="number">Instances</th>
            <th>Difference</th>
            <th>ID</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((group) => (
            <tr key={keyOf(group)}>
              <td>
                <Button kind="plain" pressed={group === shown} onClick={() => setChosen(keyOf(group))}>
                  {OUTCOMES[group.outcome]}
                </Button>
              </td>
              <td class="number">{count(group.count)}</td>
              <td class="user-text">{group.description}</td>
              <td class="user-text">
                {group.id}
                {group.isAccepted && ' (accepted)'}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      <Difference group={shown} files={files} />
      {changes.length > 0 && <Changes changes={changes} />}
    </>
  );
}
