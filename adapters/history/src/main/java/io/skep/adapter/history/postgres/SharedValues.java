package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Stores each large value of a table once for a root instance and the instances that it called,
/// within the open transaction. Values are never shared between roots, and so not between tenants.
///
/// A row has the indexed prefix of such a value, and its hash in [#COLUMN]. `TABLE_shared` has the
/// whole value, and `TABLE_shared_use` the instances that refer to it. Writers lock a value's row
/// before they refer to it or delete it, because any partition may clean up after a dropped range.
final class SharedValues {
  /// The entities whose column [#VALUE] can be shared, once [SharingConversion] has run.
  static final List<Entity> ENTITIES = List.of(Entity.VARIABLE, Entity.VARIABLE_VALUE);

  static final String VALUE = "value";
  static final String COLUMN = "valueHash";

  /// In UTF-16 units. Sharing adds about 500 bytes to a value that occurs only once.
  static final int LEAST_CHARS = 2_048;

  private static final int BUFFER_CHARS = 1 << 22;
  private static final int USES_AT_ONCE = 1_000;

  private final Connection connection;
  private final String table;

  /// The values that are not written yet, by hash.
  private final Map<String, String> values = new HashMap<>();

  private final Set<Use> uses = new HashSet<>();
  private long chars;

  private record Use(String hash, long instanceKey, long endMs) {}

  SharedValues(Connection connection, String table) {
    this.connection = connection;
    this.table = table;
  }

  /// The SQL expression for the whole value of a row.
  ///
  /// @param row the table's alias in the statement
  static String whole(String table, String row) {
    return "(CASE WHEN %2$s.valueHash IS NULL THEN %2$s.value ELSE (SELECT s.value FROM %1$s_shared s WHERE s.valueHash = %2$s.valueHash) END)"
        .formatted(table, row);
  }

  /// Buffers a value until [#flush], and returns its hash.
  ///
  /// @param endMs the end time of the instance, epoch milliseconds
  String add(String value, long rootKey, long instanceKey, long endMs) {
    String hash = hash(rootKey, value);
    if (values.putIfAbsent(hash, value) == null) chars += value.length();
    uses.add(new Use(hash, instanceKey, endMs));
    return hash;
  }

  private static String hash(long rootKey, String value) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update((rootKey + ":").getBytes(UTF_8));
      byte[] hash = digest.digest(value.getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256", e);
    }
  }

  boolean isFull() {
    return chars >= BUFFER_CHARS || uses.size() >= USES_AT_ONCE;
  }

  /// Writes the buffered uses, and those of their values that are missing.
  void flush() throws SQLException {
    if (uses.isEmpty()) return;
    lock(values.keySet().toArray(String[]::new), "KEY SHARE").forEach(values::remove);
    Sql missing = new Sql().add("INSERT INTO " + table + "_shared(valueHash, value)");
    missing.add(" SELECT * FROM unnest(").bind(values.keySet().toArray(String[]::new)).add(", ");
    missing.bind(values.values().stream().map(TextForm::write).toArray(String[]::new));
    Statements.update(connection, missing.add(")"));
    Sql used = new Sql().add("INSERT INTO " + table + "_shared_use");
    used.add("(valueHash, processInstanceKey, instanceEnd) SELECT * FROM unnest(");
    used.bind(uses.stream().map(Use::hash).toArray(String[]::new)).add(", ");
    used.bind(uses.stream().map(Use::instanceKey).toArray(Long[]::new)).add(", ");
    used.bind(uses.stream().map(Use::endMs).toArray(Long[]::new));
    used.add(") ON CONFLICT (valueHash, processInstanceKey)");
    Statements.update(connection, used.add(" DO UPDATE SET instanceEnd = excluded.instanceEnd"));
    values.clear();
    uses.clear();
    chars = 0;
  }

  /// Deletes some uses by instances that no longer exist, and the values that lose their last use.
  ///
  /// @param among a condition on `processInstanceKey` or `instanceEnd` with one parameter, such as
  ///   `instanceEnd < `
  /// @return whether any were deleted, so that more may be left
  boolean release(String among, Object parameter) throws SQLException {
    Sql sql = new Sql().add("DELETE FROM " + table + "_shared_use WHERE ctid = ANY(ARRAY(");
    sql.add("SELECT ctid FROM " + table + "_shared_use u WHERE " + among + "(").bind(parameter);
    sql.add(") AND NOT EXISTS(SELECT 1 FROM process_instance p");
    sql.add(
        " WHERE p.processInstanceKey = u.processInstanceKey AND p.instanceEnd = u.instanceEnd)");
    sql.add(" LIMIT " + USES_AT_ONCE + " FOR UPDATE SKIP LOCKED)) RETURNING valueHash");
    String[] hashes = texts(sql).stream().distinct().toArray(String[]::new);
    if (hashes.length == 0) return false;
    // A separate statement, so that the deletion sees what the lock's last holder has committed.
    lock(hashes, "UPDATE");
    Sql unused = new Sql().add("DELETE FROM " + table + "_shared s WHERE valueHash = ANY(");
    unused.bind(hashes).add(") AND NOT EXISTS(SELECT 1 FROM " + table + "_shared_use u");
    Statements.update(connection, unused.add(" WHERE u.valueHash = s.valueHash)"));
    return true;
  }

  /// Locks values, and returns the hashes of those that exist.
  private List<String> lock(String[] hashes, String mode) throws SQLException {
    Sql sql = new Sql().add("SELECT valueHash FROM " + table + "_shared WHERE valueHash = ANY(");
    return texts(sql.bind(hashes).add(") ORDER BY 1 FOR " + mode));
  }

  private List<String> texts(Sql sql) throws SQLException {
    var texts = new ArrayList<String>();
    Statements.query(connection, sql, row -> texts.add(row.getString(1)));
    return texts;
  }
}
