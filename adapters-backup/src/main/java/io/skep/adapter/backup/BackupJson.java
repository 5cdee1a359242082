package io.skep.adapter.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Reads and writes the JSON files that describe a backup.
final class BackupJson {
  /// Grows when older versions cannot restore what newer ones store.
  static final int FORMAT = 1;

  private static final ObjectMapper MAPPER =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(SerializationFeature.INDENT_OUTPUT);

  private BackupJson() {}

  /// The file `backup.json`, which is there before anything else.
  ///
  /// @param layout see [io.skep.domain.cluster.layout.ClusterLayout#toBytes]; `null` if the cluster
  ///   was as it was configured
  /// @param automatic whether the cluster took the backup without a request
  /// @param cluster `null` in the backups of release 0.4 and older
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Beginning(
      int format,
      long backupId,
      int partitionCount,
      String createdAt,
      byte @Nullable [] layout,
      boolean automatic,
      @Nullable ClusterIdentity cluster) {}

  static byte[] write(Object file) throws IOException {
    return MAPPER.writeValueAsBytes(file);
  }

  /// @param location for people
  /// @throws IOException if it is damaged or of a newer version; the message says so
  static <T> T read(byte[] content, Class<T> type, String location) throws IOException {
    try {
      JsonNode tree = MAPPER.readTree(content);
      int format = tree.path("format").asInt();
      if (format == FORMAT) return MAPPER.treeToValue(tree, type);
      throw new IOException(
          "Expected format %d in %s, but it is %d: a newer version wrote it. Use that version"
              .formatted(FORMAT, location, format));
    } catch (JacksonException e) {
      throw new IOException(
          "Expected %s to describe a backup, but it is damaged: %s"
              .formatted(location, e.getOriginalMessage()),
          e);
    }
  }
}
