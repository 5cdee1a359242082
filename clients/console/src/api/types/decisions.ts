// What `/v2` answers of decisions, as far as the console reads it.

export interface DecisionDefinition {
  decisionDefinitionKey: string;
  decisionDefinitionId: string;
  decisionRequirementsId: string;
  decisionRequirementsKey: string;
  decisionRequirementsName: string;
  name: string;
  version: number;
  tenantId: string;
}

export interface DecisionInstance {
  tenantId: string;
  decisionEvaluationInstanceKey: string;
  decisionEvaluationKey: string;
  decisionDefinitionId: string;
  decisionDefinitionKey: string;
  decisionDefinitionName: string;
  decisionDefinitionVersion: number;
  decisionDefinitionType: string;
  evaluationDate: string;
  evaluationFailure: string | null;
  state: string;
  result: string | null;
  processInstanceKey: string | null;
  elementInstanceKey: string | null;
  evaluatedInputs?: { inputId: string; inputName: string; inputValue: string }[];
  matchedRules?: {
    ruleId: string;
    ruleIndex: number;
    evaluatedOutputs: { outputId: string; outputName: string; outputValue: string }[];
  }[];
}
