package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.List;

/// Distinguishes lookups, which read a few rows by an index, from queries that may take long.
public final class KeyLookups {
  /// Enough for a key with the tenants, the permissions and a state or two.
  private static final int MOST_CONDITIONS = 20;

  private KeyLookups() {}

  /// Whether the condition names one item, or the process instance that the items belong to, and
  /// the rest of it is cheap. The tables of what was deployed are small, and need no key.
  public static boolean isLookup(Entity entity, Condition condition) {
    return cost(condition) <= MOST_CONDITIONS
        && (entity.isEverywhere() || hasKey(entity, condition));
  }

  private static long cost(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> 1 + all.stream().mapToLong(KeyLookups::cost).sum();
      case Condition.Any(List<Condition> any) -> 1 + any.stream().mapToLong(KeyLookups::cost).sum();
      case Condition.Compare compare ->
          compare.operator() == Operator.LIKE || compare.operator().ignoresCase()
              ? MOST_CONDITIONS + 1
              : 1;
      case Condition.Related related when ConditionSql.isOfProcesses(related) -> 1;
      case Condition.Related _, Condition.Unrelated _, Condition.Member _ -> MOST_CONDITIONS + 1;
    };
  }

  private static boolean hasKey(Entity entity, Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().anyMatch(one -> hasKey(entity, one));
      case Condition.Compare(Field field, Operator operator, _) ->
          operator == Operator.EQUAL && isIndexed(entity, field);
      case Condition.Any _, Condition.Related _, Condition.Unrelated _, Condition.Member _ -> false;
    };
  }

  private static boolean isIndexed(Entity entity, Field field) {
    if (entity == Entity.SEQUENCE_FLOW) return field.equals(entity.processInstanceField());
    if (Table.of(entity).isView() && entity != Entity.TASK) return false;
    if (isUnique(entity, field)) return true;
    return field.equals(entity.processInstanceField());
  }

  /// Whether no two items have the same value of a field.
  public static boolean isUnique(Entity entity, Field field) {
    return FieldSource.isRowNumber(entity, field)
        || (entity == Entity.DECISION_INSTANCE && field.equals(entity.key()));
  }
}
