package io.skep.adapter.history.store.sum;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Keeps each [SumTable] equal to its items. Every method works within the open transaction.
///
/// Items are counted in the order of their keys, some time after they were written: most have ended
/// by then, and are counted only once. A file without sums gets them in the same way. Under load,
/// [NewItemSums] counts items that have ended as they are written. An item that changes after it
/// was counted is subtracted before the change, and added after it.
public final class ItemSums {
  private static final String LISTED = "t.id IN (SELECT value FROM json_each(?1))";

  /// The unary plus keeps SQLite from scanning all items up to that key.
  private static final String OF_INSTANCES =
      "t.processInstanceKey IN (SELECT value FROM json_each(?2)) AND +t.id <= ?3";

  private static final String CHANGED =
      "t.id IN (SELECT value FROM json_each(?1) UNION ALL SELECT t.id FROM %s t WHERE "
          + OF_INSTANCES
          + ")";

  /// Items are counted as they are written only if no more than these wait to be counted.
  private static final int MAX_UNCOUNTED = 20_000;

  private final Connection connection;
  private final Map<SumTable, NewItemSums> newItems = new LinkedHashMap<>();
  private final Map<Form, PreparedStatement> statements = new HashMap<>();

  private record Form(SumTable table, String sign, String which) {}

  /// Counted items that are about to change.
  ///
  /// @param keys keys of items
  /// @param instances keys of process instances, all of whose items are affected
  private record Change(SumTable table, List<Long> keys, List<Long> instances, long summedUpTo) {}

  public ItemSums(Connection connection) {
    this.connection = connection;
    for (SumTable table : SumTable.ALL) newItems.put(table, new NewItemSums(connection, table));
  }

  /// Creates empty tables unless the file has valid ones, see [SumTable#index]. The caller creates
  /// the indexes afterwards, so a crash in between only repeats this.
  public static void prepare(Statement statement) throws SQLException {
    for (SumTable table : SumTable.ALL) {
      String index = "SELECT 1 FROM sqlite_master WHERE sql = 'CREATE INDEX " + table.index() + "'";
      if (Statements.number(statement.getConnection(), index) == 1) continue;
      statement.execute("DROP TABLE IF EXISTS " + table.name());
      statement.execute(table.create());
      statement.execute(progress(table, -1));
    }
  }

  /// Discards all sums, for a change of whole tables.
  public static void clear(Statement statement) throws SQLException {
    for (SumTable table : SumTable.ALL) {
      statement.execute("DELETE FROM " + table.name());
      statement.execute(progress(table, -1));
    }
  }

  private static String progress(SumTable table, long summedUpTo) {
    return "INSERT OR REPLACE INTO progress VALUES(" + table.progressId() + ", " + summedUpTo + ")";
  }

  /// Counts some of the items that are not counted yet.
  ///
  /// @param spared how many of the newest items of each table are left out, 0 or more
  /// @param most how many items of each table are counted at most, 1 or more
  /// @return whether there may be more to count
  public boolean advance(int spared, int most) throws SQLException {
    boolean isMore = false;
    for (SumTable table : SumTable.ALL) {
      long from = table.summedUpTo(connection);
      String keys = "SELECT id FROM " + table.items() + " WHERE id > " + from + " ORDER BY id";
      long last = key(keys + " DESC LIMIT 1 OFFSET " + spared, from);
      if (last == from) continue;
      long to = Math.min(last, key(keys + " LIMIT 1 OFFSET " + (most - 1), last));
      addRange(table, from, to);
      Statements.execute(connection, progress(table, to));
      isMore |= to < last;
    }
    return isMore;
  }

  private void addRange(SumTable table, long after, long upTo) throws SQLException {
    PreparedStatement add = statement(new Form(table, "+", "t.id > ?1 AND t.id <= ?2"));
    add.setLong(1, after);
    add.setLong(2, upTo);
    add.executeUpdate();
  }

  private long key(String sql, long ifNone) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      return found.next() ? found.getLong(1) : ifNone;
    }
  }

  /// Runs the writing of a batch's rows, and counts what that changes.
  public void around(Batch batch, InstanceCounts.Writing writing) throws SQLException {
    var changes = new ArrayList<Change>();
    for (SumTable table : SumTable.ALL) {
      List<Row> rows = batch.part(table.entity()).rows;
      var instances = new ArrayList<Long>();
      if (table.hasOwner())
        for (Row row : batch.part(Entity.PROCESS_INSTANCE).rows)
          if (InstanceCounts.mayChangeGroup(row)) instances.add(row.id());
      if (rows.isEmpty() && instances.isEmpty()) continue;
      long summedUpTo = table.summedUpTo(connection);
      var keys = new ArrayList<Long>();
      for (Row row : rows) if (row.id() <= summedUpTo) keys.add(row.id());
      changes.add(new Change(table, keys, instances, summedUpTo));
    }
    for (Change change : changes) subtract(change);
    var appended = new LinkedHashMap<SumTable, List<Row>>();
    for (var each : newItems.entrySet())
      appended.put(each.getKey(), each.getValue().appendedBy(batch));
    writing.run();
    for (Change change : changes) count("+", change);
    for (var each : appended.entrySet()) countAppended(each.getKey(), each.getValue(), batch);
  }

  /// Counts the rows that a batch has appended, and the uncounted ones before them.
  private void countAppended(SumTable table, List<Row> rows, Batch batch) throws SQLException {
    if (rows.isEmpty()) return;
    long from = table.summedUpTo(connection);
    long first = rows.getFirst().id();
    String uncounted =
        "SELECT id FROM " + table.items() + " WHERE id > " + from + " AND id < " + first;
    if (key(uncounted + " LIMIT 1 OFFSET " + MAX_UNCOUNTED, -1) >= 0) return;
    if (!requireNonNull(newItems.get(table)).add(rows, batch)) return;
    addRange(table, from, first - 1);
    Statements.execute(connection, progress(table, rows.getLast().id()));
  }

  /// Subtracts the items of process instances that are about to be removed.
  public void subtractItemsOf(List<Long> instances) throws SQLException {
    for (SumTable table : SumTable.ALL)
      subtract(new Change(table, List.of(), instances, table.summedUpTo(connection)));
  }

  /// An empty group is deleted, as its job type or worker may be data that has to be erased.
  private void subtract(Change change) throws SQLException {
    if (count("-", change) > 0)
      Statements.execute(connection, "DELETE FROM " + change.table.name() + " WHERE items = 0");
  }

  /// Returns how many groups have changed.
  private int count(String sign, Change change) throws SQLException {
    if (change.summedUpTo < 0 || (change.keys.isEmpty() && change.instances.isEmpty())) return 0;
    SumTable table = change.table;
    String which;
    if (change.instances.isEmpty()) which = LISTED;
    else which = change.keys.isEmpty() ? OF_INSTANCES : CHANGED.formatted(table.items());
    PreparedStatement statement = statement(new Form(table, sign, which));
    statement.setString(1, change.keys.toString());
    if (!change.instances.isEmpty()) {
      statement.setString(2, change.instances.toString());
      statement.setLong(3, change.summedUpTo);
    }
    return statement.executeUpdate();
  }

  private PreparedStatement statement(Form form) throws SQLException {
    PreparedStatement statement = statements.get(form);
    if (statement == null) {
      statement = connection.prepareStatement(form.table.counting(form.sign, form.which));
      statements.put(form, statement);
    }
    return statement;
  }
}
