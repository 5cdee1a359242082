package io.skep.adapter.history;

import io.skep.domain.search.Condition;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Operator;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Tells which queries can find something that belongs to a process instance that has ended. The
/// others need not be asked where there are no others.
final class EndedItems {
  /// The values that such items may have.
  private static final Map<Field, List<Object>> VALUES =
      Map.of(
          Entity.PROCESS_INSTANCE.field("state"), List.of("COMPLETED", "TERMINATED"),
          Entity.PROCESS_INSTANCE.field("hasIncident"), List.of(false),
          Entity.ELEMENT_INSTANCE.field("state"), List.of("COMPLETED", "TERMINATED"),
          Entity.ELEMENT_INSTANCE.field("hasIncident"), List.of(false),
          Entity.INCIDENT.field("state"), List.of("RESOLVED", "MIGRATED", "UNKNOWN"),
          Entity.USER_TASK.field("state"), List.of("COMPLETED", "CANCELED", "FAILED"));

  private static final ConditionCheck CHECK = new ConditionCheck(_ -> List.of());

  private EndedItems() {}

  static boolean canFulfil(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().allMatch(EndedItems::canFulfil);
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(EndedItems::canFulfil);
      case Condition.Compare compare -> canFulfil(compare);
      case Condition.Related related -> canFulfil(related.condition());
      case Condition.Unrelated _ -> true;
    };
  }

  private static boolean canFulfil(Condition.Compare compare) {
    List<Object> values = VALUES.get(compare.field());
    if (values == null) return true;
    return values.stream().anyMatch(value -> CHECK.holds(compare, hit(compare.field(), value)));
  }

  private static Hit hit(Field field, Object value) {
    var values = new Object[field.index() + 1];
    values[field.index()] = value;
    return new Hit(0, Arrays.asList(values));
  }

  /// The value that a field must have, `null` if it may have several.
  static Object only(Field field, Condition condition) {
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
