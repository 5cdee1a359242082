package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#ELEMENT_INSTANCE].
public final class ElementInstanceFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_SCOPE_KEY =
      FIELDS.key("elementInstanceScopeKey", FILTER, SHOW);
  public static final TypedField<Long> START_DATE = FIELDS.date("startDate", FILTER, SORT, SHOW);
  public static final TypedField<Long> END_DATE = FIELDS.date("endDate", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_NAME =
      FIELDS.text("elementName", FILTER, SORT, SHOW);
  public static final ChoiceField<BpmnElementType> TYPE =
      FIELDS.choice("type", BpmnElementType.class, FILTER, SORT, SHOW);
  public static final ChoiceField<ElementInstanceState> STATE =
      FIELDS.choice("state", ElementInstanceState.class, FILTER, SORT, SHOW);
  public static final TypedField<Boolean> HAS_INCIDENT = FIELDS.flag("hasIncident", FILTER, SHOW);
  public static final TypedField<Long> INCIDENT_KEY = FIELDS.key("incidentKey", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// The event number of its end, which orders that among causes and former values.
  public static final TypedField<Long> END_NUMBER = FIELDS.key("endNumber");

  /// See [TaskFields#SUMMARY]. Both kinds of user tasks store it here, and only tasks show it.
  public static final TypedField<String> TASK_SUMMARY = FIELDS.text("taskSummary");

  /// See [TaskFields#SUMMARY_ERROR].
  public static final TypedField<String> TASK_SUMMARY_ERROR = FIELDS.text("taskSummaryError");

  /// See [TaskFields#SUMMARY_VARIABLES].
  public static final TypedField<List<String>> TASK_SUMMARY_VARIABLES =
      FIELDS.texts("taskSummaryVariables");

  /// See [TaskFields#POSTPONEMENTS].
  public static final TypedField<String> TASK_POSTPONEMENTS = FIELDS.json("taskPostponements");

  private ElementInstanceFields() {}
}
