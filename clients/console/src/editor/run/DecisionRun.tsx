// Evaluates a decision of the draft, again after each change.
import { useMemo } from 'preact/hooks';
import { explain, post } from '../../api/client';
import type { DraftEvaluation } from '../../api/types';
import { REPLAY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { isName, sampleFor } from '../../pages/decisions/sample';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { engineNow } from '../../ui/format';
import { Section } from '../../ui/Page';
import { variablesIn } from '../../variables/VariablesField';
import type { PanelProps } from '../editing';
import { all, decisionsOf, parse } from './draft';
import { EvaluationWarnings } from './Explanations';
import { filesOf } from './files';
import { evaluationsOf } from './real';
import { RealChoice, SampleField, variablesOf } from './SampleFields';
import { asText, type Sample, useRunState } from './session';
import { useAnswer } from './useAnswer';

/** The input columns of a file that only name a variable, by their IDs. */
function pathsOf(xml: string) {
  // `readModel` replaces the IDs.
  const decisions = all(parse(xml), 'decision');
  const results = decisions.flatMap((one) => [
    one.id,
    one.getAttribute('name'),
    all(one, 'variable')[0]?.getAttribute('name'),
  ]);
  const paths = decisions
    .flatMap((one) => all(one, 'inputExpression'))
    .map((one) => [one.parentElement!.id, one.textContent.trim().split('.')] as const);
  return new Map(paths.filter(([id, path]) => id && path.every(isName) && !results.includes(path[0])));
}

export function DecisionRun({ editing, isShown }: PanelProps) {
  const [{ chosenId, sample, evaluated: variables }, update] = useRunState(editing);
  const decisions = useMemo(() => (isShown ? decisionsOf(editing.draft.text) : []), [isShown, editing.draft.text]);
  const decision = decisions.find(({ id }) => id === chosenId) ?? decisions[0];
  const evaluate = (signal: AbortSignal) =>
    post<DraftEvaluation>(
      'drafts/evaluation',
      { ...filesOf(editing), decisionDefinitionId: decision?.id, variables, time: new Date(engineNow()).toISOString() },
      signal,
    );
  const { data, problem, isStale } = useAnswer(editing, decision && variables ? evaluate : null, [
    decision?.id,
    variables,
  ]);
  if (!decision) return <Empty title="Nothing to evaluate">Add a decision.</Empty>;

  function submit(event: SubmitEvent) {
    event.preventDefault();
    try {
      update({ evaluated: variablesIn(event.currentTarget as HTMLFormElement) });
    } catch (error) {
      notify(explain(error), true);
    }
  }
  const isRead = (name: string) => editing.draft.text.includes(name);
  const source = evaluationsOf(decision.id, editing.tenantId, () => pathsOf(editing.draft.text), isRead);
  const take = (sample: Sample) => update({ sample, evaluated: lacks(REPLAY) ? undefined : variablesOf(sample) });
  const failure = problem ?? data?.failureMessage;
  return (
    <form class="run-start run-decision" aria-busy={isStale} onSubmit={submit}>
      <SampleField
        label="Variables"
        sample={sample ?? { text: asText(sampleFor(decision)) }}
        onChange={(sample) => update({ sample })}
      />
      <RealChoice source={source} isShown={isShown} onRead={take} />
      <div class="form">
        <Field label="Decision">
          <select value={decision.id} onChange={(event) => update({ chosenId: event.currentTarget.value })}>
            {decisions.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        <div class="actions">
          <Button kind="primary" type="submit" disabled={lacks(REPLAY)}>
            Evaluate
          </Button>
        </div>
      </div>
      {(data || problem) && (
        <Section title="Result">
          {failure ? (
            <p class="problem user-text" role="alert">
              {failure}
            </p>
          ) : (
            <dl class="run-values">
              {data?.decisions.map(({ name, output, matchedRules }, at) => (
                <div key={at}>
                  <dt>{name}</dt>
                  <dd>
                    <span class="mono">{output}</span>{' '}
                    {matchedRules.length > 0 && (
                      <span class="quiet">
                        {matchedRules.length > 1 ? 'rules' : 'rule'} {matchedRules.join(', ')}
                      </span>
                    )}
                  </dd>
                </div>
              ))}
            </dl>
          )}
          <EvaluationWarnings warnings={data?.evaluationWarnings} />
        </Section>
      )}
    </form>
  );
}
