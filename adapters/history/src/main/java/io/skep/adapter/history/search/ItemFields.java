package io.skep.adapter.history.search;

import io.skep.adapter.history.search.ItemField.Filter;
import io.skep.adapter.history.search.ItemField.Values;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ErrorPatterns;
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
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.value.MessageState;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.MessageSubscriptionType;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.UnaryOperator;

/// The definitions of all fields that are more than a column, see [ItemField].
final class ItemFields {
  private static final Field ROOT = ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY;

  static final IdentityHashMap<Field, ItemField> ALL = new ItemFields().all;

  private final IdentityHashMap<Field, ItemField> all = new IdentityHashMap<>();

  private ItemFields() {
    addDefaults();
    addIncidents();
    addInstances();
    addMessages();
    addTasks();
    for (Entity entity : Entity.values())
      if (!entity.isEverywhere())
        for (Field field : entity.fields()) all.computeIfAbsent(field, _ -> usual(entity, field));
  }

  /// A derived field that has no definition fails here, because it has no column.
  private static ItemField usual(Entity entity, Field field) {
    if (FieldSource.isRowNumber(entity, field)) return ItemField.rowId();
    if (field.name().equals(ROOT.name())) return root();
    if (FieldSource.placeColumn(entity, field) != null)
      return ItemField.ofPlace(entity, field, true);
    if (field.equals(entity.tenantField()) && !Table.of(entity).hasColumn(field.name()))
      return tenantOfOwner();
    return ItemField.column(entity, field, null);
  }

  private static Values valueOf(Field field) {
    return (item, context) -> context.value(field, item);
  }

  private static Values ofOwner(Field field) {
    return (item, context) -> {
      Item owner = context.instance(item.instanceKey());
      if (owner == null) return field.type() == FieldType.TEXTS ? List.of() : null;
      return context.value(field, owner);
    };
  }

  private static ItemField root() {
    Values values =
        (item, context) -> {
          Item owner =
              item.table().equals(Layout.INSTANCES) ? item : context.instance(item.instanceKey());
          if (owner == null) return null;
          return owner.has(Layout.ROOT) ? owner.number(Layout.ROOT) : owner.id();
        };
    return new ItemField(
        values,
        (group, outline) -> outline.hasFamilies() ? ItemField.range(group, Group.ROOT) : Known.ANY,
        Filter.FAMILY,
        false,
        ROOT);
  }

  private static ItemField tenantOfOwner() {
    Field tenant = ProcessInstanceFields.TENANT_ID;
    return ItemField.computed(
        ofOwner(tenant),
        (group, outline) ->
            outline.hasFamilies()
                ? outline
                    .context()
                    .live()
                    .ofPlace(Entity.PROCESS_INSTANCE, tenant, group.lowest(Group.OWNER_PLACE))
                : Known.ANY,
        Filter.NONE);
  }

  private void addDefault(Entity entity, Field field, Object value) {
    all.put(field, ItemField.column(entity, field, value));
  }

  private void addFallback(Entity entity, Field field, Field other) {
    all.put(
        field,
        ItemField.column(entity, field, null)
            .orElse(
                valueOf(other),
                (group, outline) -> ItemField.of(other).inGroup().of(group, outline),
                field.type() == FieldType.KEY ? Filter.ITEM : Filter.NONE));
  }

  private void addDefaults() {
    addDefault(Entity.JOB, JobFields.WORKER, "");
    addDefault(Entity.JOB, JobFields.PRIORITY, 0L);
    addDefault(Entity.JOB, JobFields.FAILURE_COUNT, 0L);
    addDefault(Entity.JOB, JobFields.FAILURES, "[]");
    addDefault(Entity.JOB, JobFields.IS_LEASED, false);
    addDefault(Entity.JOB, JobFields.CUSTOM_HEADERS, "{}");
    addDefault(Entity.USER_TASK, UserTaskFields.CUSTOM_HEADERS, "{}");
    addDefault(Entity.TASK, TaskFields.CUSTOM_HEADERS, "{}");
    addFallback(Entity.CAUSE, CauseFields.COMMAND_KEY, CauseFields.CAUSE_KEY);
    addFallback(Entity.CAUSE, CauseFields.PROCESS_TIME, CauseFields.TIMESTAMP);
    addFallback(
        Entity.AUDIT_LOG,
        AuditLogFields.ROOT_PROCESS_INSTANCE_KEY,
        AuditLogFields.PROCESS_INSTANCE_KEY);
    // Only start timers have a value of their own.
    Values state = ofOwner(ProcessInstanceFields.STATE);
    all.put(
        TimerFields.IS_SUSPENDED,
        ItemField.column(Entity.TIMER, TimerFields.IS_SUSPENDED, null)
            .orElse(
                (item, context) ->
                    ProcessInstanceState.SUSPENDED.name().equals(state.of(item, context)),
                ItemField.UNKNOWN,
                Filter.NONE));
  }

  private void addIncidents() {
    ItemField hasIncident =
        ItemField.computed(
            (item, context) ->
                context.incidents() != null && context.incidents().has(item, context),
            (_, outline) ->
                outline.kind() == Outline.Kind.SLICE ? Known.ANY : new Known.Exactly(false),
            Filter.NONE);
    all.put(ProcessInstanceFields.HAS_INCIDENT, hasIncident);
    all.put(ElementInstanceFields.HAS_INCIDENT, hasIncident);
    all.put(
        ElementInstanceFields.INCIDENT_KEY,
        ItemField.computed(
            (item, context) ->
                context.incidents() == null ? null : context.incidents().keyOf(item, context),
            (_, outline) ->
                outline.kind() == Outline.Kind.SLICE ? Known.ANY : new Known.Exactly(null),
            Filter.NONE));
    all.put(IncidentFields.ERROR_PATTERN, ofErrorMessage(ErrorPatterns::of));
    all.put(IncidentFields.ERROR_CAUSE, ofErrorMessage(ErrorPatterns::causeOf));
  }

  private static ItemField ofErrorMessage(UnaryOperator<String> pattern) {
    return ItemField.computed(
        (item, context) ->
            context.value(IncidentFields.ERROR_MESSAGE, item) instanceof String message
                ? context.converted(message, pattern)
                : null);
  }

  private void addInstances() {
    all.put(
        ProcessInstanceFields.DURATION,
        ItemField.computed(
            (item, context) ->
                context.value(ProcessInstanceFields.START_DATE, item) instanceof Long from
                        && context.value(ProcessInstanceFields.END_DATE, item) instanceof Long to
                    ? (Object) (to - from)
                    : null,
            (group, _) -> group.has(Layout.END) ? Known.ANY : new Known.Exactly(null),
            Filter.NONE));
    all.put(
        SequenceFlowFields.SEQUENCE_FLOW_ID,
        ItemField.computed(
            (item, context) ->
                context.value(SequenceFlowFields.ELEMENT_ID, item) instanceof String flow
                    ? item.instanceKey() + "_" + flow
                    : null));
    ItemField former = ItemField.column(Entity.VARIABLE_VALUE, VariableValueFields.VALUE, null);
    all.put(
        VariableValueFields.VALUE,
        new ItemField(
            (item, context) -> FormerValues.text(item, context.items()),
            former.inGroup(),
            former.filter(),
            true,
            null));
    addBusinessId(JobFields.BUSINESS_ID, JobFields.JOB_KEY);
    addBusinessId(UserTaskFields.BUSINESS_ID, UserTaskFields.USER_TASK_KEY);
    addBusinessId(TaskFields.BUSINESS_ID, TaskFields.USER_TASK_KEY);
    addBusinessId(
        MessageSubscriptionFields.BUSINESS_ID, MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_KEY);
    addBusinessId(
        DecisionInstanceFields.BUSINESS_ID, DecisionInstanceFields.DECISION_EVALUATION_KEY);
    addBusinessId(
        CorrelatedMessageSubscriptionFields.BUSINESS_ID,
        CorrelatedMessageSubscriptionFields.SUBSCRIPTION_KEY);
  }

  /// An item has the business ID of its instance, unless that was assigned after the item's key.
  private void addBusinessId(Field field, Field key) {
    Values assignedAfter = ofOwner(ProcessInstanceFields.BUSINESS_ID_AFTER_KEY);
    Values id = ofOwner(ProcessInstanceFields.BUSINESS_ID);
    Values values =
        (item, context) -> {
          long after = assignedAfter.of(item, context) instanceof Long number ? number : 0;
          return context.value(key, item) instanceof Long own && own > after
              ? id.of(item, context)
              : null;
        };
    all.put(
        field,
        new ItemField(
            values, ItemField.UNKNOWN, Filter.FAMILY, false, ProcessInstanceFields.BUSINESS_ID));
  }

  private void addMessages() {
    Table messages = Table.of(Entity.MESSAGE);
    int takers = messages.column(MessageFields.PROCESS_DEFINITION_IDS);
    int end = messages.column(MessageFields.END_DATE);
    all.put(
        MessageFields.STATE,
        ItemField.computed(
            (item, _) -> stateOfMessage(item.has(takers), item.has(end)),
            (group, _) -> new Known.Exactly(stateOfMessage(group.has(takers), group.has(end))),
            Filter.NONE));

    // For an interrupting subscription, the state implies whether it is open.
    int state =
        Table.of(Entity.MESSAGE_SUBSCRIPTION)
            .column(MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE);
    int created = MessageSubscriptionState.CREATED.number();
    all.put(
        MessageSubscriptionFields.IS_OPEN,
        ItemField.column(Entity.MESSAGE_SUBSCRIPTION, MessageSubscriptionFields.IS_OPEN, null)
            .orElse(
                (item, _) -> item.has(state) ? (Object) (item.number(state) == created) : null,
                (group, _) ->
                    new Known.Exactly(
                        group.has(state) ? (Object) (group.lowest(state) == created) : null),
                Filter.NONE));
    var type = new Known.Exactly(MessageSubscriptionType.PROCESS_EVENT.name());
    all.put(
        MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE,
        ItemField.computed((_, _) -> type.value(), (_, _) -> type, Filter.NONE));
    for (Field field : MessageSubscriptionFields.PROPERTIES.all())
      all.put(field, ItemField.ofPlace(Entity.MESSAGE_SUBSCRIPTION, field, false));
  }

  private static String stateOfMessage(boolean isTaken, boolean hasEnded) {
    if (isTaken) return MessageState.CORRELATED.name();
    return (hasEnded ? MessageState.EXPIRED : MessageState.KEPT).name();
  }

  private void addTasks() {
    Field tags = ProcessInstanceFields.TAGS;
    for (Field field : List.of(UserTaskFields.TAGS, TaskFields.TAGS))
      all.put(field, new ItemField(ofOwner(tags), ItemField.UNKNOWN, Filter.NONE, false, tags));
    addOfElement(TaskFields.FLOW_SCOPE_KEY, ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY);
    addOfElement(TaskFields.SUMMARY, ElementInstanceFields.TASK_SUMMARY);
    addOfElement(TaskFields.SUMMARY_ERROR, ElementInstanceFields.TASK_SUMMARY_ERROR);
    addOfElement(TaskFields.SUMMARY_VARIABLES, ElementInstanceFields.TASK_SUMMARY_VARIABLES);
    addOfElement(TaskFields.POSTPONEMENTS, ElementInstanceFields.TASK_POSTPONEMENTS);
    addOfCompletion(TaskFields.COMPLETED_BY, TaskEntryFields.USERNAME);
    addOfCompletion(TaskFields.COMPLETION_VARIABLES, TaskEntryFields.VARIABLES);
    addOfCompletion(TaskFields.COMPLETION_NUMBER, TaskEntryFields.EVENT_NUMBER);
    addOfCompletion(TaskFields.LAST_VARIABLE_KEY, TaskEntryFields.LAST_VARIABLE_KEY);
  }

  private void addOfElement(Field field, Field its) {
    all.put(
        field,
        ItemField.computed(lookUp(TaskFields.ELEMENT_INSTANCE_KEY, Entity.ELEMENT_INSTANCE, its)));
  }

  private void addOfCompletion(Field field, Field ofEntry) {
    Values entry = lookUp(TaskFields.USER_TASK_KEY, Entity.TASK_ENTRY, ofEntry);
    all.put(
        field,
        ItemField.computed(
            (item, context) ->
                UserTaskState.COMPLETED.name().equals(context.value(TaskFields.STATE, item))
                    ? entry.of(item, context)
                    : null,
            ItemField.UNKNOWN,
            field.type() == FieldType.TEXT ? Filter.FAMILY : Filter.NONE));
  }

  /// A field of the item of another entity whose row ID is a field of this one.
  private static Values lookUp(Field key, Entity other, Field wanted) {
    return (item, context) -> {
      Item found =
          context.value(key, item) instanceof Long id ? context.items().find(other, id) : null;
      if (found == null) return wanted.type() == FieldType.TEXTS ? List.of() : null;
      return context.value(wanted, found);
    };
  }
}
