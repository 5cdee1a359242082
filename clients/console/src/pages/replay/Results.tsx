// Runs a replay, and shows its differences and what it has not tested.
import './replay.css';
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { ReplayRequest, ReplayResult } from '../../api/types';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { count, counted } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { type Answer, answersFor, keepAnswers, toRequest } from './answers';
import { Changes, Warnings } from './Changes';
import { Difference } from './Difference';
import type { ChangedFile } from './files';
import { keyOf, replay, titleOf, totalOf } from './groups';
import { Inputs } from './Inputs';

const DAY_MS = 86_400_000;

/** A result with the files that it belongs to. */
type Outcome = ReplayResult & { files: ChangedFile[] };

type Selection = Omit<ReplayRequest, 'files'>;

export function useReplay() {
  const [outcome, setOutcome] = useState<Outcome>();
  const [failure, setFailure] = useState('');
  const [isRunning, setIsRunning] = useState(false);
  const [answers, setAnswers] = useState<Answer[]>([]);
  const latest = useRef<{ files: ChangedFile[]; selection: Selection; days: number; run: AbortController }>(null);
  const stop = () => latest.current?.run.abort();
  useEffect(() => stop, []);

  /** Replays the instances that ended in the last `days`; with 0, at any time. It replaces a running replay. */
  async function start(files: ChangedFile[], selection: Selection, days: number) {
    stop();
    const run = new AbortController();
    latest.current = { files, selection, days, run };
    const given = answersFor(selection);
    setAnswers(given);
    setOutcome(undefined);
    setFailure('');
    setIsRunning(true);
    try {
      const request = {
        ...selection,
        files: files.map(({ name, content }) => ({ name, content })),
        answers: given.map(toRequest),
        ...(days ? { endedFrom: new Date(Date.now() - days * DAY_MS).toISOString() } : {}),
      };
      await replay(request, run.signal, (sum) => setOutcome({ ...sum, files }));
    } catch (error) {
      if (!run.signal.aborted) setFailure(explain(error));
    } finally {
      if (latest.current.run === run) setIsRunning(false);
    }
  }

  /** Repeats the latest replay with these answers. */
  function answer(all: Answer[]) {
    const { files, selection, days } = latest.current!;
    keepAnswers(selection, all);
    void start(files, selection, days);
  }

  return { outcome, failure, setFailure, isRunning, answers, answer, start, stop };
}

export const ReplayResults = ({
  replay: { outcome, failure, isRunning, answers, answer },
}: {
  replay: ReturnType<typeof useReplay>;
}) => (
  <>
    {failure && (
      <p class="problem user-text" role="alert">
        {failure}
      </p>
    )}
    {outcome && <Summary outcome={outcome} isRunning={isRunning} />}
    <Inputs inputs={outcome?.unrecordedInputs ?? []} answers={answers} onChange={answer} />
    {outcome && <Groups outcome={outcome} />}
  </>
);

const withoutDifference = ({ groups }: Outcome) =>
  groups.filter((group) => group.outcome === 'SAME' || group.outcome === 'NOT_REPLAYABLE');

function Summary({ outcome, isRunning }: { outcome: Outcome; isRunning: boolean }) {
  const { groups, differences, processDefinitionId, endCursor } = outcome;
  const different = totalOf(groups) - totalOf(withoutDifference(outcome));
  return (
    <>
      {groups.length ? (
        <p role="status" class="user-text">
          {counted(totalOf(groups), 'instance')} of {processDefinitionId}
          {isRunning ? ' so far…' : endCursor ? '. Older ones were not replayed.' : '.'}
        </p>
      ) : (
        <Empty title={`No ended instance of ${processDefinitionId} matches`} />
      )}
      {different > 0 && (
        <p>
          {counted(differences.length, 'difference')} in {counted(different, 'instance')}, compared with the default
          versions.
        </p>
      )}
      {!isRunning && <Warnings result={outcome} files={outcome.files} />}
    </>
  );
}

function Groups({ outcome }: { outcome: Outcome }) {
  const [chosen, setChosen] = useState('');
  const { differences, changes, files } = outcome;
  const rows = [...differences, ...withoutDifference(outcome)];
  const shown = rows.find((group) => keyOf(group) === chosen) ?? rows[0];
  if (!shown) return null;
  return (
    <>
      <Section title="Outcomes">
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
                    {titleOf(group, changes)}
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
      </Section>
      <Difference title={titleOf(shown, changes)} group={shown} files={files} />
      {changes.length > 0 && <Changes changes={changes} files={files} />}
    </>
  );
}
