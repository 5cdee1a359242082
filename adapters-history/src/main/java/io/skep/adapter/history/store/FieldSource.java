package io.skep.adapter.history.store;

import io.skep.adapter.history.store.value.SharedColumn;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.value.MessageState;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.MessageSubscriptionType;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Defines the SQL expression for each field in SQLite. Most fields are columns of the item's own
/// row. Values that all items of one process element share are stored once, in the table `place`,
/// and some values are computed from other tables. An `@` in an expression stands for the item's
/// row.
public final class FieldSource {
  /// The name of the function that gives [IncidentFields#ERROR_PATTERN] of a message.
  public static final String ERROR_PATTERN = "error_pattern";

  /// The same for [IncidentFields#ERROR_CAUSE].
  public static final String ERROR_CAUSE = "error_cause";

  private static final String ROOT = ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.name();

  /// The entities whose items refer to a process element in `place`.
  private static final Set<Entity> WITH_PLACE =
      EnumSet.of(
          Entity.PROCESS_INSTANCE,
          Entity.ELEMENT_INSTANCE,
          Entity.INCIDENT,
          Entity.JOB,
          Entity.USER_TASK,
          Entity.TASK,
          Entity.MESSAGE_SUBSCRIPTION,
          Entity.CORRELATED_MESSAGE_SUBSCRIPTION,
          Entity.SEQUENCE_FLOW,
          Entity.EVENT_SUBSCRIPTION,
          Entity.WAIT_STATE,
          Entity.TIMER,
          Entity.MESSAGE_START,
          Entity.CAUSE);

  /// The columns of `place`. A field of such a name is read from there.
  private static final Set<String> OF_PLACE =
      Set.of(
          ProcessInstanceFields.PROCESS_DEFINITION_KEY.name(),
          ProcessInstanceFields.PROCESS_DEFINITION_ID.name(),
          ProcessInstanceFields.PROCESS_DEFINITION_NAME.name(),
          ProcessInstanceFields.PROCESS_DEFINITION_VERSION.name(),
          ProcessInstanceFields.PROCESS_DEFINITION_VERSION_TAG.name(),
          ElementInstanceFields.ELEMENT_ID.name(),
          ElementInstanceFields.ELEMENT_NAME.name(),
          ElementInstanceFields.TENANT_ID.name());

  private static final Map<Field, String> OF_PLACE_BY_OTHER_NAME =
      Map.of(
          ElementInstanceFields.TYPE, "elementType",
          TaskFields.NAME, "elementName",
          TaskFields.PROCESS_NAME, "processDefinitionName",
          UserTaskFields.NAME, "elementName",
          UserTaskFields.PROCESS_NAME, "processDefinitionName",
          WaitStateFields.BPMN_PROCESS_ID, "processDefinitionId",
          WaitStateFields.ELEMENT_TYPE, "elementType");

  /// The fields of a task that are stored with its element instance, and their fields there.
  public static final Map<Field, Field> TASK_FIELDS_OF_ELEMENT =
      Map.of(
          TaskFields.FLOW_SCOPE_KEY, ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY,
          TaskFields.SUMMARY, ElementInstanceFields.TASK_SUMMARY,
          TaskFields.SUMMARY_ERROR, ElementInstanceFields.TASK_SUMMARY_ERROR,
          TaskFields.SUMMARY_VARIABLES, ElementInstanceFields.TASK_SUMMARY_VARIABLES);

  private static final Map<Field, String> COMPUTED = computed();

  /// For a boolean field, a fast condition that all items with the value `true` meet.
  private static final Map<Field, String> IF_TRUE =
      Map.of(
          ProcessInstanceFields.HAS_INCIDENT,
          "@.id IN " + IncidentInstances.ALL,
          ElementInstanceFields.HAS_INCIDENT,
          "@.processInstanceKey IN " + IncidentInstances.ALL);

  /// The prefix of an expression for a column that is left empty if it has its default value.
  private static final String OR_ELSE = "coalesce(@";

  private FieldSource() {}

  private static Map<Field, String> computed() {
    String incidents =
        "SELECT %s FROM incident o WHERE "
            + IncidentInstances.IS_ACTIVE
            + " AND o.processInstanceKey = ";
    String ofElement = incidents + "@.processInstanceKey AND o.elementInstanceKey = @.id";
    var all = new HashMap<Field, String>();
    all.put(ProcessInstanceFields.HAS_INCIDENT, IncidentInstances.contain("@.id"));
    all.put(
        ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY,
        "coalesce(@.rootProcessInstanceKey, @.id)");
    all.put(
        ElementInstanceFields.HAS_INCIDENT,
        ("(EXISTS(%s) OR EXISTS(SELECT 1 FROM process_instance e"
                + " WHERE e.parentProcessInstanceKey = @.processInstanceKey"
                + " AND e.parentElementInstanceKey = @.id AND %s))")
            .formatted(ofElement.formatted("1"), IncidentInstances.contain("e.id")));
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
    all.put(IncidentFields.ERROR_PATTERN, ERROR_PATTERN + "(@.errorMessage)");
    all.put(IncidentFields.ERROR_CAUSE, ERROR_CAUSE + "(@.errorMessage)");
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
    LatestVersions.addTo(all);
    DefinitionFiles.addTo(all);
    all.put(
        DeployedFileFields.RULES,
        "coalesce((SELECT o.rules FROM process_definition o WHERE o.id = @.id),"
            + " (SELECT o.rules FROM decision_requirements o WHERE o.id = @.id))");
    all.put(
        AuditLogFields.ROOT_PROCESS_INSTANCE_KEY,
        "coalesce(@.rootProcessInstanceKey, @.processInstanceKey)");
    all.put(CauseFields.COMMAND_KEY, "coalesce(@.commandKey, @.id)");
    all.put(CauseFields.PROCESS_TIME, "coalesce(@.processTime, @.timestamp)");
    addTasks(all, tenant);
    addBusinessIds(all);
    addSubscriptions(all);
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

  private static void addSubscriptions(Map<Field, String> all) {
    all.put(
        MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE,
        "(0 + " + MessageSubscriptionType.PROCESS_EVENT.number() + ")");
    String definition = " WHERE p.id = @.place AND d.id = p.processDefinitionKey";
    all.put(
        MessageStartFields.DEPLOYMENT_TIME,
        "(SELECT d.deploymentTime FROM place p, process_definition d" + definition + ")");
    // The flag avoids reading past the model's XML in the many rows without such properties.
    String property =
        "(SELECT json_extract(e.value, '$.%s') FROM place p CROSS JOIN process_definition d CROSS JOIN json_each(d.eventProperties) e"
            + definition
            + " AND d.hasEventProperties = 1 AND e.key = p.elementId)";
    for (var fields : List.of(MessageSubscriptionFields.PROPERTIES, MessageStartFields.PROPERTIES))
      for (Field field : fields.all()) all.put(field, property.formatted(field.name()));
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

  static boolean hasPlace(Entity entity) {
    return WITH_PLACE.contains(entity);
  }

  /// Whether a field has a column in the item's own row.
  static boolean isOwnColumn(Entity entity, Field field) {
    if (isRowNumber(entity, field) || placeColumn(entity, field) != null) return false;
    String computed = COMPUTED.get(field);
    return computed == null ? !field.name().equals(ROOT) : computed.startsWith(OR_ELSE);
  }

  /// Whether a field's value is more than the content of a column.
  public static boolean isComputed(Field field) {
    return COMPUTED.containsKey(field);
  }

  /// Whether a field's value is the row ID.
  public static boolean isRowNumber(Entity entity, Field field) {
    return field.equals(entity.key())
        && field.type() == FieldType.KEY
        && entity != Entity.CORRELATED_MESSAGE_SUBSCRIPTION
        && entity != Entity.BATCH_OPERATION_ITEM;
  }

  /// The column of `place` that contains a field, or `null` if the field is not stored there.
  public static @Nullable String placeColumn(Entity entity, Field field) {
    if (!hasPlace(entity)) return null;
    String other = OF_PLACE_BY_OTHER_NAME.get(field);
    return other != null ? other : OF_PLACE.contains(field.name()) ? field.name() : null;
  }

  /// A condition that holds for all items for which a field is true, and for few others; `null` if
  /// none is known.
  ///
  /// @param row the name that the statement gives to the item's row
  public static @Nullable String ifTrue(Entity entity, Field field, String row) {
    String condition = IF_TRUE.get(field);
    return condition == null ? null : condition.replace("@", row);
  }

  /// The value as an SQL expression.
  ///
  /// @param row the name that the statement gives to the item's row
  public static String expression(Entity entity, Field field, String row) {
    if (isRowNumber(entity, field)) return row + ".id";
    String ofPlace = placeColumn(entity, field);
    if (ofPlace != null)
      return "(SELECT p.%s FROM place p WHERE p.id = %s.place)".formatted(ofPlace, row);
    String computed = COMPUTED.get(field);
    if (computed == null && field.name().equals(ROOT))
      computed = ofInstance("coalesce(o.rootProcessInstanceKey, o.id)");
    return computed == null
        ? SharedColumn.plain(entity, field.name(), row)
        : computed.replace("@table", Table.of(entity).name()).replace("@", row);
  }
}
