package io.skep.domain.view;

import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.note.NoteFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The types of items that can be searched, each with its fields. Tables, filters, sorting and JSON
/// follow from these, which are declared in [io.skep.domain.view].
///
/// Fields without [Use#SHOW] are there to be compared, or for other reads than searches.
@SuppressWarnings("ImmutableEnumChecker") // nothing changes after the constructor
public enum Entity {
  PROCESS_INSTANCE(
      "process-instances",
      ProcessInstanceFields.PROCESS_INSTANCE_KEY,
      Place.ONE_PARTITION,
      ProcessInstanceFields.FIELDS),

  /// Without the process instance itself, which is the scope of the outermost ones.
  ELEMENT_INSTANCE(
      "element-instances",
      ElementInstanceFields.ELEMENT_INSTANCE_KEY,
      Place.ONE_PARTITION,
      ElementInstanceFields.FIELDS),

  /// Its value is canonical JSON as text: a text has its quotes.
  VARIABLE("variables", VariableFields.VARIABLE_KEY, Place.ONE_PARTITION, VariableFields.FIELDS),

  INCIDENT("incidents", IncidentFields.INCIDENT_KEY, Place.ONE_PARTITION, IncidentFields.FIELDS),

  JOB("jobs", JobFields.JOB_KEY, Place.ONE_PARTITION, JobFields.FIELDS),

  USER_TASK("user-tasks", UserTaskFields.USER_TASK_KEY, Place.ONE_PARTITION, UserTaskFields.FIELDS),

  /// A task for people, whether it is a [#USER_TASK] or the [#JOB] of one.
  TASK("tasks", TaskFields.USER_TASK_KEY, Place.ONE_PARTITION, TaskFields.FIELDS),

  /// The values entered to complete a [#TASK], and who entered them. Clients see them as part of
  /// the task. The draft of an open task is stored under the key of its element instance.
  TASK_ENTRY(
      "task-entries", TaskEntryFields.USER_TASK_KEY, Place.ONE_PARTITION, TaskEntryFields.FIELDS),

  /// With its model as XML, and the id of the form of its start event if that has one.
  PROCESS_DEFINITION(
      "process-definitions",
      ProcessDefinitionFields.PROCESS_DEFINITION_KEY,
      Place.EVERYWHERE,
      ProcessDefinitionFields.FIELDS),

  MESSAGE_SUBSCRIPTION(
      "message-subscriptions",
      MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_KEY,
      Place.ONE_PARTITION,
      MessageSubscriptionFields.FIELDS),

  /// The correlation of a message to a subscription. A subscription may receive several messages.
  CORRELATED_MESSAGE_SUBSCRIPTION(
      "correlated-message-subscriptions",
      CorrelatedMessageSubscriptionFields.SUBSCRIPTION_KEY,
      Place.ONE_PARTITION,
      CorrelatedMessageSubscriptionFields.FIELDS),

  DECISION_INSTANCE(
      "decision-instances",
      DecisionInstanceFields.DECISION_EVALUATION_INSTANCE_KEY,
      Place.ONE_PARTITION,
      DecisionInstanceFields.FIELDS),

  DECISION_DEFINITION(
      "decision-definitions",
      DecisionDefinitionFields.DECISION_DEFINITION_KEY,
      Place.EVERYWHERE,
      DecisionDefinitionFields.FIELDS),

  DECISION_REQUIREMENTS(
      "decision-requirements",
      DecisionRequirementsFields.DECISION_REQUIREMENTS_KEY,
      Place.EVERYWHERE,
      DecisionRequirementsFields.FIELDS),

  FORM("forms", FormFields.FORM_KEY, Place.EVERYWHERE, FormFields.FIELDS),

  /// A deployed file that is neither a process nor a decision nor a form.
  RESOURCE("resources", ResourceFields.RESOURCE_KEY, Place.EVERYWHERE, ResourceFields.FIELDS),

  /// A version of a process, of decisions, of a form or of a resource, as the file that it came in.
  DEPLOYED_FILE(
      "deployed-files",
      DeployedFileFields.RESOURCE_KEY,
      Place.EVERYWHERE,
      DeployedFileFields.FIELDS),

  /// A sequence flow that an instance has taken, listed once even if it was taken several times.
  SEQUENCE_FLOW(
      "sequence-flows",
      SequenceFlowFields.SEQUENCE_FLOW_ID,
      Place.ONE_PARTITION,
      SequenceFlowFields.FIELDS),

  /// Has the tenants of its creator; none if the creator may access all tenants.
  BATCH_OPERATION(
      "batch-operations",
      BatchOperationFields.BATCH_OPERATION_KEY,
      Place.ONE_PARTITION,
      BatchOperationFields.FIELDS),

  BATCH_OPERATION_ITEM(
      "batch-operation-items",
      BatchOperationItemFields.ITEM_KEY,
      Place.ONE_PARTITION,
      BatchOperationItemFields.FIELDS),

  /// A value that all processes see, or all of a tenant; canonical JSON as text.
  CLUSTER_VARIABLE(
      "cluster-variables",
      ClusterVariableFields.CLUSTER_VARIABLE_KEY,
      Place.EVERYWHERE,
      ClusterVariableFields.FIELDS),

  /// A timer, signal or condition that an element waits for, as long as it does.
  EVENT_SUBSCRIPTION(
      "event-subscriptions",
      EventSubscriptionFields.EVENT_SUBSCRIPTION_KEY,
      Place.ONE_PARTITION,
      EventSubscriptionFields.FIELDS),

  /// What an active element waits for, whatever it is.
  WAIT_STATE(
      "element-instances/wait-states",
      WaitStateFields.WAIT_STATE_KEY,
      Place.ONE_PARTITION,
      WaitStateFields.FIELDS),

  /// A former value of a variable. Its element is the one that replaced the value; it has none if a
  /// client replaced it.
  VARIABLE_VALUE(
      "variable-values",
      VariableValueFields.VARIABLE_VALUE_KEY,
      Place.ONE_PARTITION,
      VariableValueFields.FIELDS),

  /// A timer of an instance or of a start event, as long as it is set.
  TIMER("timers", TimerFields.TIMER_KEY, Place.ONE_PARTITION, TimerFields.FIELDS),

  /// A published message, on the partition of its correlation key. Without its variables.
  MESSAGE("messages", MessageFields.MESSAGE_KEY, Place.ONE_PARTITION, MessageFields.FIELDS),

  /// A start event that waits for messages: one of the default version of a process.
  MESSAGE_START(
      "message-start-events",
      MessageStartFields.SUBSCRIPTION_KEY,
      Place.EVERYWHERE,
      MessageStartFields.FIELDS),

  /// A change or an attempted change, with its actor. Entries expire by their own age, regardless
  /// of the changed entity.
  AUDIT_LOG("audit-logs", AuditLogFields.AUDIT_LOG_KEY, Place.ONE_PARTITION, AuditLogFields.FIELDS),

  /// What changed a process instance: a command, or a message, signal or timer that reached it.
  CAUSE("causes", CauseFields.CAUSE_KEY, Place.ONE_PARTITION, CauseFields.FIELDS),

  /// A text that a person has attached to a process instance, or to one of its incidents or tasks.
  NOTE("notes", NoteFields.NOTE_KEY, Place.ONE_PARTITION, NoteFields.FIELDS);

  /// Whether an item is stored on one partition or on all of them.
  private enum Place {
    ONE_PARTITION,
    EVERYWHERE
  }

  private final String path;
  private final boolean isEverywhere;
  private final List<Field> fields;
  private final Field key;
  private final Map<String, Field> byName = new LinkedHashMap<>();

  Entity(String path, Field key, Place place, FieldList declared) {
    this.path = path;
    this.isEverywhere = place == Place.EVERYWHERE;
    this.fields = declared.toList();
    this.key = key;
    for (Field field : fields) byName.put(field.name(), field);
  }

  /// Its name in addresses of the REST API, in the plural.
  public String path() {
    return path;
  }

  /// Whether every partition has all items, as for deployed resources, so that querying one is
  /// enough.
  public boolean isEverywhere() {
    return isEverywhere;
  }

  /// All fields; a [Hit] has its values in this order.
  public List<Field> fields() {
    return fields;
  }

  /// Returns the field that identifies a single item.
  public Field key() {
    return key;
  }

  /// Whether the field is one of this entity's.
  @SuppressWarnings("ReferenceEquality") // each field exists once
  public boolean has(Field field) {
    return field.index() < fields.size() && fields.get(field.index()) == field;
  }

  /// The field with an item's tenant, `null` if its items have none.
  public @Nullable Field tenantField() {
    return byName.get(ProcessInstanceFields.TENANT_ID.name());
  }

  /// The field with the key of an item's process instance, `null` if its items are in none.
  public @Nullable Field processInstanceField() {
    return byName.get(ProcessInstanceFields.PROCESS_INSTANCE_KEY.name());
  }

  /// The field of this name in items. This is for parsers; other code names a constant such as
  /// [JobFields#STATE].
  ///
  /// @throws IllegalArgumentException if there is none
  public Field field(String name) {
    Field field = byName.get(name);
    if (field == null) {
      throw new IllegalArgumentException(
          "Expected a field of %s, but it is '%s'".formatted(path, name));
    }
    return field;
  }
}
