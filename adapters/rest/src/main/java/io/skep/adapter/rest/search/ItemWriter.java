package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.domain.view.value.ClusterVariableKind;
import io.skep.domain.view.value.MessageSubscriptionType;
import io.skep.http.JsonWriter;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/// Writes items in the API's format: every field is present, keys are strings, times are ISO 8601.
public final class ItemWriter {
  private static final long NO_KEY = -1;

  private static final Set<Field> TRUNCATION =
      Set.of(
          VariableFields.IS_TRUNCATED,
          VariableValueFields.IS_TRUNCATED,
          ClusterVariableFields.IS_TRUNCATED);

  /// The fields of JSON that are objects; the others are arrays.
  private static final Set<Field> HEADERS =
      Set.of(
          JobFields.CUSTOM_HEADERS,
          UserTaskFields.CUSTOM_HEADERS,
          ClusterVariableFields.METADATA,
          MessageSubscriptionFields.PROPERTIES.toolProperties(),
          MessageStartFields.PROPERTIES.toolProperties(),
          TaskFields.CUSTOM_HEADERS);

  private final List<Field> fields;
  private final boolean hasNumbersForKeys;
  private final BiConsumer<Hit, JsonWriter> more;

  private ItemWriter(
      List<Field> fields, boolean hasNumbersForKeys, BiConsumer<Hit, JsonWriter> more) {
    this.more = more;
    this.fields = fields;
    this.hasNumbersForKeys = hasNumbersForKeys;
  }

  /// Returns the writer for the items of an entity.
  ///
  /// @param withDetails whether fields that a search does not give are there, see [Use#DETAIL]
  public static ItemWriter of(Entity entity, boolean withDetails) {
    var fields =
        entity.fields().stream()
            .filter(field -> field.is(Use.SHOW) && (withDetails || !field.is(Use.DETAIL)))
            .toList();
    return new ItemWriter(fields, entity == Entity.DECISION_INSTANCE, (_, _) -> {});
  }

  public static ItemWriter of(List<Field> fields) {
    return new ItemWriter(fields, false, (_, _) -> {});
  }

  /// The same, with properties behind the fields.
  public ItemWriter and(BiConsumer<Hit, JsonWriter> more) {
    return new ItemWriter(fields, hasNumbersForKeys, more);
  }

  public void write(Hit hit, JsonWriter out) {
    out.open();
    for (Field field : fields) {
      Object value = hit.value(field);
      // Clients expect a name, so an element without one uses its ID.
      if (value == null && field.equals(ElementInstanceFields.ELEMENT_NAME))
        value = ElementInstanceFields.ELEMENT_ID.of(hit);
      if (value == null && field.equals(ClusterVariableFields.KIND))
        value = ClusterVariableKind.JSON.name();
      // Rows of former versions have none, and are all of instances.
      if (value == null && field.equals(MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE))
        value = MessageSubscriptionType.PROCESS_EVENT.name();
      // Rows that an earlier version has moved to PostgreSQL.
      if (value == null && field.equals(JobFields.PRIORITY)) value = 0L;
      if (value == null && field.equals(BatchOperationFields.IS_ERASURE)) value = false;
      if (TRUNCATION.contains(field) && hasLongText(hit)) value = false;
      if (value == null) writeAbsent(field, out);
      else write(field, value, out);
    }
    more.accept(hit, out);
    out.close();
  }

  /// Whether a value is there in whole that other searches would cut.
  private boolean hasLongText(Hit hit) {
    return fields.stream()
        .anyMatch(
            field ->
                field.is(Use.CUT) && hit.value(field) instanceof String text && Field.isLong(text));
  }

  private static void write(Field field, Object value, JsonWriter out) {
    String name = field.name();
    switch (field.type()) {
      case TEXT, CHOICE -> out.text(name, (String) value);
      case KEY -> out.key(name, (long) value);
      case INTEGER -> out.number(name, (long) value);
      case DATE -> out.time(name, (long) value);
      case BOOLEAN -> out.bool(name, (boolean) value);
      case JSON -> out.json(name, ((String) value).getBytes(UTF_8));
      case TEXTS -> {
        out.openArray(name);
        for (Object text : (List<?>) value) out.item((String) text);
        out.closeArray();
      }
    }
  }

  private void writeAbsent(Field field, JsonWriter out) {
    String name = field.name();
    switch (field.type()) {
      case JSON -> {
        if (HEADERS.contains(field)) out.open(name).close();
        else if (field.equals(TaskFields.COMPLETION_VARIABLES) || Entity.CAUSE.has(field))
          out.nothing(name);
        else out.openArray(name).closeArray();
      }
      case TEXTS -> out.openArray(name).closeArray();
      case KEY -> {
        // The Java client takes these for numbers without a look, also of decisions that were
        // evaluated without a process.
        if (hasNumbersForKeys && !field.equals(DecisionInstanceFields.ROOT_PROCESS_INSTANCE_KEY))
          out.key(name, NO_KEY);
        else out.nothing(name);
      }
      default -> out.nothing(name);
    }
  }
}
