package io.skep.adapter.history.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Field;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The table of the BPMN files that have several processes. Their definitions refer to a file by
/// [Table#FILE_HASH]. The rows of definitions are only deleted all at once, and so are the files.
public final class DefinitionFiles {
  private static final int HASH_BYTES = 24;

  private DefinitionFiles() {}

  /// A file.
  ///
  /// @param hash identifies its content
  /// @param bytes see [io.skep.domain.view.DeploymentFields#bytes]
  public record Entry(String hash, String xml, @Nullable String bytes) {}

  /// The hash of a text: the first 192 bits of its SHA-256, in URL-safe Base64.
  public static String hash(String text) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static void createTable(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS definition_file(hash TEXT PRIMARY KEY, bytes TEXT, xml TEXT)");
  }

  static void clear(Statement statement) throws SQLException {
    statement.execute("DELETE FROM definition_file");
  }

  /// Stores the files that are new, within the transaction that is open.
  static void write(Collection<Entry> files, Connection connection) throws SQLException {
    if (files.isEmpty()) return;
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT OR IGNORE INTO definition_file VALUES(?, ?, ?)")) {
      for (Entry file : files) {
        insert.setString(1, file.hash);
        insert.setString(2, file.bytes);
        insert.setString(3, file.xml);
        insert.executeUpdate();
      }
    }
  }

  /// Adds the expressions of the fields that have a file, for [FieldSource].
  static void addTo(Map<Field, String> expressions) {
    add(ProcessDefinitionFields.XML, "xml", expressions);
    add(ProcessDefinitionFields.DEPLOYMENT.bytes(), "bytes", expressions);
    add(DeployedFileFields.TEXT, "xml", expressions);
    add(DeployedFileFields.BYTES, "bytes", expressions);
  }

  private static void add(Field field, String column, Map<Field, String> expressions) {
    expressions.put(
        field,
        ("coalesce(@.%s, (SELECT f.%s FROM process_definition o, definition_file f"
                + " WHERE o.id = @.id AND f.hash = o.%s))")
            .formatted(field.name(), column, Table.FILE_HASH));
  }
}
