package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Some root instances with the instances that they have called. A family is never divided between
/// files. An instance whose root is gone is a family by itself.
///
/// @param lastRoot the key of the last root; the end of the range if the range has no more
/// @param keys of all their instances
public record Families(long lastRoot, List<Long> keys) {

  /// Holds for an instance `p` that is the root of a family in a database.
  public static String isRoot(String schema) {
    return Retention.IS_ON_ITS_OWN.replace("process_instance", schema + ".process_instance");
  }

  /// Holds for the root `p` of a family whose instances have all ended, if the root did so before a
  /// time in epoch milliseconds.
  public static String endedBefore(String schema, long beforeMs) {
    return ("p.endDate > 0 AND p.endDate < %d AND %s AND NOT EXISTS(SELECT 1 FROM %s.process_instance c"
            + " WHERE c.rootProcessInstanceKey = p.id AND coalesce(c.endDate, 0) <= 0)")
        .formatted(beforeMs, isRoot(schema), schema);
  }

  /// The first families in a range of keys, whatever a mask hides.
  ///
  /// @param after exclusive
  /// @param upTo inclusive
  /// @param limit of roots, 1 or more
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

  /// Adds the instances that some roots have called, whatever a mask hides.
  public static List<Long> withCalled(Connection connection, List<Long> roots) throws SQLException {
    var keys = new ArrayList<>(roots);
    keys.addAll(select(connection, "main.process_instance", "rootProcessInstanceKey", roots));
    return keys;
  }

  /// The numbers of the rows of a table that have one of some keys in a column.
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
