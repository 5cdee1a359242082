package io.skep.adapter.history.store.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Retention;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/// The table of the large texts that the cells of a [SharedColumn] refer to. A text stays as long
/// as a cell has its key. Indexes of the cells decide that, so there is no count to keep right.
///
/// A key is ASCII: `~`, the key of the root instance in 16 hexadecimal digits, and a hash of the
/// text. The root comes first so that the writes of one family are close together. It is 0 for a
/// long text in the live file that several root instances share.
public record SharedTexts(Connection connection) {
  public static final String TABLE = "shared_text";

  /// The number of characters of a key before its hash.
  static final int ROOT_CHARS = 17;

  private static final char MARK = '~';
  private static final int HASH_BYTES = 24;
  private static final String COLUMNS = "(key BLOB PRIMARY KEY, content TEXT)";

  /// Creates the table if it is missing.
  public void createTable() throws SQLException {
    Statements.execute(connection, "CREATE TABLE IF NOT EXISTS " + TABLE + COLUMNS);
  }

  /// Gives a read-only file of an earlier release an empty table, which statements can name.
  public void supplyMissingTable() throws SQLException {
    if (!exists("main")) Statements.execute(connection, "CREATE TEMP TABLE " + TABLE + COLUMNS);
  }

  boolean exists(String schema) throws SQLException {
    String sql = "SELECT count(*) FROM %s.sqlite_master WHERE name = '%s'".formatted(schema, TABLE);
    return Statements.number(connection, sql) > 0;
  }

  /// The SQL condition that a cell is a key. A difference starts with a digit, which sorts lower.
  public static String isKey(String cell) {
    return "typeof(" + cell + ") = 'blob' AND " + cell + " >= x'7e'";
  }

  /// The SQL expression for the text with a key.
  public static String textOf(String key) {
    return "(SELECT shared.content FROM " + TABLE + " shared WHERE shared.key = " + key + ")";
  }

  /// The hash of a text: the first 192 bits of its SHA-256, in URL-safe Base64.
  public static String hash(String text) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static String key(long rootKey, String hash) {
    return MARK + HexFormat.of().toHexDigits(rootKey) + hash;
  }

  boolean isEmpty() throws SQLException {
    return Statements.number(connection, "SELECT EXISTS(SELECT 1 FROM " + TABLE + ")") == 0;
  }

  /// The keys in the rows of process instances. Pass them to [#release] when the rows are deleted.
  public Set<String> keysOf(List<Long> instanceKeys) throws SQLException {
    var keys = new TreeSet<String>();
    if (isEmpty()) return keys;
    for (SharedColumn column : SharedColumn.ALL)
      addKeys(column, "processInstanceKey", instanceKeys, keys);
    return keys;
  }

  /// Collects the keys in the rows that have one of some numbers in a column.
  void addKeys(SharedColumn column, String by, List<Long> numbers, Set<String> keys)
      throws SQLException {
    String cell = column.column();
    // The unary plus keeps SQLite from reading the whole index of keys instead.
    for (String list : Retention.lists(numbers))
      Statements.query(
          connection,
          "SELECT %1$s FROM %2$s WHERE %3$s IN %4$s AND typeof(%1$s) = 'blob' AND +%1$s >= x'7e'"
              .formatted(cell, column.table().name(), by, list),
          row -> keys.add(row.getString(1)));
  }

  /// The size in bytes of the texts that the rows of process instances refer to.
  public long bytesOf(List<Long> instanceKeys) throws SQLException {
    Set<String> keys = keysOf(instanceKeys);
    if (keys.isEmpty()) return 0;
    long[] bytes = {0};
    Sql sql = new Sql().add("SELECT total(octet_length(content)) FROM " + TABLE + " WHERE ");
    Statements.query(connection, isAmong(sql, keys), row -> bytes[0] = row.getLong(1));
    return bytes[0];
  }

  /// The size in bytes of the texts of a root instance and of the instances that it has called.
  public long bytesOfRoot(long rootKey) throws SQLException {
    return Statements.number(
        connection,
        "SELECT total(octet_length(content)) FROM %s WHERE key >= CAST('%s' AS BLOB) AND key < CAST('%s' AS BLOB)"
            .formatted(TABLE, key(rootKey, ""), key(rootKey + 1, "")));
  }

  /// The root instances whose texts take at least some bytes, largest first. Reads all keys.
  public List<Long> largestRoots(long leastBytes, int limit) throws SQLException {
    var roots = new ArrayList<Long>();
    Statements.query(
        connection,
        "SELECT substr(key, 2, %d), total(octet_length(content)) AS bytes FROM %s GROUP BY 1 HAVING bytes >= %d ORDER BY 2 DESC LIMIT %d"
            .formatted(ROOT_CHARS - 1, TABLE, leastBytes, limit),
        row -> roots.add(HexFormat.fromHexDigitsToLong(row.getString(1))));
    return roots;
  }

  /// Deletes those of the texts to which no row refers.
  public void release(Collection<String> keys) throws SQLException {
    if (keys.isEmpty()) return;
    Sql sql = new Sql().add("DELETE FROM " + TABLE + " WHERE ");
    Statements.update(connection, isAmong(sql, keys).add(" AND " + isUnused()));
  }

  /// Deletes all texts to which no row refers. Reads all keys.
  public void releaseAll() throws SQLException {
    Statements.execute(connection, "DELETE FROM " + TABLE + " WHERE " + isUnused());
  }

  private static Sql isAmong(Sql sql, Collection<String> keys) {
    sql.add("key IN (SELECT CAST(value AS BLOB) FROM json_each(");
    return sql.bind("[\"" + String.join("\",\"", keys) + "\"]").add("))");
  }

  private static String isUnused() {
    var all = new StringJoiner(" AND ");
    for (SharedColumn column : SharedColumn.ALL) {
      String cell = "t." + column.column();
      all.add(
          "NOT EXISTS(SELECT 1 FROM %s t INDEXED BY %s WHERE %s = %s.key AND %s)"
              .formatted(column.table().name(), column.indexName(), cell, TABLE, isKey(cell)));
    }
    return all.toString();
  }
}
