package io.skep.adapter.history.search;

import static io.skep.adapter.history.sql.SearchSql.ROW;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.sum.SumTable;
import io.skep.domain.search.Order;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Counts items exactly, from a [SumTable] and from the few items that it cannot decide: the newest
/// ones, blocks that lie partly within a time window, and items with incidents. To be used within
/// one transaction.
final class SummedItems {
  private static final Field HAS_INCIDENT = ElementInstanceFields.HAS_INCIDENT;

  private final ResultReader reader;
  private final Condition condition;
  private final SumCondition test;
  private final SumTable table;
  private final Entity entity;
  private final SqliteDialect dialect;

  /// The range of keys in which a block may have matching items.
  ///
  /// @param isDecided whether the sums give the exact number of matches
  /// @param rank a lower bound for the rank of the matching items, see [#rank]
  record Block(long number, long lowest, long highest, boolean isDecided, long rank) {}

  /// @param test the translation of `condition`
  SummedItems(ResultReader reader, Condition condition, SumCondition test) {
    this.reader = reader;
    this.condition = condition;
    this.test = test;
    table = test.table();
    entity = table.entity();
    // Incidents have no index by job, so they are gathered.
    dialect = table.hasOwner() ? SqliteDialect.BY_ROW : SqliteDialect.FREQUENT;
  }

  /// Whether the sums have the values by which a tally groups.
  boolean canCount(Tally tally) {
    return tally.distinct() == null
        && tally.bins() == null
        && tally.by().stream()
            .allMatch(field -> SumCondition.isShared(table, field) || field.equals(HAS_INCIDENT));
  }

  /// Maps a time to a number that increases in the sort order. A missing time counts as earliest.
  static long rank(Order order, @Nullable Long timeMs) {
    long rising = timeMs == null ? Long.MIN_VALUE : timeMs;
    return order.isDescending() ? ~rising : rising;
  }

  /// The blocks that may have matching items.
  ///
  /// @param order by one of the table's times, or `null` if ranks are not needed
  List<Block> blocks(@Nullable Order order) throws SQLException {
    Sql sql = new Sql().add("SELECT block, min(lowest), max(highest), min(coalesce(");
    test.addCertain(sql);
    sql.add(", FALSE)), ");
    if (order == null) sql.add("0");
    else if (order.isDescending()) sql.add("max(" + SumTable.latest(order.field()) + ")");
    else sql.add("min(coalesce(" + order.field().name() + ", " + Long.MIN_VALUE + "))");
    test.addPossible(sql.add(" FROM " + table.name() + " " + ROW + " WHERE "));
    var blocks = new ArrayList<Block>();
    reader.read(
        sql.add(" GROUP BY block"),
        row -> {
          long timeMs = row.getLong(5);
          long rank = order == null ? 0 : rank(order, row.wasNull() ? null : timeMs);
          return blocks.add(
              new Block(row.getLong(1), row.getLong(2), row.getLong(3), row.getBoolean(4), rank));
        });
    return blocks;
  }

  /// Counts in groups, for a tally of which [#canCount] holds.
  List<Tally.Group> count(Tally tally) throws SQLException {
    return count(tally, table.times().isEmpty() ? List.of() : blocks(null));
  }

  /// How many items match.
  ///
  /// @param blocks all of [#blocks]
  long total(List<Block> blocks) throws SQLException {
    List<Tally.Group> all = count(new Tally(entity, condition, List.of(), null), blocks);
    return all.isEmpty() ? 0 : all.getFirst().count();
  }

  private List<Tally.Group> count(Tally tally, List<Block> blocks) throws SQLException {
    List<Field> by = tally.by();
    List<Block> undecided = blocks.stream().filter(block -> !block.isDecided).toList();
    Sql sql = select(new Sql(), by, false, "sum(items)");
    sql.add(" FROM " + table.name() + " " + ROW + " WHERE block NOT IN ");
    sql.add("(SELECT value FROM json_each(");
    sql.bind(undecided.stream().map(Block::number).toList().toString()).add(")) AND ");
    test.addCertain(sql);
    group(sql, by);

    select(sql.add(" UNION ALL "), by, false, "count(*)");
    group(fromRanges(sql, ranges(undecided), test.usual()), by);

    // So far, every item was counted as if it had no incident.
    if (test.unusual() != null || by.contains(HAS_INCIDENT)) {
      group(fromUnusual(select(sql.add(" UNION ALL "), by, true, "count(*)"), condition), by);
      group(fromUnusual(select(sql.add(" UNION ALL "), by, false, "-count(*)"), test.usual()), by);
    }
    return reader.groups(sql, tally).stream().filter(group -> group.count() != 0).toList();
  }

  private Sql select(Sql sql, List<Field> by, boolean hasIncident, String count) {
    sql.add("SELECT ");
    for (Field field : by) {
      if (field.equals(HAS_INCIDENT)) sql.add(hasIncident ? "TRUE, " : "FALSE, ");
      else sql.add(dialect.value(entity, field, ROW)).add(", ");
    }
    return sql.add(count);
  }

  private void group(Sql sql, List<Field> by) {
    var keys = new StringJoiner(", ", " GROUP BY ", "").setEmptyValue("");
    for (Field field : by) {
      if (field.equals(HAS_INCIDENT)) continue;
      String source = dialect.source(entity, field, ROW);
      keys.add(source == null ? dialect.value(entity, field, ROW) : source);
    }
    sql.add(keys.toString());
  }

  /// The ranges of keys of some blocks and of the items that are not summed yet, as JSON.
  String ranges(List<Block> blocks) throws SQLException {
    var ranges = new StringJoiner(",", "[", "]");
    for (Block block : blocks) ranges.add("[" + block.lowest + "," + block.highest + "]");
    long newest = table.summedUpTo(reader.connection()) + 1;
    return ranges.add("[" + newest + "," + Long.MAX_VALUE + "]").toString();
  }

  /// Adds a statement that gives the keys of the matching items in some [#ranges], and of all
  /// matching jobs with incidents.
  void addKeys(Sql sql, String ranges) {
    Condition.Related unusual = test.unusual();
    sql.add("SELECT " + ROW + ".id");
    if (unusual == null) {
      fromRanges(sql, ranges, condition);
      return;
    }
    fromRanges(sql, ranges, Condition.all(test.usual(), new Condition.Unrelated(unusual)));
    fromUnusual(sql.add(" UNION ALL SELECT " + ROW + ".id"), condition);
  }

  private Sql fromRanges(Sql sql, String ranges, Condition wanted) {
    sql.add(" FROM (SELECT value ->> 0 AS first, value ->> 1 AS last FROM json_each(").bind(ranges);
    sql.add(")) k CROSS JOIN " + table.items() + " " + ROW);
    sql.add(" WHERE " + ROW + ".id BETWEEN k.first AND k.last AND ");
    new ConditionSql(sql, dialect).add(wanted, entity, ROW);
    return sql;
  }

  /// Reads the items with incidents, starting from the incidents.
  private Sql fromUnusual(Sql sql, Condition wanted) {
    Condition.Related unusual = test.unusual();
    if (unusual != null) {
      sql.add(" FROM (SELECT DISTINCT i.jobKey AS id FROM incident i WHERE ");
      new ConditionSql(sql, SqliteDialect.PLAIN).add(unusual.condition(), Entity.INCIDENT, "i");
    } else {
      sql.add(" FROM (SELECT DISTINCT i.id AS id FROM element_instance i WHERE ");
      sql.add(FieldSource.ifTrue(entity, HAS_INCIDENT, "i") + " AND ");
      sql.add(dialect.value(entity, HAS_INCIDENT, "i"));
    }
    sql.add(") k CROSS JOIN " + table.items() + " " + ROW + " WHERE " + ROW + ".id = k.id AND ");
    new ConditionSql(sql, dialect).add(wanted, entity, ROW);
    return sql;
  }
}
