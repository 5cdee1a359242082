// Steps through a process. The server keeps nothing: each request has the draft and all steps so far.
import { useEffect, useMemo } from 'preact/hooks';
import { call } from '../../api/client';
import { parse } from '../../api/json';
import type { DraftRun } from '../../api/types';
import type { Variables } from '../../form/values';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { engineNow } from '../../ui/format';
import { Section } from '../../ui/Page';
import { State } from '../../ui/State';
import type { PanelProps } from '../editing';
import { StepDialog } from './dialogs';
import { type Start, startsOf } from './draft';
import { EvaluationWarnings } from './Explanations';
import { filesOf } from './files';
import { type Mark, useMarks } from './marks';
import { MissingValues } from './SampleFields';
import { nameFor, SaveDialog } from './SaveDialog';
import { useRunState } from './session';
import { StartForm } from './StartForm';
import { type Taken, taken } from './steps';
import { useAnswer } from './useAnswer';
import { Waiting } from './Waiting';

const MINUTE_MS = 60_000;

function marksOf(run: DraftRun, starts: Start[]): Mark[] {
  const isInDraft = (one: { processDefinitionId: string }) =>
    starts.some(({ processId }) => processId === one.processDefinitionId);
  return run.reached.filter(isInDraft).map(({ elementId: id, visitCount, activeCount, incidentCount }) => {
    if (incidentCount) return { id, look: 'incident', count: incidentCount };
    if (activeCount) return { id, look: 'active', count: activeCount };
    return { id, look: 'passed', count: visitCount > 1 ? visitCount : undefined };
  });
}

export function ProcessRun({ editing, isShown, onBadge }: PanelProps) {
  const [{ chosenId: startId, script, sample, atForms }, update] = useRunState(editing);
  const isNeeded = isShown || !!script;
  const starts = useMemo(() => (isNeeded ? startsOf(editing.draft.text) : []), [isNeeded, editing.draft.text]);
  // A run follows the only start event when that is replaced, but does not move to one of several.
  const start = starts.find(({ id }) => id === startId) ?? (script && starts.length > 1 ? undefined : starts[0]);

  async function send(scenarioName?: string, signal?: AbortSignal) {
    if (!start || !script) throw new Error(`The draft no longer has the start event '${startId}'.`);
    const body = {
      ...filesOf(editing),
      processDefinitionId: start.processId,
      startEventId: start.id,
      variables: script.variables,
      formFields: script.formFields,
      time: script.time,
      steps: script.steps.map(({ step }) => step),
      scenarioName,
    };
    return parse<DraftRun>(await call<string>('POST', 'drafts/run', { body, signal, unparsed: true }));
  }
  const {
    data: run,
    problem,
    isStale,
  } = useAnswer(editing, script ? (signal) => send(undefined, signal) : null, [script]);
  const misfit = run?.misfit;
  useMarks(
    editing.modeler,
    useMemo(() => (run && isShown ? marksOf(run, starts) : []), [run, isShown]),
  );
  useEffect(() => {
    const atTasks = run?.waiting.flatMap(({ formId, variables }) => (formId ? [[formId, variables] as const] : []));
    if (atTasks?.length) update({ atForms: { ...atForms, ...Object.fromEntries(atTasks) } });
  }, [run]);
  const isBroken = Boolean(problem || misfit);
  useEffect(() => onBadge(isBroken ? { text: '!', isBad: true } : null), [isBroken]);

  if (!script) {
    if (!isShown) return null;
    if (!start) return <Empty title="Nothing to run">Add a start event to an executable process.</Empty>;
    const begin = (variables: Variables, formFields?: string[]) => {
      const time = new Date(Math.floor(engineNow() / MINUTE_MS) * MINUTE_MS).toISOString();
      update({ chosenId: start.id, script: { variables, formFields, time, steps: [] } });
    };
    return <StartForm {...{ editing, starts, start }} onStart={begin} />;
  }

  const { time, steps } = script;
  const fitting = steps.slice(0, misfit?.index);
  const setSteps = (steps: Taken[]) => update({ script: { ...script, steps } });
  const take = (step: Taken) => setSteps([...fitting, step]);
  const setSome = () =>
    show(
      <StepDialog
        title="Set variables of the instance"
        steps={[{ action: 'SET' }]}
        onTake={(step, given) => take(taken(step, '', given))}
      />,
    );
  return (
    <div class="run" aria-busy={isStale}>
      <div class="actions run-bar">
        <span role="status">
          {run && <State state={run.state} hasIncident={run.waiting.some(({ kind }) => kind === 'INCIDENT')} />}
        </span>
        <Button disabled={!steps.length} busy={isStale} onClick={() => setSteps(misfit ? fitting : steps.slice(0, -1))}>
          Back
        </Button>
        <Button onClick={() => update({ script: undefined })}>Restart</Button>
        <Button disabled={run?.state !== 'ACTIVE'} busy={isStale} onClick={setSome}>
          Set variables
        </Button>
        <Button
          kind={run?.state === 'ACTIVE' ? undefined : 'primary'}
          disabled={!run || (misfit && 'Go back or take another step first.')}
          busy={isStale}
          onClick={() =>
            show(<SaveDialog editing={editing} runAs={send} suggestedName={run ? nameFor(run, editing) : ''} />)
          }
        >
          Save as test
        </Button>
      </div>
      <div class="run-columns">
        <Section title="Waiting">
          {isBroken && (
            <p class="problem user-text" role="alert">
              {misfit ? `Step ${misfit.index + 1} does not fit. ${misfit.message}` : problem}
            </p>
          )}
          {run ? (
            <Waiting {...{ run, editing, time }} processId={start?.processId ?? ''} busy={isStale} onTake={take} />
          ) : (
            !problem && <Loading />
          )}
          <MissingValues sample={sample} given={script.variables} />
          <EvaluationWarnings warnings={run?.evaluationWarnings} />
          {run?.warnings.map((warning) => (
            <p key={warning} class="hint user-text">
              {warning}
            </p>
          ))}
        </Section>
        <Section title="Variables">{run && <Values variables={run.variables} />}</Section>
        <Section title="Steps">
          <ol class="run-steps">
            {steps.map(({ label, step }, at) => (
              <li key={at} class={at < fitting.length ? '' : at === fitting.length ? 'wrong' : 'quiet'}>
                {label} {step.variables && <span class="quiet">({Object.keys(step.variables).join(', ')})</span>}
              </li>
            ))}
          </ol>
          {!steps.length && <p class="quiet">None yet</p>}
        </Section>
      </div>
    </div>
  );
}

function Values({ variables }: { variables: Variables }) {
  const entries = Object.entries(variables);
  if (!entries.length) return <p class="quiet">None</p>;
  return (
    <dl class="run-values">
      {entries.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd class="mono">{JSON.stringify(value)}</dd>
        </div>
      ))}
    </dl>
  );
}
