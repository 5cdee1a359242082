package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#TASK_ENTRY].
public final class TaskEntryFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> USER_TASK_KEY = FIELDS.key("userTaskKey", FILTER);
  public static final TypedField<String> USERNAME = FIELDS.text("username", FILTER);
  public static final TypedField<String> VARIABLES = FIELDS.json("variables", DETAIL);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER);

  /// See [TaskFields#COMPLETION_NUMBER].
  public static final TypedField<Long> EVENT_NUMBER = FIELDS.key("eventNumber");

  /// See [TaskFields#LAST_VARIABLE_KEY].
  public static final TypedField<Long> LAST_VARIABLE_KEY = FIELDS.key("lastVariableKey");

  private TaskEntryFields() {}
}
