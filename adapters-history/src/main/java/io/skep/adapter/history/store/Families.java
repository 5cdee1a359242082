package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// A range of families: root instances together with the instances that they have called. A family
/// is never split between files. An instance whose root is gone is a family by itself.
///
/// @param lastRoot the key of the last root, or the end of the range if it has no more roots
/// @param keys the keys of all instances in these families
public record Families(long lastRoot, List<Long> keys) {

  /// The SQL condition that instance `p` is the root of a family in a database.
  public static String isRoot(String schema) {
    return Retention.IS_ON_ITS_OWN.replace("process_instance", schema + ".process_instance");
  }

  /// The SQL condition that `p` is a root that ended before a time in epoch milliseconds, and that
  /// all instances of its family have ended.
  public static String endedBefore(String schema, long beforeMs) {
    return ("p.endDate > 0 AND p.endDate < %d AND %s AND NOT EXISTS(SELECT 1 FROM %s.process_instance c"
            + " WHERE c.rootProcessInstanceKey = p.id AND coalesce(c.endDate, 0) <= 0)")
        .formatted(beforeMs, isRoot(schema), schema);
  }

  /// Finds the first families in a range of keys, including those that a segment's mask hides.
  ///
  /// @param after exclusive
  /// @param upTo inclusive
  /// @param limit the most roots, 1 or more
  public static Families next(Connection connection, long after, long upTo, int limit)
      throws SQLException {
    List<Long> roots =
        Statements.numbers(
            connection,
            "SELECT id FROM main.process_instance p WHERE id > %d AND id <= %d AND %s ORDER BY id LIMIT %d"
                .formatted(after, upTo, isRoot("main"), limit));
    return new Families(
        roots.size() < limit ? upTo : roots.getLast(), withCalled(connection, roots));
  }

  /// Returns the roots and their called instances, including those that a segment's mask hides.
  public static List<Long> withCalled(Connection connection, List<Long> roots) throws SQLException {
    var keys = new ArrayList<>(roots);
    keys.addAll(select(connection, "main.process_instance", "rootProcessInstanceKey", roots));
    return keys;
  }

  /// Returns the IDs of the rows that have one of the given keys in a column.
  public static List<Long> select(
      Connection connection, String table, String column, List<Long> keys) throws SQLException {
    var ids = new ArrayList<Long>();
    for (String list : Retention.lists(keys))
      ids.addAll(
          Statements.numbers(
              connection, "SELECT id FROM " + table + " WHERE " + column + " IN " + list));
    return ids;
  }
}
