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
  /// Has one row per group: the `place` and `state` of its instances, the number of `instances`,
  /// which may be 0, and the bounds `lowest` and `highest` of their keys.
  public static final String TABLE = "instance_count";

  /// Indexes the instances of each group by start date. A version that keeps no counts replaces
  /// this index when it opens a file, so the index also shows that the counts are valid.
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

  /// Builds the statement that adds instances to their groups, or subtracts them. State numbers
  /// must be below 255.
  ///
  /// @param which the SQL that follows the table name, and selects the instances
  public static String counting(String sign, String which) {
    return ("INSERT INTO %s SELECT coalesce(place, -1) * 256 + coalesce(state, 255), place, state,"
            + " %scount(*), min(id), max(id) FROM process_instance %s GROUP BY place, state"
            + " ON CONFLICT(id) DO UPDATE SET instances = instances + excluded.instances,"
            + " lowest = iif(instances > 0, min(lowest, excluded.lowest), excluded.lowest),"
            + " highest = iif(instances > 0, max(highest, excluded.highest), excluded.highest)")
        .formatted(TABLE, sign, which);
  }

  /// Drops the counts if a version that does not keep them has opened the file, see [#INDEX].
  public static void dropIfStale(Statement statement) throws SQLException {
    if (!areKept(statement)) statement.execute("DROP TABLE IF EXISTS " + TABLE);
  }

  /// Whether the file has valid counts. A file of an earlier version has none until its writer has
  /// opened it.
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

  /// Runs the writing of instance rows, and updates the counts to match.
  public void around(List<Row> rows, Writing writing) throws SQLException {
    long last;
    try (ResultSet found = highest.executeQuery()) {
      last = found.next() ? found.getLong(1) : 0;
    }
    // Nearly all new instances have higher keys than the last, so they need not be listed.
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

  /// Subtracts the instances that are about to be removed. Unknown keys are ignored.
  public void subtract(List<Long> keys) throws SQLException {
    count(subtractListed, keys);
  }

  private static void count(PreparedStatement statement, List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return;
    statement.setString(1, keys.toString());
    statement.executeUpdate();
  }
}
