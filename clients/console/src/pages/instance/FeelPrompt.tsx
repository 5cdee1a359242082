// Evaluates a FEEL expression in the selected scope, at the selected step.
import { useState } from 'preact/hooks';
import { explain, post } from '../../api/client';
import type { ElementInstance, ExplainedExpression } from '../../api/types';
import { EVALUATE_EXPRESSION } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Result } from './Expressions';
import { labelOf } from './lineage';

interface PromptProps {
  instanceKey: string;
  element: ElementInstance | undefined;
  /** An index into the instance's steps. */
  step: number | undefined;
}

export function FeelPrompt({ instanceKey, element, step }: PromptProps) {
  const [expression, setExpression] = useState('');
  const [busy, setBusy] = useState(false);
  const [answer, setAnswer] = useState<{ place: string; result?: ExplainedExpression; error?: string }>();
  const elementInstanceKey = element?.elementInstanceKey;
  const place = `${elementInstanceKey} ${step}`;
  const shown = answer?.place === place ? answer : undefined;
  const obstacle = lacks(EVALUATE_EXPRESSION) ?? (expression.trim() ? undefined : 'Enter an expression.');

  async function evaluate(event: Event) {
    event.preventDefault();
    if (obstacle || busy) return;
    setBusy(true);
    try {
      const path = `process-instances/${instanceKey}/expression/evaluation`;
      setAnswer({ place, result: await post<ExplainedExpression>(path, { expression, elementInstanceKey, step }) });
    } catch (error) {
      setAnswer({ place, error: explain(error) });
    } finally {
      setBusy(false);
    }
  }

  const scope = element ? `“${labelOf(element)}”` : 'the whole instance';
  return (
    <section class="card" aria-label="FEEL prompt">
      <form class="feel-prompt" onSubmit={(event) => void evaluate(event)}>
        <Field label={`FEEL expression in ${scope}${step === undefined ? '' : `, at step ${step + 1}`}`}>
          <input
            class="mono"
            spellcheck={false}
            autocomplete="off"
            placeholder="amount > 100"
            value={expression}
            onInput={({ currentTarget }) => setExpression(currentTarget.value)}
          />
        </Field>
        <Button type="submit" busy={busy} disabled={obstacle}>
          Evaluate
        </Button>
      </form>
      <div aria-live="polite">
        {shown?.result && <Result of={shown.result} />}
        {shown?.error && <p class="problem user-text">{shown.error}</p>}
      </div>
    </section>
  );
}
