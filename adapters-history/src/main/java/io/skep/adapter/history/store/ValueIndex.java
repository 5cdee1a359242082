package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;

/// Finds variables by name and value.
///
/// An ordinary index would be written to all over the file, as values come in no order. This one is
/// cut into blocks of some thousand entries by the time at which they are made: what is written
/// lies together, and a search looks into each block once.
public final class ValueIndex {
  /// The variables may have another value by now, or be gone.
  static final String TABLE = "value_index";

  private static final int BLOCK = 8_192;

  /// So many entries go into one statement.
  private static final int TOGETHER = 64;

  /// What more there is in a value does not tell it from others.
  private static final int HASHED_CHARS = 1_000;

  private final Connection connection;
  private final PreparedStatement insertMany;
  private final PreparedStatement insertOne;
  private final long[] ids = new long[TOGETHER];
  private final int[] hashes = new int[TOGETHER];
  private int waiting;
  private long block;
  private int entries;

  public ValueIndex(Connection connection) throws SQLException {
    this.connection = connection;
    insertMany = prepare(TOGETHER);
    insertOne = prepare(1);
    block = Statements.number(connection, "SELECT max(block) FROM " + TABLE) + 1;
  }

  static void createTable(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS %s(block INTEGER, hash INTEGER, id INTEGER, PRIMARY KEY(block, hash, id)) WITHOUT ROWID"
            .formatted(TABLE));
  }

  private PreparedStatement prepare(int rows) throws SQLException {
    String values = String.join(",", Collections.nCopies(rows, "(?,?,?)"));
    return connection.prepareStatement("INSERT OR IGNORE INTO " + TABLE + " VALUES " + values);
  }

  /// Notes that a variable has a value.
  public void add(long id, String name, String value) throws SQLException {
    ids[waiting] = id;
    hashes[waiting++] = hash(name, value);
    if (waiting == TOGETHER) write();
  }

  /// Writes what was noted, within the transaction that is open.
  public void write() throws SQLException {
    if (waiting == TOGETHER) {
      for (int i = 0; i < waiting; i++) bind(insertMany, i, i);
      insertMany.executeUpdate();
    } else {
      for (int i = 0; i < waiting; i++) {
        bind(insertOne, 0, i);
        insertOne.executeUpdate();
      }
    }
    entries += waiting;
    waiting = 0;
    if (entries < BLOCK) return;
    block++;
    entries = 0;
  }

  private void bind(PreparedStatement statement, int row, int i) throws SQLException {
    statement.setLong(3 * row + 1, block);
    statement.setInt(3 * row + 2, hashes[i]);
    statement.setLong(3 * row + 3, ids[i]);
  }

  /// A statement that gives the numbers of variables that have, or had, a name and a value.
  ///
  /// @param hashes of both, with commas in between
  public static String find(String hashes) {
    return "(SELECT f.id FROM " + entries(hashes) + ")";
  }

  /// The same as tables that a statement can join others to, with the numbers in `f.id`. They are
  /// read one block after the other, the newest first, and no further than the statement needs.
  public static String entries(String hashes) {
    return "(WITH RECURSIVE b(number) AS (SELECT max(block) FROM %1$s UNION ALL SELECT number - 1 FROM b WHERE number > (SELECT min(block) FROM %1$s)) SELECT number FROM b) b CROSS JOIN %1$s f ON f.block = b.number AND f.hash IN (%2$s)"
        .formatted(TABLE, hashes);
  }

  /// The hash of a name with a value. It is kept in files, so it stays as it is.
  public static int hash(String name, String value) {
    return 31 * start(name).hashCode() + start(value).hashCode() + value.length();
  }

  private static String start(String text) {
    return text.length() > HASHED_CHARS ? text.substring(0, HASHED_CHARS) : text;
  }
}
