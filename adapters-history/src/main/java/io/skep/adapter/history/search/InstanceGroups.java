package io.skep.adapter.history.search;

import static io.skep.adapter.history.sql.SearchSql.ROW;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.HAS_INCIDENT;
import static io.skep.domain.view.ProcessInstanceFields.STATE;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.domain.search.Tally;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.sql.SQLException;
import java.util.List;

/// The groups of [InstanceCounts] that match a condition. They provide totals and key ranges
/// without reading the instances.
///
/// @param condition a condition for which [#decide] is true
record InstanceGroups(Condition condition) {
  private static final Dialect DIALECT = SqliteDialect.PLAIN;

  /// @param instances the number of instances in the matching groups
  /// @param ofAll the number of instances in all groups
  /// @param leading the number in the matching groups, with each group capped at a maximum
  /// @param lowest a lower bound of their keys
  /// @param highest an upper bound of their keys
  record Size(long instances, long ofAll, long leading, long lowest, long highest) {}

  /// Whether a condition always matches either all instances of a group or none.
  static boolean decide(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().allMatch(InstanceGroups::decide);
      case Condition.Any(List<Condition> any) -> any.stream().allMatch(InstanceGroups::decide);
      case Condition.Compare compare -> isShared(compare.field());
      case Condition.Member _, Condition.Related _, Condition.Unrelated _ -> false;
    };
  }

  private static boolean isShared(Field field) {
    return field.equals(STATE) || FieldSource.placeColumn(PROCESS_INSTANCE, field) != null;
  }

  /// Whether [#count] can answer a tally.
  static boolean answer(Tally tally) {
    return tally.entity() == PROCESS_INSTANCE
        && tally.distinct() == null
        && tally.bins() == null
        && tally.by().stream().allMatch(field -> isShared(field) || field.equals(HAS_INCIDENT))
        && decide(tally.condition());
  }

  /// Adds the condition for a row of the counts that matches and has instances.
  void addTest(Sql sql, String row) {
    sql.add(row + ".instances > 0 AND ");
    new ConditionSql(sql, DIALECT).add(condition, PROCESS_INSTANCE, row);
  }

  /// @param mostEach see [Size#leading]
  Size size(ResultReader reader, long mostEach) throws SQLException {
    Sql sql = new Sql().add("SELECT sum(instances), (SELECT sum(instances) FROM ");
    sql.add(InstanceCounts.TABLE + "), sum(min(instances, ").add(mostEach);
    sql.add(")), min(lowest), max(highest) FROM " + InstanceCounts.TABLE + " g WHERE ");
    addTest(sql, "g");
    return reader.one(
        sql,
        row ->
            new Size(
                row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)));
  }

  /// Builds the query for the fields' values and a count, as [ResultReader#groups] reads them.
  Sql count(List<Field> by) {
    Sql sql = new Sql().add("SELECT ");
    for (Field field : by) {
      sql.add(
          field.equals(HAS_INCIDENT)
              ? ROW + ".hasIncident, "
              : DIALECT.value(PROCESS_INSTANCE, field, ROW) + ", ");
    }
    sql.add(ROW + ".instances FROM ");
    sql.add(by.contains(HAS_INCIDENT) ? byIncident() : InstanceCounts.TABLE);
    addTest(sql.add(" " + ROW + " WHERE "), ROW);
    return sql;
  }

  /// Splits the groups by `hasIncident`. Few instances have one, so they are counted on demand.
  private static String byIncident() {
    return ("(WITH stopped AS MATERIALIZED (SELECT place, state, count(*) AS instances"
            + " FROM process_instance i NOT INDEXED WHERE %s GROUP BY place, state)"
            + " SELECT place, state, 1 AS hasIncident, instances FROM stopped"
            + " UNION ALL SELECT place, state, 0, sum(instances) FROM"
            + " (SELECT place, state, instances FROM %s"
            + " UNION ALL SELECT place, state, -instances FROM stopped) GROUP BY place, state)")
        .formatted(FieldSource.ifTrue(PROCESS_INSTANCE, HAS_INCIDENT, "i"), InstanceCounts.TABLE);
  }
}
