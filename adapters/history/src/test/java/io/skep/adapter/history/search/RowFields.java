package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.value.MessageState;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.MessageSubscriptionType;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The computed fields as release 0.5 defines them in SQL. An `@` stands for the item's row.
final class RowFields {
  /// The fields of a task that are stored with its element instance, and their fields there.
  private static final Map<Field, Field> TASK_FIELDS_OF_ELEMENT =
      Map.of(
          TaskFields.FLOW_SCOPE_KEY, ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY,
          TaskFields.SUMMARY, ElementInstanceFields.TASK_SUMMARY,
          TaskFields.SUMMARY_ERROR, ElementInstanceFields.TASK_SUMMARY_ERROR,
          TaskFields.SUMMARY_VARIABLES, ElementInstanceFields.TASK_SUMMARY_VARIABLES,
          TaskFields.POSTPONEMENTS, ElementInstanceFields.TASK_POSTPONEMENTS);

  private static final Map<Field, String> COMPUTED = computed();

  private RowFields() {}

  static String expression(Entity entity, Field field, String row) {
    String computed = COMPUTED.get(field);
    if (computed == null && field.name().equals("rootProcessInstanceKey"))
      computed = ofInstance("coalesce(o.rootProcessInstanceKey, o.id)");
    return computed == null
        ? FieldSource.expression(entity, field, row)
        : computed.replace("@", row);
  }

  private static Map<Field, String> computed() {
    String incidents =
        "SELECT %s FROM incident o WHERE "
            + IncidentRows.IS_ACTIVE
            + " AND o.processInstanceKey = ";
    String ofElement = incidents + "@.processInstanceKey AND o.elementInstanceKey = @.id";
    var all = new HashMap<Field, String>();
    all.put(ProcessInstanceFields.HAS_INCIDENT, IncidentRows.contain("@.id"));
    all.put(
        ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY,
        "coalesce(@.rootProcessInstanceKey, @.id)");
    all.put(
        ElementInstanceFields.HAS_INCIDENT,
        ("(EXISTS(%s) OR EXISTS(SELECT 1 FROM process_instance e"
                + " WHERE e.parentProcessInstanceKey = @.processInstanceKey"
                + " AND e.parentElementInstanceKey = @.id AND %s))")
            .formatted(ofElement.formatted("1"), IncidentRows.contain("e.id")));
    all.put(ElementInstanceFields.INCIDENT_KEY, "(" + ofElement.formatted("min(o.id)") + ")");
    String tenant = ofInstance("(SELECT p.tenantId FROM place p WHERE p.id = o.place)");
    all.put(VariableFields.TENANT_ID, tenant);
    all.put(VariableValueFields.TENANT_ID, tenant);
    all.put(NoteFields.TENANT_ID, tenant);
    // The place identifies both the flow and the process.
    all.put(
        SequenceFlowFields.SEQUENCE_FLOW_ID,
        "(SELECT @.processInstanceKey || '_' || p.elementId FROM place p WHERE p.id = @.place)");
    all.put(ProcessInstanceFields.DURATION, "(@.endDate - @.startDate)");
    all.put(IncidentFields.ERROR_PATTERN, "error_pattern(@.errorMessage)");
    all.put(IncidentFields.ERROR_CAUSE, "error_cause(@.errorMessage)");
    all.put(UserTaskFields.TAGS, ofInstance("o.tags"));
    all.put(
        TimerFields.IS_SUSPENDED,
        // Only start timers have a value of their own.
        "coalesce(@.isSuspended, EXISTS(SELECT 1 FROM process_instance o WHERE o.id = @.processInstanceKey AND o.state = %d))"
            .formatted(ProcessInstanceState.SUSPENDED.number()));
    all.put(
        MessageFields.STATE,
        "(CASE WHEN @.processDefinitionIds IS NOT NULL THEN %d WHEN @.endDate IS NULL THEN %d ELSE %d END)"
            .formatted(
                MessageState.CORRELATED.number(),
                MessageState.KEPT.number(),
                MessageState.EXPIRED.number()));
    all.put(
        MessageSubscriptionFields.IS_OPEN,
        "coalesce(@.isOpen, @.messageSubscriptionState = %d)"
            .formatted(MessageSubscriptionState.CREATED.number()));
    all.put(JobFields.WORKER, "coalesce(@.worker, '')");
    all.put(JobFields.PRIORITY, "coalesce(@.priority, 0)");
    all.put(JobFields.FAILURE_COUNT, "coalesce(@.failureCount, 0)");
    all.put(JobFields.FAILURES, "coalesce(@.failures, '[]')");
    all.put(JobFields.IS_LEASED, "coalesce(@.isLeased, false)");
    all.put(JobFields.CUSTOM_HEADERS, "coalesce(@.customHeaders, '{}')");
    all.put(UserTaskFields.CUSTOM_HEADERS, "coalesce(@.customHeaders, '{}')");
    all.put(
        AuditLogFields.ROOT_PROCESS_INSTANCE_KEY,
        "coalesce(@.rootProcessInstanceKey, @.processInstanceKey)");
    all.put(CauseFields.COMMAND_KEY, "coalesce(@.commandKey, @.id)");
    all.put(CauseFields.PROCESS_TIME, "coalesce(@.processTime, @.timestamp)");
    addTasks(all, tenant);
    addBusinessIds(all);
    all.put(
        MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE,
        "(0 + " + MessageSubscriptionType.PROCESS_EVENT.number() + ")");
    return all;
  }

  /// An item has the business id of its instance, unless that was assigned after the item's key.
  private static void addBusinessIds(Map<Field, String> all) {
    String ifLater =
        ofInstance("CASE WHEN @.%s > coalesce(o.businessIdAfterKey, 0) THEN o.businessId END");
    for (Field field :
        List.of(
            JobFields.BUSINESS_ID,
            UserTaskFields.BUSINESS_ID,
            TaskFields.BUSINESS_ID,
            MessageSubscriptionFields.BUSINESS_ID)) all.put(field, ifLater.formatted("id"));
    all.put(DecisionInstanceFields.BUSINESS_ID, ifLater.formatted("decisionEvaluationKey"));
    all.put(CorrelatedMessageSubscriptionFields.BUSINESS_ID, ifLater.formatted("subscriptionKey"));
  }

  private static void addTasks(Map<Field, String> all, String tenant) {
    all.put(TaskFields.TAGS, ofInstance("o.tags"));

    all.put(TaskFields.CUSTOM_HEADERS, "coalesce(@.customHeaders, '{}')");
    TASK_FIELDS_OF_ELEMENT.forEach(
        (field, its) ->
            all.put(
                field,
                "(SELECT o.%s FROM element_instance o WHERE o.id = @.elementInstanceKey)"
                    .formatted(its.name())));
    String entry =
        "(SELECT o.%s FROM task_entry o WHERE o.id = @.id AND @.state = "
            + UserTaskState.COMPLETED.number()
            + ")";
    all.put(TaskFields.COMPLETED_BY, entry.formatted("username"));
    all.put(TaskFields.COMPLETION_VARIABLES, entry.formatted("variables"));
    all.put(TaskFields.COMPLETION_NUMBER, entry.formatted("eventNumber"));
    all.put(TaskFields.LAST_VARIABLE_KEY, entry.formatted("lastVariableKey"));
    all.put(TaskEntryFields.TENANT_ID, tenant);
  }

  private static String ofInstance(String expression) {
    return "(SELECT " + expression + " FROM process_instance o WHERE o.id = @.processInstanceKey)";
  }
}
