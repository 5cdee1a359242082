package io.skep.adapter.history.store.sum;

import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// Keeps how many process instances each process definition has in each state. Code that adds or
/// removes instances, or changes their places or states, must update the counts in the same
/// transaction.
///
/// The counts are taken from the rows, before and after a change, by a few statements for each
/// batch. Triggers would make SQLite copy several pages for each instance that ends.
public final class InstanceCounts {
  /// Has a row for each group: `place` and `state` as its instances have them, how many `instances`
  /// it has, which may be 0, and two keys, `lowest` and `highest`, beyond which it has none.
  public static final String TABLE = "instance_count";

  /// Has the instances of each group by their starts. A version that keeps no counts replaces it
  /// when it opens a file: so it also tells that the counts are right.
  public static final String INDEX =
      "process_instance_place ON process_instance(place, state, startDate)";

  public static final Table INSTANCES = Table.of(Entity.PROCESS_INSTANCE);
  private static final int STATE = INSTANCES.column(ProcessInstanceFields.STATE);

  private static final String LISTED = "id IN (SELECT value FROM json_each(?))";

  private final PreparedStatement highest;
  private final PreparedStatement addAbove;
  private final PreparedStatement addListed;
  private final PreparedStatement subtractListed;

  /// Changes rows of instances.
  @FunctionalInterface
  public interface Writing {
    void run() throws SQLException;
  }

  public InstanceCounts(Connection connection) throws SQLException {
    highest = connection.prepareStatement("SELECT max(id) FROM process_instance");
    addAbove = connection.prepareStatement(counting("+", "NOT INDEXED WHERE id > ?"));
    addListed = connection.prepareStatement(counting("+", "NOT INDEXED WHERE " + LISTED));
    subtractListed = connection.prepareStatement(counting("-", "NOT INDEXED WHERE " + LISTED));
  }

  /// Adds instances to their groups, or subtracts them. States have numbers below 255.
  ///
  /// @param which follows the name of their table
  public static String counting(String sign, String which) {
    return ("INSERT INTO %s SELECT coalesce(place, -1) * 256 + coalesce(state, 255), place, state,"
            + " %scount(*), min(id), max(id) FROM process_instance %s GROUP BY place, state"
            + " ON CONFLICT(id) DO UPDATE SET instances = instances + excluded.instances,"
            + " lowest = iif(instances > 0, min(lowest, excluded.lowest), excluded.lowest),"
            + " highest = iif(instances > 0, max(highest, excluded.highest), excluded.highest)")
        .formatted(TABLE, sign, which);
  }

  /// Drops the counts if a version that does not keep them has had the file, see [#INDEX].
  public static void dropIfStale(Statement statement) throws SQLException {
    if (!areKept(statement)) statement.execute("DROP TABLE IF EXISTS " + TABLE);
  }

  /// Whether the file has counts that are right. One of a former version has none until its writer
  /// has opened it.
  public static boolean areKept(Statement statement) throws SQLException {
    return has(statement, "sql = 'CREATE INDEX " + INDEX + "'")
        && has(statement, "name = '" + TABLE + "'");
  }

  /// Counts all instances, if the file has no counts.
  public static void createTable(Statement statement) throws SQLException {
    if (areKept(statement)) return;
    statement.execute("SAVEPOINT counting");
    statement.execute(
        "CREATE TABLE %s(id INTEGER PRIMARY KEY, place INTEGER, state INTEGER,".formatted(TABLE)
            + " instances INTEGER, lowest INTEGER, highest INTEGER)");
    countAnew(statement);
    statement.execute("RELEASE counting");
  }

  private static boolean has(Statement statement, String condition) throws SQLException {
    try (ResultSet found =
        statement.executeQuery("SELECT 1 FROM sqlite_master WHERE " + condition)) {
      return found.next();
    }
  }

  /// Counts all instances, within the transaction that is open.
  public static void countAnew(Statement statement) throws SQLException {
    statement.execute("DELETE FROM " + TABLE);
    statement.execute(counting("+", "WHERE TRUE"));
  }

  /// Has some rows of instances written, and counts what that changes.
  public void around(List<Row> rows, Writing writing) throws SQLException {
    long last;
    try (ResultSet found = highest.executeQuery()) {
      last = found.next() ? found.getLong(1) : 0;
    }
    // Nearly all new ones come behind the last, where they need no list.
    var earlier = new ArrayList<Long>();
    for (Row row : rows) if (row.id() <= last && mayChangeGroup(row)) earlier.add(row.id());
    count(subtractListed, earlier);
    writing.run();
    count(addListed, earlier);
    addAbove.setLong(1, last);
    addAbove.executeUpdate();
  }

  static boolean mayChangeGroup(Row row) {
    return row.isNew() || row.isRemoved() || row.isSet(STATE) || row.isSet(INSTANCES.placeColumn());
  }

  /// The instances with these keys are about to be removed, as far as they are there.
  public void subtract(List<Long> keys) throws SQLException {
    count(subtractListed, keys);
  }

  private static void count(PreparedStatement statement, List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return;
    statement.setString(1, keys.toString());
    statement.executeUpdate();
  }
}
