package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.rows.RowSchema;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/// The checksums of the live file's tables, because SQLite has none. A table's checksum is the sum
/// of those of its rows, and triggers change it in the transaction that changes a row. Changing or
/// deleting a damaged row subtracts a wrong value, so the damage stays visible.
///
/// `NULL` does not count, so a new column must be `NULL` in existing rows. The tables of
/// [RowSchema] have no checksums.
public record TableChecksums(Connection connection) {
  private static final String TABLE = "table_checksum";
  private static final String FUNCTION = "row_checksum";

  /// Computes the checksums within the open transaction, unless the file has them. Only for a file
  /// that no earlier release will write.
  public void start() throws SQLException {
    if (exist()) return;
    Statements.execute(
        connection, "CREATE TABLE " + TABLE + "(name TEXT PRIMARY KEY, sum INTEGER)");
    track();
    for (String table : tables())
      Statements.execute(
          connection,
          "UPDATE " + TABLE + " SET sum = " + sumOf(table) + " WHERE name = '" + table + "'");
  }

  public boolean exist() throws SQLException {
    return Statements.number(connection, "SELECT 1 FROM sqlite_master WHERE name = '" + TABLE + "'")
        == 1;
  }

  /// Has this connection keep the checksums current, if the file has them. Call it before the
  /// connection's first write, and after a change of the schema.
  void track() throws SQLException {
    if (!exist()) return;
    RowChecksum.addTo(connection);
    // Otherwise INSERT OR REPLACE deletes a row without a trigger.
    Statements.execute(connection, "PRAGMA recursive_triggers = ON");
    var stored = stored();
    for (String table : tables()) {
      if (!stored.containsKey(table))
        Statements.execute(connection, "INSERT INTO " + TABLE + " VALUES('" + table + "', 0)");
      String plusNew = " + " + checksumOfRow(table, "NEW.");
      String minusOld = " - " + checksumOfRow(table, "OLD.");
      trigger(table, "INSERT", plusNew);
      trigger(table, "UPDATE", plusNew + minusOld);
      trigger(table, "DELETE", minusOld);
    }
  }

  private void trigger(String table, String event, String change) throws SQLException {
    String name = table + "_" + event;
    Statements.execute(connection, "DROP TRIGGER IF EXISTS temp." + name);
    Statements.execute(
        connection,
        "CREATE TEMP TRIGGER %s AFTER %s ON main.%s BEGIN UPDATE %s SET sum = sum%s WHERE name = '%s'; END"
            .formatted(name, event, table, TABLE, change, table));
  }

  /// Compares tables with their checksums and their indexes, if the file has checksums. Takes as
  /// long as reading them.
  ///
  /// @param which selects tables by their names
  /// @throws SQLException one for which [DatabaseDamage#isShownBy] is true if a table is damaged
  public void verify(Predicate<String> which) throws SQLException {
    if (connection.getAutoCommit()) Statements.inTransaction(connection, () -> compare(which));
    else compare(which);
  }

  /// Like [#verify(Predicate)], for all tables.
  public void verify() throws SQLException {
    verify(_ -> true);
  }

  private void compare(Predicate<String> which) throws SQLException {
    if (!exist()) return;
    RowChecksum.addTo(connection);
    var stored = stored();
    if (!List.copyOf(stored.keySet()).equals(tables()))
      throw DatabaseDamage.of("it is damaged: its tables are not those that have checksums");
    for (var table : stored.entrySet()) {
      String name = table.getKey();
      if (!which.test(name)) continue;
      String check = "SELECT integrity_check = 'ok' FROM pragma_integrity_check('" + name + "')";
      if (Statements.number(connection, check) != 1 || sumOf(name) != table.getValue())
        throw DatabaseDamage.of("it is damaged: the table '%s' has changed".formatted(name));
    }
  }

  private TreeMap<String, Long> stored() throws SQLException {
    if (!columns(TABLE).equals(List.of("name", "sum")))
      throw DatabaseDamage.of("it is damaged: its checksums cannot be read");
    var sums = new TreeMap<String, Long>();
    Statements.query(
        connection,
        "SELECT name, sum FROM " + TABLE,
        row -> sums.put(String.valueOf(row.getString(1)), row.getLong(2)));
    return sums;
  }

  private List<String> tables() throws SQLException {
    return texts("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'")
        .stream()
        .filter(name -> !name.equals(TABLE) && !RowSchema.hasTable(name))
        .sorted()
        .toList();
  }

  private List<String> columns(String table) throws SQLException {
    return texts("SELECT name FROM pragma_table_info('" + table + "')");
  }

  private List<String> texts(String query) throws SQLException {
    var texts = new ArrayList<String>();
    Statements.query(connection, query, row -> texts.add(row.getString(1)));
    return texts;
  }

  private long sumOf(String table) throws SQLException {
    return Statements.number(
        connection, "SELECT sum(" + checksumOfRow(table, "") + ") FROM " + table);
  }

  private String checksumOfRow(String table, String prefix) throws SQLException {
    var call = new StringJoiner(", ", FUNCTION + "(", ")");
    for (String column : columns(table))
      call.add(column.hashCode() + ", " + prefix + '"' + column.replace("\"", "\"\"") + '"');
    return call.toString();
  }

  /// The CRC-32C of a row, whose arguments are the hash of each column's name and its value.
  private static final class RowChecksum extends Function {
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer head = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES);

    static void addTo(Connection connection) throws SQLException {
      Function.create(connection, FUNCTION, new RowChecksum(), -1, Function.FLAG_DETERMINISTIC);
    }

    @Override
    protected void xFunc() throws SQLException {
      crc.reset();
      for (int value = 1, count = args(); value < count; value += 2) {
        int type = value_type(value);
        if (type == Codes.SQLITE_NULL) continue;
        byte[] bytes = type == Codes.SQLITE_INTEGER ? null : value_blob(value);
        head.clear().putInt(value_int(value - 1)).putInt(type);
        head.putLong(bytes == null ? value_long(value) : bytes.length);
        crc.update(head.array());
        if (bytes != null) crc.update(bytes);
      }
      result(crc.getValue());
    }
  }
}
