// The dialogue that tries a decision.
import { post } from '../../api/client';
import type { DecisionDefinition, DecisionEvaluation } from '../../api/types';
import { go, to } from '../../app/address';
import { READ_EVALUATION } from '../../app/needs';
import { notify } from '../../app/notice';
import { may, user } from '../../app/user';
import { Dialog } from '../../ui/Dialog';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import type { GraphNode } from './model';
import { sampleFor } from './sample';

/** What was typed last, by decision: who tries one does so several times. */
const tried = new Map<string, string>();

export function Evaluate(props: {
  definition: DecisionDefinition;
  name: string;
  node?: GraphNode;
  onClose: () => void;
}) {
  const { decisionDefinitionKey, tenantId } = props.definition;
  const memory = `${user().name}/${decisionDefinitionKey}`;
  async function evaluate(form: HTMLFormElement) {
    const variables = variablesIn(form);
    tried.set(memory, JSON.stringify(variables, null, 2));
    const body = { decisionDefinitionKey, tenantId, variables };
    const { decisionEvaluationKey, decisionDefinitionId, output, failureMessage } = await post<DecisionEvaluation>(
      'decision-definitions/evaluation',
      body,
    );
    if (may(READ_EVALUATION, decisionDefinitionId)) return go(to(['decision', decisionEvaluationKey]));
    // The evaluation's page is closed to this user.
    notify(failureMessage ? `Evaluation failed: ${failureMessage}` : `The result is ${output}`, !!failureMessage);
    return false;
  }
  return (
    <Dialog title={`Evaluate ${props.name}`} confirm="Evaluate" onConfirm={evaluate} onClose={props.onClose}>
      <VariablesField initial={tried.get(memory) ?? JSON.stringify(props.node ? sampleFor(props.node) : {}, null, 2)} />
      <p class="quiet">The evaluation is recorded in the history, like an evaluation by a process.</p>
    </Dialog>
  );
}
