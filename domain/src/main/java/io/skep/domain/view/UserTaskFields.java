package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.UserTaskState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#USER_TASK].
public final class UserTaskFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> USER_TASK_KEY = FIELDS.key("userTaskKey", FILTER, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final ChoiceField<UserTaskState> STATE =
      FIELDS.choice("state", UserTaskState.class, FILTER, SHOW);
  public static final TypedField<String> ASSIGNEE = FIELDS.text("assignee", FILTER, SHOW);
  public static final TypedField<List<String>> CANDIDATE_GROUPS =
      FIELDS.texts("candidateGroups", "candidateGroup", FILTER, SHOW);
  public static final TypedField<List<String>> CANDIDATE_USERS =
      FIELDS.texts("candidateUsers", "candidateUser", FILTER, SHOW);
  public static final TypedField<Long> PRIORITY = FIELDS.integer("priority", FILTER, SORT, SHOW);
  public static final TypedField<Long> CREATION_DATE =
      FIELDS.date("creationDate", FILTER, SORT, SHOW);
  public static final TypedField<Long> COMPLETION_DATE =
      FIELDS.date("completionDate", FILTER, SORT, SHOW);
  public static final TypedField<Long> FOLLOW_UP_DATE =
      FIELDS.date("followUpDate", FILTER, SORT, SHOW);
  public static final TypedField<Long> DUE_DATE = FIELDS.date("dueDate", FILTER, SORT, SHOW);
  public static final TypedField<String> EXTERNAL_FORM_REFERENCE =
      FIELDS.text("externalFormReference", SHOW);
  public static final TypedField<Long> FORM_KEY = FIELDS.key("formKey", SHOW);
  public static final TypedField<String> CUSTOM_HEADERS = FIELDS.json("customHeaders", SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SHOW);
  public static final TypedField<String> PROCESS_NAME = FIELDS.text("processName", SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_VERSION =
      FIELDS.integer("processDefinitionVersion", SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<List<String>> TAGS = FIELDS.texts("tags", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SHOW);

  /// The business ID that the process instance had when the task was created.
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  /// See [TaskFields#ASSIGNMENT_DATE].
  public static final TypedField<Long> ASSIGNMENT_DATE = FIELDS.date("assignmentDate");

  /// See [TaskFields#OVERDUE_DATE].
  public static final TypedField<Long> OVERDUE_DATE = FIELDS.date("overdueDate");

  private UserTaskFields() {}
}
