package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.DecisionDefinitionType;
import io.skep.domain.view.value.DecisionInstanceState;

/// The fields of [io.skep.domain.view.Entity#DECISION_INSTANCE].
public final class DecisionInstanceFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<String> DECISION_EVALUATION_INSTANCE_KEY =
      FIELDS.text("decisionEvaluationInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_EVALUATION_KEY =
      FIELDS.key("decisionEvaluationKey", FILTER, SORT, SHOW);
  public static final ChoiceField<DecisionInstanceState> STATE =
      FIELDS.choice("state", DecisionInstanceState.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> EVALUATION_DATE =
      FIELDS.date("evaluationDate", FILTER, SORT, SHOW);
  public static final TypedField<String> EVALUATION_FAILURE =
      FIELDS.text("evaluationFailure", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_DEFINITION_ID =
      FIELDS.text("decisionDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_DEFINITION_KEY =
      FIELDS.key("decisionDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_DEFINITION_NAME =
      FIELDS.text("decisionDefinitionName", FILTER, SORT, SHOW);
  public static final ChoiceField<DecisionDefinitionType> DECISION_DEFINITION_TYPE =
      FIELDS.choice("decisionDefinitionType", DecisionDefinitionType.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_DEFINITION_VERSION =
      FIELDS.integer("decisionDefinitionVersion", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_REQUIREMENTS_KEY =
      FIELDS.key("decisionRequirementsKey", FILTER);
  public static final TypedField<Long> ROOT_DECISION_DEFINITION_KEY =
      FIELDS.key("rootDecisionDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> RESULT = FIELDS.text("result", SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<String> EVALUATED_INPUTS =
      FIELDS.json("evaluatedInputs", SHOW, DETAIL);
  public static final TypedField<String> MATCHED_RULES = FIELDS.json("matchedRules", SHOW, DETAIL);

  /// The business ID that the process instance had when the decision was evaluated.
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  private DecisionInstanceFields() {}
}
