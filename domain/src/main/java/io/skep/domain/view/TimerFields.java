package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.TimerType;

/// The fields of [io.skep.domain.view.Entity#TIMER].
public final class TimerFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> TIMER_KEY = FIELDS.key("timerKey", FILTER, SORT, SHOW);
  public static final ChoiceField<TimerType> TYPE =
      FIELDS.choice("type", TimerType.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> DUE_DATE = FIELDS.date("dueDate", FILTER, SORT, SHOW);

  /// How often it will still fire, this time included; -1 for ever.
  public static final TypedField<Long> REPETITIONS =
      FIELDS.integer("repetitions", FILTER, SORT, SHOW);

  /// Of a cycle, in ISO 8601 or as a cron expression; none if it fires once.
  public static final TypedField<String> INTERVAL = FIELDS.text("interval", FILTER, SORT, SHOW);

  /// Its instance is suspended, or it is a start timer that is paused: it waits to be resumed.
  public static final TypedField<Boolean> IS_SUSPENDED =
      FIELDS.flag("isSuspended", FILTER, SORT, SHOW);

  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_NAME =
      FIELDS.text("elementName", FILTER, SORT, SHOW);

  /// Of the element that waits, has the boundary event, or contains the event sub-process.
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);

  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_NAME =
      FIELDS.text("processDefinitionName", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_VERSION =
      FIELDS.integer("processDefinitionVersion", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  private TimerFields() {}
}
