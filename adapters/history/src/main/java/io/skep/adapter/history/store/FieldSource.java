package io.skep.adapter.history.store;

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
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.note.NoteFields;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Says where the value of each field is. Most fields are columns of the item's own row. Values
/// that all items of one process element share are stored once, in the table `place`. The rest is
/// computed: by SQL that this class defines if it comes from deployed resources, and else by
/// [ItemField]. An `@` in an expression stands for the item's row.
public final class FieldSource {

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

  /// The fields without a column that [ItemField] computes, apart from the root instance's key.
  private static final Set<Field> DERIVED =
      Set.of(
          ProcessInstanceFields.HAS_INCIDENT,
          ProcessInstanceFields.DURATION,
          ElementInstanceFields.HAS_INCIDENT,
          ElementInstanceFields.INCIDENT_KEY,
          VariableFields.TENANT_ID,
          VariableValueFields.TENANT_ID,
          NoteFields.TENANT_ID,
          TaskEntryFields.TENANT_ID,
          SequenceFlowFields.SEQUENCE_FLOW_ID,
          IncidentFields.ERROR_PATTERN,
          IncidentFields.ERROR_CAUSE,
          MessageFields.STATE,
          MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE,
          UserTaskFields.TAGS,
          TaskFields.TAGS,
          TaskFields.FLOW_SCOPE_KEY,
          TaskFields.SUMMARY,
          TaskFields.SUMMARY_ERROR,
          TaskFields.SUMMARY_VARIABLES,
          TaskFields.POSTPONEMENTS,
          TaskFields.COMPLETED_BY,
          TaskFields.COMPLETION_VARIABLES,
          TaskFields.COMPLETION_NUMBER,
          TaskFields.LAST_VARIABLE_KEY,
          JobFields.BUSINESS_ID,
          UserTaskFields.BUSINESS_ID,
          TaskFields.BUSINESS_ID,
          MessageSubscriptionFields.BUSINESS_ID,
          DecisionInstanceFields.BUSINESS_ID,
          CorrelatedMessageSubscriptionFields.BUSINESS_ID);

  private static final Map<Field, String> COMPUTED = computed();

  /// The prefix of an expression for a column that is left empty if it has its default value.
  private static final String OR_ELSE = "coalesce(@";

  private FieldSource() {}

  private static Map<Field, String> computed() {
    var all = new HashMap<Field, String>();
    LatestVersions.addTo(all);
    DefinitionFiles.addTo(all);
    all.put(
        DeployedFileFields.RULES,
        "coalesce((SELECT o.rules FROM process_definition o WHERE o.id = @.id),"
            + " (SELECT o.rules FROM decision_requirements o WHERE o.id = @.id))");
    addSubscriptions(all);
    return all;
  }

  private static void addSubscriptions(Map<Field, String> all) {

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

  static boolean hasPlace(Entity entity) {
    return WITH_PLACE.contains(entity);
  }

  /// Whether a field has a column in the item's own row.
  static boolean isOwnColumn(Entity entity, Field field) {
    if (isRowNumber(entity, field) || placeColumn(entity, field) != null) return false;
    String computed = COMPUTED.get(field);
    if (computed != null) return computed.startsWith(OR_ELSE);
    if (field.name().equals(ROOT))
      return entity == Entity.PROCESS_INSTANCE || entity == Entity.AUDIT_LOG;
    return !DERIVED.contains(field);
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

  /// The value as an SQL expression, for a field that [ItemField] does not compute.
  ///
  /// @param row the name that the statement gives to the item's row
  public static String expression(Entity entity, Field field, String row) {
    if (isRowNumber(entity, field)) return row + ".id";
    String ofPlace = placeColumn(entity, field);
    if (ofPlace != null)
      return "(SELECT p.%s FROM place p WHERE p.id = %s.place)".formatted(ofPlace, row);
    String computed = COMPUTED.get(field);

    return computed == null
        ? row + '.' + field.name()
        : computed.replace("@table", Table.of(entity).name()).replace("@", row);
  }
}
