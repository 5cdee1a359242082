package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.domain.view.value.UserTaskState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#TASK]: those of [UserTaskFields] by the same names,
/// and more. The key of a task with a job is that of its job.
public final class TaskFields {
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
  public static final ChoiceField<TaskImplementation> IMPLEMENTATION =
      FIELDS.choice("implementation", TaskImplementation.class, FILTER, SHOW);
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  /// When it got its assignee; absent if it has none, or if a user has claimed a native task.
  public static final TypedField<Long> ASSIGNMENT_DATE = FIELDS.date("assignmentDate");

  /// The later of its due date and the time when that was set. It ignores a change that a listener
  /// can still deny. Absent for job-based and imported tasks, and for those of release 0.5.
  public static final TypedField<Long> OVERDUE_DATE = FIELDS.date("overdueDate");

  /// The element instance or process instance that its element is in.
  public static final TypedField<Long> FLOW_SCOPE_KEY = FIELDS.key("flowScopeKey");

  public static final TypedField<String> COMPLETED_BY = FIELDS.text("completedBy", FILTER, SHOW);

  /// The object that it was completed with.
  public static final TypedField<String> COMPLETION_VARIABLES =
      FIELDS.json("completionVariables", SHOW, DETAIL);

  /// The number of the event by which it was submitted. A former value with a higher
  /// [VariableValueFields#VARIABLE_VALUE_KEY] was replaced afterwards. Absent if the task is not
  /// completed, or an older version has indexed its completion.
  public static final TypedField<Long> COMPLETION_NUMBER = FIELDS.key("completionNumber");

  /// The highest key that a variable of its instance had when it was submitted, 0 if there was
  /// none. Absent whenever [#COMPLETION_NUMBER] is.
  public static final TypedField<Long> LAST_VARIABLE_KEY = FIELDS.key("lastVariableKey");

  /// What the task is about, if its element defines that.
  public static final TypedField<String> SUMMARY = FIELDS.text("summary", FILTER, SHOW);

  /// Why [#SUMMARY] is missing or out of date.
  public static final TypedField<String> SUMMARY_ERROR = FIELDS.text("summaryError", FILTER, SHOW);

  /// The names of the variables from which [#SUMMARY] was evaluated. Masks apply to it by these.
  public static final TypedField<List<String>> SUMMARY_VARIABLES = FIELDS.texts("summaryVariables");

  /// Until when users have postponed the task, also if that time has passed. See
  /// [io.skep.domain.engine.process.usertask.TaskPostponements].
  public static final TypedField<String> POSTPONEMENTS = FIELDS.json("postponements");

  private TaskFields() {}

  /// Holds for the tasks that can still be completed.
  public static Condition isOpen() {
    return STATE.in(
        List.of(
            UserTaskState.CREATING,
            UserTaskState.CREATED,
            UserTaskState.ASSIGNING,
            UserTaskState.UPDATING,
            UserTaskState.COMPLETING));
  }

  /// The keys of the scopes whose variables a list of tasks is filtered by and shows, the innermost
  /// first.
  public static List<TypedField<Long>> scopes() {
    return List.of(ELEMENT_INSTANCE_KEY, FLOW_SCOPE_KEY, PROCESS_INSTANCE_KEY);
  }
}
