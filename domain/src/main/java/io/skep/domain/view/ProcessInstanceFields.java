package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessInstanceState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#PROCESS_INSTANCE].
public final class ProcessInstanceFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_NAME =
      FIELDS.text("processDefinitionName", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_VERSION =
      FIELDS.integer("processDefinitionVersion", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_VERSION_TAG =
      FIELDS.text("processDefinitionVersionTag", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PARENT_PROCESS_INSTANCE_KEY =
      FIELDS.key("parentProcessInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PARENT_ELEMENT_INSTANCE_KEY =
      FIELDS.key("parentElementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> START_DATE = FIELDS.date("startDate", FILTER, SORT, SHOW);
  public static final TypedField<Long> END_DATE = FIELDS.date("endDate", FILTER, SORT, SHOW);
  public static final ChoiceField<ProcessInstanceState> STATE =
      FIELDS.choice("state", ProcessInstanceState.class, FILTER, SORT, SHOW);
  public static final TypedField<Boolean> HAS_INCIDENT =
      FIELDS.flag("hasIncident", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);
  public static final TypedField<List<String>> TAGS = FIELDS.texts("tags", FILTER, SHOW);

  /// From start to end, in milliseconds; none while it runs.
  public static final TypedField<Long> DURATION = FIELDS.integer("duration", FILTER, SORT, SHOW);

  /// Since when it is suspended; none if it is not.
  public static final TypedField<Long> SUSPENDED_DATE =
      FIELDS.date("suspendedDate", FILTER, SORT, SHOW);

  /// If it was given its business id while it ran: items with keys up to this one do not have it.
  public static final TypedField<Long> BUSINESS_ID_AFTER_KEY = FIELDS.key("businessIdAfterKey");

  /// 32 hex digits; none unless the instance is traced and sampled.
  public static final TypedField<String> TRACE_ID = FIELDS.text("traceId", FILTER, SHOW);

  /// The system from which it was imported; none if it was started here.
  public static final TypedField<String> IMPORT_SOURCE = FIELDS.text("importSource", FILTER, SHOW);

  /// What that system calls it.
  public static final TypedField<String> IMPORT_ID = FIELDS.text("importId", FILTER, SHOW);

  /// The start event of an instance that a restart created, even if it began at another element.
  public static final TypedField<String> RESTART_EVENT_ID = FIELDS.text("restartEventId");

  /// The correlation key that a restart, an import or a migration gave it. The key of a message
  /// that started it is in [CorrelatedMessageSubscriptionFields].
  public static final TypedField<String> START_CORRELATION_KEY = FIELDS.text("startCorrelationKey");

  private ProcessInstanceFields() {}
}
