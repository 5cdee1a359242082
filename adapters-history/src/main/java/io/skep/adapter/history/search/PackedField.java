package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Cells;
import io.skep.adapter.history.store.pack.Group;
import io.skep.domain.json.JsonArray;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ErrorPatterns;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.value.MessageSubscriptionType;
import io.skep.domain.view.value.UserTaskState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Where the value of a field comes from for packed items. It is the counterpart of [FieldSource],
/// for instances that have ended and have no open items.
///
/// @param inGroup what a group of a summary shows of the values
/// @param isFiltered whether the filters of a block have every value
record PackedField(Values values, InGroup inGroup, boolean isFiltered) {
  private static final Table INSTANCES = Table.of(Entity.PROCESS_INSTANCE);
  private static final int ROOT = INSTANCES.column(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY);
  private static final InGroup UNKNOWN = (_, _) -> Known.ANY;
  private static final Map<Field, PackedField> ALL = all();

  /// Gives the value of each item, by its index.
  @FunctionalInterface
  interface Values {
    IntFunction<@Nullable Object> of(PackedItems items);
  }

  @FunctionalInterface
  interface InGroup {
    Known of(Group group, LiveLookups live);
  }

  /// @param field of an entity that [Segment#holds]
  static PackedField of(Field field) {
    return requireNonNull(ALL.get(field));
  }

  private static Map<Field, PackedField> all() {
    var all = new HashMap<Field, PackedField>();
    addDefaults(all);
    addComputed(all);
    addTasks(all);
    for (Entity entity : Entity.values())
      if (PackedItems.exist(entity))
        for (Field field : entity.fields()) all.computeIfAbsent(field, _ -> plain(entity, field));
    return all;
  }

  private static PackedField plain(Entity entity, Field field) {
    if (FieldSource.isRowNumber(entity, field))
      return new PackedField(
          items -> row -> items.cells().id(row), (group, _) -> range(group, Group.ID), true);
    if (field.name().equals(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.name())) return root();
    if (FieldSource.placeColumn(entity, field) != null) return ofPlace(entity, field);
    if (!FieldSource.isComputed(field)) return column(entity, field, null);
    if (!field.equals(entity.tenantField()))
      throw new IllegalStateException(
          "Expected a packed form of %s in %s".formatted(field, entity));
    Field tenant = ProcessInstanceFields.TENANT_ID;
    return new PackedField(
        ofOwner(tenant),
        (group, live) ->
            live.ofPlace(Entity.PROCESS_INSTANCE, tenant, group.lowest(Group.OWNER_PLACE)),
        false);
  }

  private static PackedField root() {
    return new PackedField(
        items -> {
          Cells instances = items.related(Entity.PROCESS_INSTANCE).cells();
          return row -> {
            int owner = items.owner(row);
            return instances.has(owner, ROOT) ? instances.number(owner, ROOT) : instances.id(owner);
          };
        },
        (group, _) -> range(group, Group.ROOT),
        true);
  }

  private static Known range(Group group, int slot) {
    return Known.between(group.lowest(slot), group.highest(slot));
  }

  private static PackedField ofPlace(Entity entity, Field field) {
    int place = Table.of(entity).placeColumn();
    return new PackedField(
        items ->
            row -> items.live().ofPlace(entity, field, items.cells().number(row, place)).value(),
        // The groups of flows are those of their instances.
        entity == Entity.SEQUENCE_FLOW
            ? UNKNOWN
            : (group, live) -> live.ofPlace(entity, field, group.lowest(place)),
        false);
  }

  /// @param ifEmpty the value of an item whose cell is empty
  private static PackedField column(Entity entity, Field field, @Nullable Object ifEmpty) {
    int column = Table.of(entity).column(field);
    boolean isText = Table.of(entity).columns().get(column).isText();
    Object empty = field.type() == FieldType.TEXTS ? List.of() : ifEmpty;
    Values values =
        items -> {
          Cells cells = items.cells();
          return row -> {
            if (!cells.has(row, column)) return empty;
            return isText
                ? ofText(field, requireNonNull(cells.text(row, column)))
                : ofNumber(field, cells.number(row, column));
          };
        };
    if (entity == Entity.TASK)
      return new PackedField(
          values, inTaskGroup(field, empty), field.equals(entity.processInstanceField()));
    if (entity == Entity.SEQUENCE_FLOW)
      return new PackedField(values, (group, _) -> range(group, Group.ID), true);
    boolean isFiltered =
        empty == null && (field.type() == FieldType.KEY || field.type() == FieldType.TEXT);
    return new PackedField(values, (group, _) -> known(group, column, field, empty), isFiltered);
  }

  private static Known known(Group group, int column, Field field, @Nullable Object ifEmpty) {
    if (!group.has(column)) return new Known.Exactly(ifEmpty);
    if (field.type() == FieldType.TEXTS) return Known.ANY;
    if (group.table().columns().get(column).isText())
      return group.text(column) == null ? Known.SOME : new Known.Exactly(group.text(column));
    if (group.lowest(column) == group.highest(column))
      return new Known.Exactly(ofNumber(field, group.lowest(column)));
    return field.type() == FieldType.CHOICE || field.type() == FieldType.BOOLEAN
        ? Known.SOME
        : range(group, column);
  }

  private static Object ofText(Field field, String text) {
    return field.type() == FieldType.TEXTS ? JsonArray.texts(text.getBytes(UTF_8)) : text;
  }

  private static Object ofNumber(Field field, long number) {
    if (field.type() == FieldType.CHOICE) return field.choices().get((int) number);
    return field.type() == FieldType.BOOLEAN ? (Object) (number != 0) : (Object) number;
  }

  /// The groups of tasks are those of user tasks and of jobs.
  private static InGroup inTaskGroup(Field field, @Nullable Object ifEmpty) {
    Table tasks = Table.of(Entity.USER_TASK);
    int ofTask = tasks.hasColumn(field.name()) ? tasks.column(field.name()) : -1;
    Field inJob =
        Map.<Field, Field>of(
                TaskFields.CREATION_DATE,
                JobFields.CREATION_TIME,
                TaskFields.COMPLETION_DATE,
                JobFields.END_TIME,
                TaskFields.PROCESS_INSTANCE_KEY,
                JobFields.PROCESS_INSTANCE_KEY,
                TaskFields.ELEMENT_INSTANCE_KEY,
                JobFields.ELEMENT_INSTANCE_KEY)
            .get(field);
    int ofJob = inJob == null ? -1 : Table.of(Entity.JOB).column(inJob);
    return (group, _) -> {
      int column = group.table().equals(tasks) ? ofTask : ofJob;
      return column < 0 ? Known.ANY : known(group, column, field, ifEmpty);
    };
  }

  private static PackedField constant(@Nullable Object value) {
    var known = new Known.Exactly(value);
    return new PackedField(_ -> _ -> value, (_, _) -> known, false);
  }

  private static PackedField computed(Values values) {
    return new PackedField(values, UNKNOWN, false);
  }

  private static Values ofOwner(Field field) {
    return items -> {
      var values = items.related(Entity.PROCESS_INSTANCE).values(field);
      return row -> values.apply(items.owner(row));
    };
  }

  /// Computes a field from the values of two others.
  private static Values combined(
      Values first,
      Values second,
      BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> function) {
    return items -> {
      var a = first.of(items);
      var b = second.of(items);
      return row -> function.apply(a.apply(row), b.apply(row));
    };
  }

  private static Values valuesOf(Field field) {
    return items -> items.values(field);
  }

  private static void addDefaults(Map<Field, PackedField> all) {
    Map.<Field, Object>of(
            JobFields.WORKER,
            "",
            JobFields.PRIORITY,
            0L,
            JobFields.FAILURE_COUNT,
            0L,
            JobFields.FAILURES,
            "[]",
            JobFields.IS_LEASED,
            false,
            JobFields.CUSTOM_HEADERS,
            "{}")
        .forEach((field, value) -> all.put(field, column(Entity.JOB, field, value)));
    all.put(
        UserTaskFields.CUSTOM_HEADERS,
        column(Entity.USER_TASK, UserTaskFields.CUSTOM_HEADERS, "{}"));
    all.put(TaskFields.CUSTOM_HEADERS, column(Entity.TASK, TaskFields.CUSTOM_HEADERS, "{}"));
    Map.<Field, Field>of(
            CauseFields.COMMAND_KEY,
            CauseFields.CAUSE_KEY,
            CauseFields.PROCESS_TIME,
            CauseFields.TIMESTAMP)
        .forEach(
            (field, other) ->
                all.put(
                    field,
                    new PackedField(
                        combined(
                            column(Entity.CAUSE, field, null).values,
                            valuesOf(other),
                            (own, usual) -> own == null ? usual : own),
                        UNKNOWN,
                        field.type() == FieldType.KEY)));
    all.put(ProcessInstanceFields.HAS_INCIDENT, constant(false));
    all.put(ElementInstanceFields.HAS_INCIDENT, constant(false));
    all.put(ElementInstanceFields.INCIDENT_KEY, constant(null));
    all.put(MessageSubscriptionFields.IS_OPEN, constant(false));
    all.put(
        MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE,
        constant(MessageSubscriptionType.PROCESS_EVENT.name()));
  }

  private static void addComputed(Map<Field, PackedField> all) {
    all.put(
        ProcessInstanceFields.DURATION,
        computed(
            combined(
                valuesOf(ProcessInstanceFields.START_DATE),
                valuesOf(ProcessInstanceFields.END_DATE),
                (start, end) ->
                    start instanceof Long from && end instanceof Long to
                        ? (Object) (to - from)
                        : null)));
    all.put(IncidentFields.ERROR_PATTERN, ofErrorMessage(ErrorPatterns::of));
    all.put(IncidentFields.ERROR_CAUSE, ofErrorMessage(ErrorPatterns::causeOf));
    all.put(
        SequenceFlowFields.SEQUENCE_FLOW_ID,
        computed(
            combined(
                valuesOf(SequenceFlowFields.PROCESS_INSTANCE_KEY),
                valuesOf(SequenceFlowFields.ELEMENT_ID),
                (key, flow) -> flow == null ? null : key + "_" + flow)));
    all.put(UserTaskFields.TAGS, computed(ofOwner(ProcessInstanceFields.TAGS)));
    all.put(TaskFields.TAGS, computed(ofOwner(ProcessInstanceFields.TAGS)));
    for (Field field : MessageSubscriptionFields.PROPERTIES.all())
      all.put(field, ofPlace(Entity.MESSAGE_SUBSCRIPTION, field));
    Map.<Field, Field>of(
            JobFields.BUSINESS_ID,
            JobFields.JOB_KEY,
            UserTaskFields.BUSINESS_ID,
            UserTaskFields.USER_TASK_KEY,
            TaskFields.BUSINESS_ID,
            TaskFields.USER_TASK_KEY,
            MessageSubscriptionFields.BUSINESS_ID,
            MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_KEY,
            DecisionInstanceFields.BUSINESS_ID,
            DecisionInstanceFields.DECISION_EVALUATION_KEY,
            CorrelatedMessageSubscriptionFields.BUSINESS_ID,
            CorrelatedMessageSubscriptionFields.SUBSCRIPTION_KEY)
        .forEach((field, key) -> all.put(field, new PackedField(businessId(key), UNKNOWN, true)));
  }

  private static PackedField ofErrorMessage(UnaryOperator<String> pattern) {
    return computed(
        items ->
            row ->
                items.values(IncidentFields.ERROR_MESSAGE).apply(row) instanceof String message
                    ? pattern.apply(message)
                    : null);
  }

  /// An item has the business ID of its instance, unless that was assigned after the item's key.
  private static Values businessId(Field key) {
    Values isLater =
        combined(
            valuesOf(key),
            ofOwner(ProcessInstanceFields.BUSINESS_ID_AFTER_KEY),
            (own, after) ->
                own instanceof Long number && number > (after == null ? 0 : (Long) after));
    return combined(
        isLater,
        ofOwner(ProcessInstanceFields.BUSINESS_ID),
        (has, id) -> Boolean.TRUE.equals(has) ? id : null);
  }

  private static void addTasks(Map<Field, PackedField> all) {
    FieldSource.TASK_FIELDS_OF_ELEMENT.forEach(
        (field, its) ->
            all.put(
                field,
                computed(lookUp(TaskFields.ELEMENT_INSTANCE_KEY, Entity.ELEMENT_INSTANCE, its))));
    Map.<Field, Field>of(
            TaskFields.COMPLETED_BY,
            TaskEntryFields.USERNAME,
            TaskFields.COMPLETION_VARIABLES,
            TaskEntryFields.VARIABLES,
            TaskFields.COMPLETION_NUMBER,
            TaskEntryFields.EVENT_NUMBER,
            TaskFields.LAST_VARIABLE_KEY,
            TaskEntryFields.LAST_VARIABLE_KEY)
        .forEach(
            (field, ofEntry) ->
                all.put(
                    field,
                    new PackedField(
                        combined(
                            valuesOf(TaskFields.STATE),
                            lookUp(TaskFields.USER_TASK_KEY, Entity.TASK_ENTRY, ofEntry),
                            (state, value) ->
                                UserTaskState.COMPLETED.name().equals(state) ? value : null),
                        UNKNOWN,
                        field.type() == FieldType.TEXT)));
  }

  /// A field of the item of another entity whose row ID is a field of this one.
  private static Values lookUp(Field key, Entity other, Field wanted) {
    return items ->
        row -> {
          PackedItems others = items.related(other);
          int found = items.values(key).apply(row) instanceof Long id ? others.indexOf(id) : -1;
          return found < 0 ? null : others.values(wanted).apply(found);
        };
  }
}
