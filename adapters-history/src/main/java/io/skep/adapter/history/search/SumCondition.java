package io.skep.adapter.history.search;

import static io.skep.adapter.history.sql.SearchSql.ROW;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.sum.SumTable;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Translates a condition on items to a test of the groups in a [SumTable].
///
/// The groups contain no incident data, so jobs with incidents have to be read individually.
///
/// @param usual equivalent to the original condition for all items except the `unusual` ones
/// @param unusual matches jobs with an incident that the condition refers to; `null` if it refers
///   to no incidents
record SumCondition(SumTable table, Condition usual, Condition.@Nullable Related unusual) {
  /// SQLite limits the depth of expressions. Statistics have about 30 parts.
  private static final int MOST_PARTS = 200;

  private static final Condition NEVER = new Condition.Any(List.of());

  /// Returns `null` if the entity has no sums, or the condition needs values that they lack.
  static @Nullable SumCondition of(Entity entity, Condition condition) {
    for (SumTable table : SumTable.ALL) {
      if (table.entity() != entity || parts(condition) > MOST_PARTS) continue;
      var incidents = new LinkedHashSet<Condition>();
      Condition usual = withoutIncidents(condition, incidents);
      if (!isKnown(table, usual)) return null;
      return new SumCondition(
          table,
          usual,
          incidents.isEmpty()
              ? null
              : new Condition.Related(
                  Entity.INCIDENT,
                  IncidentFields.JOB_KEY,
                  JobFields.JOB_KEY,
                  new Condition.Any(List.copyOf(incidents))));
    }
    return null;
  }

  private static int parts(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> 1 + all.stream().mapToInt(SumCondition::parts).sum();
      case Condition.Any(var any) -> 1 + any.stream().mapToInt(SumCondition::parts).sum();
      default -> 1;
    };
  }

  /// @param incidents receives the conditions of the incidents that are assumed not to exist
  private static Condition withoutIncidents(Condition condition, Set<Condition> incidents) {
    return switch (condition) {
      case Condition.All(var all) -> new Condition.All(withoutIncidents(all, incidents));
      case Condition.Any(var any) -> new Condition.Any(withoutIncidents(any, incidents));
      case Condition.Related related when isOfJobIncident(related) -> {
        incidents.add(related.condition());
        yield NEVER;
      }
      case Condition.Unrelated(var related) when isOfJobIncident(related) -> {
        incidents.add(related.condition());
        yield Condition.ALWAYS;
      }
      default -> condition;
    };
  }

  private static List<Condition> withoutIncidents(List<Condition> all, Set<Condition> incidents) {
    var replaced = new ArrayList<Condition>();
    for (Condition each : all) replaced.add(withoutIncidents(each, incidents));
    return replaced;
  }

  private static boolean isOfJobIncident(Condition.Related related) {
    return related.entity() == Entity.INCIDENT
        && related.theirs().equals(IncidentFields.JOB_KEY)
        && related.ours().equals(JobFields.JOB_KEY);
  }

  private static boolean isKnown(SumTable table, Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().allMatch(each -> isKnown(table, each));
      case Condition.Any(var any) -> any.stream().allMatch(each -> isKnown(table, each));
      case Condition.Compare(Field field, Operator operator, _) -> {
        if (table.times().contains(field))
          yield operator == Operator.EXISTS || operator.isOfOrder();
        yield table.optional().contains(field)
            ? operator == Operator.EXISTS
            : isShared(table, field);
      }
      case Condition.Related related ->
          table.hasOwner()
              && related.entity() == Entity.PROCESS_INSTANCE
              && related.theirs().equals(ProcessInstanceFields.PROCESS_INSTANCE_KEY)
              && related.ours().equals(table.entity().processInstanceField())
              && InstanceGroups.decide(related.condition());
      case Condition.Unrelated _, Condition.Member _ -> false;
    };
  }

  /// Whether all items of a group have the same value of a field.
  static boolean isShared(SumTable table, Field field) {
    return table.shared().contains(field) || FieldSource.placeColumn(table.entity(), field) != null;
  }

  /// Adds a test that is true only if [#usual] holds for every item of a group.
  void addCertain(Sql sql) {
    add(sql, usual, true);
  }

  /// Adds a test that is true at least if [#usual] holds for some item of a group.
  void addPossible(Sql sql) {
    add(sql, usual, false);
  }

  private void add(Sql sql, Condition condition, boolean isCertain) {
    var plain = new ConditionSql(sql, SqliteDialect.PLAIN);
    switch (condition) {
      case Condition.All(var all) -> add(sql, all, "(TRUE", " AND ", isCertain);
      case Condition.Any(var any) -> add(sql, any, "(FALSE", " OR ", isCertain);
      case Condition.Compare(Field field, Operator operator, List<Object> values)
          when table.times().contains(field) && operator.isOfOrder() -> {
        boolean isAfter = operator == Operator.GREATER || operator == Operator.GREATER_OR_EQUAL;
        sql.add(ROW + "." + (isAfter == isCertain ? field.name() : SumTable.latest(field)));
        sql.add(ConditionSql.sign(operator)).bind(values.getFirst());
      }
      case Condition.Related related -> {
        String owner = sql.alias();
        sql.add(
            "(%1$s.hasOwner AND EXISTS(SELECT 1 FROM (SELECT %1$s.ownerPlace AS place, %1$s.ownerState AS state) %2$s WHERE "
                .formatted(ROW, owner));
        plain.add(related.condition(), Entity.PROCESS_INSTANCE, owner);
        sql.add("))");
      }
      default -> plain.add(condition, table.entity(), ROW);
    }
  }

  private void add(Sql sql, List<Condition> all, String first, String operator, boolean isCertain) {
    sql.add(first);
    for (Condition each : all) add(sql.add(operator), each, isCertain);
    sql.add(")");
  }
}
