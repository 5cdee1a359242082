package io.skep.adapter.history.search;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides whether a query can match items of ended process instances. Other queries can skip a
/// store that holds only such items, like the archive.
public final class EndedItems {
  /// The values that these fields can have in the items of an ended instance.
  private static final Map<Field, List<Object>> VALUES =
      Map.ofEntries(
          values(
              ProcessInstanceFields.STATE,
              List.of(ProcessInstanceState.COMPLETED, ProcessInstanceState.TERMINATED)),
          values(ProcessInstanceFields.HAS_INCIDENT, List.of(false)),
          values(
              ElementInstanceFields.STATE,
              List.of(ElementInstanceState.COMPLETED, ElementInstanceState.TERMINATED)),
          values(MessageSubscriptionFields.IS_OPEN, List.of(false)),
          values(ElementInstanceFields.HAS_INCIDENT, List.of(false)),
          values(
              IncidentFields.STATE,
              List.of(IncidentState.RESOLVED, IncidentState.MIGRATED, IncidentState.UNKNOWN)),
          values(TaskFields.STATE, List.of(UserTaskState.COMPLETED, UserTaskState.CANCELED)),
          values(
              UserTaskFields.STATE,
              List.of(UserTaskState.COMPLETED, UserTaskState.CANCELED, UserTaskState.FAILED)));

  private EndedItems() {}

  /// Returns `false` only if no item of an ended instance fulfils a condition.
  public static boolean canFulfil(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().allMatch(EndedItems::canFulfil);
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(EndedItems::canFulfil);
      case Condition.Compare compare -> canFulfil(compare);
      case Condition.Related related -> canFulfil(related.condition());
      case Condition.Unrelated _, Condition.Member _ -> true;
    };
  }

  private static boolean canFulfil(Condition.Compare compare) {
    // Jobs end with their instance.
    if (compare.equals(JobFields.END_TIME.exists(false))) return false;
    List<Object> values = VALUES.get(compare.field());
    if (values == null) return true;
    return values.stream()
        .anyMatch(value -> ConditionCheck.compare(value, compare.operator(), compare.values()));
  }

  private static <T> Map.Entry<Field, List<Object>> values(TypedField<T> field, List<T> values) {
    return Map.entry(field, values.stream().map(field::untyped).toList());
  }

  /// The value that a field must have, `null` if it may have several.
  public static @Nullable Object only(@Nullable Field field, Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> {
        for (Condition each : all) {
          Object value = only(field, each);
          if (value != null) yield value;
        }
        yield null;
      }
      case Condition.Compare(Field compared, Operator operator, List<Object> values)
          when operator == Operator.EQUAL && compared.equals(field) ->
          values.getFirst();
      default -> null;
    };
  }
}
