// What a migration or a modification would do. The engine tries it and takes it back.
import type { BatchDryRun, DryRun, OutdatedJobs } from '../api/types';
import './migration.css';
import { useLayoutEffect, useState } from 'preact/hooks';
import { explain, post, Problem } from '../api/client';
import { to } from '../app/address';
import { Button } from '../ui/Button';
import { count, counted, when, words } from '../ui/format';

export interface DryRunProps {
  /** The call of the change itself, behind `/v2/`. */
  path: string;
  body: object;
  /** What people call an element. */
  nameOf: (elementId: string) => string;
  /** Adds job types without a worker to those that the migration recreates. */
  onRecreate?: (jobTypes: string[]) => void;
}

/** It is tried once for each body, since a try goes through the log. */
export function DryRun({ path, body, nameOf, onRecreate }: DryRunProps) {
  const asked = path + JSON.stringify(body);
  const [got, setGot] = useState<{ asked: string; answer?: DryRun | BatchDryRun; error?: unknown }>();
  useLayoutEffect(() => {
    const ended = new AbortController();
    post<DryRun | BatchDryRun>(`${path}/dry-run`, body, ended.signal).then(
      (answer) => ended.signal.aborted || setGot({ asked, answer }),
      (error: unknown) => ended.signal.aborted || setGot({ asked, error }),
    );
    return () => ended.abort();
  }, [asked]);
  const { answer, error } = got?.asked === asked ? got : { answer: undefined, error: undefined };
  const isRefusal = error instanceof Problem && [400, 404, 409].includes(error.status);
  return (
    <div class="dry-run" role="status">
      {!answer && !error && <p class="quiet">Dry run in progress…</p>}
      {Boolean(error) && (
        <p class="problem user-text">
          <strong>{isRefusal ? 'Dry run: this would be rejected.' : 'The dry run failed.'}</strong> {explain(error)}
        </p>
      )}
      {answer && ('selectedCount' in answer ? <Many {...answer} /> : <One {...answer} nameOf={nameOf} />)}
      {answer && <Outdated groups={answer.outdatedJobs} onRecreate={onRecreate} />}
    </div>
  );
}

function Outdated({ groups, onRecreate }: { groups: OutdatedJobs[] } & Pick<DryRunProps, 'onRecreate'>) {
  const stuck = [...new Set(groups.filter((one) => !one.hasWorker).map((one) => one.jobType))];
  return (
    <>
      {groups.map(({ jobType, targetJobType, count: some, hasWorker }) => (
        <p key={JSON.stringify([jobType, targetJobType])} class={`user-text ${hasWorker ? 'quiet' : 'problem'}`}>
          {counted(some, 'job')} would keep the type “{jobType}”, which has {hasWorker ? 'a' : 'no'} worker.{' '}
          {targetJobType ? `The target has the type “${targetJobType}”.` : 'The target does not have that listener.'}
        </p>
      ))}
      {stuck.length > 0 && onRecreate && (
        <div>
          <Button onClick={() => onRecreate(stuck)}>Recreate jobs without a worker</Button>
        </div>
      )}
    </>
  );
}

const FATES: Record<string, string> = {
  ACTIVE: 'the instance would continue',
  SUSPENDED: 'the instance would stay suspended',
  COMPLETED: 'the instance would complete',
  TERMINATED: 'the instance would be canceled',
  TERMINATING: 'the instance would be canceled after its listeners complete',
};

function One({ resultingState, newIncidents, effects, nameOf, ...rest }: DryRun & Pick<DryRunProps, 'nameOf'>) {
  const lines = effects.map(({ subject, action, elementId, jobType, name, dueDate, errorMessage }) => {
    const what = jobType ?? name;
    return [
      `${words(subject)}${what ? ` “${what}”` : ''}`,
      elementId ? ` ${subject === 'ELEMENT' ? '' : 'at '}“${nameOf(elementId)}”` : '',
      ` ${action.toLowerCase()}`,
      dueDate ? `, due ${when(dueDate)}` : '',
      errorMessage ? `: ${errorMessage}` : '',
    ].join('');
  });
  const isBad = newIncidents > 0 || resultingState.startsWith('TERMINAT');
  return (
    <details open={isBad}>
      <summary class={isBad ? 'wrong' : undefined}>
        Dry run: {FATES[resultingState] ?? words(resultingState)}
        {newIncidents > 0 && `, with ${counted(newIncidents, 'new incident')}`}
      </summary>
      <ul class="dry-run-effects user-text" tabIndex={0} aria-label="Effects">
        {[...Map.groupBy(lines, (line) => line)].map(([line, { length }]) => (
          <li key={line}>
            {line}
            {length > 1 && ` (${count(length)} times)`}
          </li>
        ))}
        {rest.omittedEffects > 0 && <li>And {counted(rest.omittedEffects, 'more effect')}</li>}
        {rest.hasMoreSteps && <li>Further steps would follow but were not simulated</li>}
      </ul>
    </details>
  );
}

function Many({ selectedCount, acceptedCount, effects, refusals, ...rest }: BatchDryRun) {
  const fates = [
    [rest.withNewIncidentsCount, 'raise an incident'],
    [rest.completedCount, 'complete'],
    [rest.terminatedCount, 'be canceled'],
  ] as const;
  return (
    <>
      <p>
        <strong>
          Dry run: the operation would succeed for {count(acceptedCount)} of {counted(selectedCount, 'instance')}.
        </strong>
        {fates.map(([some, fate]) => (some ? ` ${count(some)} would ${fate}.` : ''))}
      </p>
      {refusals.slice(0, 5).map(({ message, count: some, processInstanceKeys: [first] }) => (
        <p key={message} class="problem user-text">
          {count(some)} rejected{first && ', such as '}
          {first && <a href={to(['instance', first])}>{first}</a>}: {message}
        </p>
      ))}
      {refusals.length > 5 && <p class="quiet">More instances would be rejected for other reasons.</p>}
      <p class="quiet">
        {effects.map((one) => `${words(one.subject)} ${one.action.toLowerCase()}: ${count(one.count)}`).join(' · ')}
      </p>
    </>
  );
}
