// Evaluates a decision of the draft, again after each change.
import { useMemo, useState } from 'preact/hooks';
import { explain, post } from '../../api/client';
import type { DraftEvaluation } from '../../api/types';
import { REPLAY } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import type { Variables } from '../../form/values';
import { readModel } from '../../pages/decisions/model';
import { sampleFor } from '../../pages/decisions/sample';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { engineNow } from '../../ui/format';
import { Section } from '../../ui/Page';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import type { PanelProps } from '../editing';
import { filesOf } from './files';
import { useAnswer } from './useAnswer';

/** Those that no other decision requires come first. */
function decisionsOf(xml: string) {
  try {
    const { nodes } = readModel(xml);
    const required = new Set(nodes.flatMap(({ requires }) => requires.map(({ node }) => node)));
    return nodes
      .filter(({ kind }) => kind === 'decision')
      .sort((a, b) => Number(required.has(a)) - Number(required.has(b)));
  } catch {
    return [];
  }
}

export function DecisionRun({ editing, isShown }: PanelProps) {
  const [chosenId, setChosenId] = useState('');
  const [variables, setVariables] = useState<Variables | null>(null);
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
      setVariables(variablesIn(event.currentTarget as HTMLFormElement));
    } catch (error) {
      notify(explain(error), true);
    }
  }
  const failure = problem ?? data?.failureMessage;
  return (
    <form class="run-start run-decision" aria-busy={isStale} onSubmit={submit}>
      <VariablesField initial={JSON.stringify(variables ?? sampleFor(decision), null, 2)} />
      <div class="form">
        <Field label="Decision">
          <select value={decision.id} onChange={(event) => setChosenId(event.currentTarget.value)}>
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
        </Section>
      )}
    </form>
  );
}
