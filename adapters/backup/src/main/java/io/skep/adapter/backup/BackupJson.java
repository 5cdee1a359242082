package io.skep.adapter.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Reads and writes the JSON files that describe a backup.
final class BackupJson {
  /// Grows when older versions cannot restore what newer ones store.
  static final int FORMAT = 1;

  private static final String CHECKSUM = "checksum";

  private static final ObjectMapper MAPPER =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(SerializationFeature.INDENT_OUTPUT);

  private BackupJson() {}

  /// The file `backup.json`, which is written before all other files.
  ///
  /// @param layout see [io.skep.domain.cluster.layout.ClusterLayout#toBytes]; `null` if the cluster
  ///   was as it was configured
  /// @param automatic whether the cluster took the backup without a request
  /// @param cluster `null` in the backups of release 0.4 and older
  /// @param nonce distinguishes the backup from others with the same ID; also `null` in those
  ///   releases
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Beginning(
      int format,
      long backupId,
      int partitionCount,
      String createdAt,
      byte @Nullable [] layout,
      boolean automatic,
      @Nullable ClusterIdentity cluster,
      @Nullable String nonce) {

    @Nullable ClusterLayout readLayout() {
      return layout == null ? null : ClusterLayout.read(layout);
    }

    boolean isSameAs(@Nullable Beginning other) {
      return other != null
          && createdAt.equals(other.createdAt)
          && Objects.equals(nonce, other.nonce);
    }
  }

  /// Adds a checksum, which release 0.4 and older ignore.
  static byte[] write(Object file) throws IOException {
    var tree = (ObjectNode) MAPPER.readTree(MAPPER.writeValueAsBytes(file));
    return MAPPER.writeValueAsBytes(tree.put(CHECKSUM, checksum(tree)));
  }

  /// Of the JSON without white space, with the fields that this release does not know.
  private static String checksum(JsonNode tree) {
    var crc = new CRC32C();
    crc.update(tree.toString().getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /// @param location for people
  /// @throws DamagedBackupException if it is damaged or of a newer version; the message says so
  static <T> T read(byte[] content, Class<T> type, String location) throws DamagedBackupException {
    try {
      if (!(MAPPER.readTree(content) instanceof ObjectNode tree))
        throw damaged(location, "it is no JSON object");
      JsonNode checksum = tree.remove(CHECKSUM);
      if (checksum != null && !checksum.asText().equals(checksum(tree)))
        throw damaged(location, "it does not match its checksum");
      int format = tree.path("format").asInt();
      int newest = type == PartitionManifest.class ? PartitionManifest.SHARING_FORMAT : FORMAT;
      if (format < FORMAT) throw damaged(location, "it names no format");
      if (format <= newest) return MAPPER.treeToValue(tree, type);
      throw new DamagedBackupException(
          "Expected format %d in %s, but it is %d: a newer version wrote it. Use that version"
              .formatted(newest, location, format),
          false);
    } catch (DamagedBackupException e) {
      throw e;
    } catch (IOException e) {
      throw damaged(
          location, e instanceof JacksonException json ? json.getOriginalMessage() : e.toString());
    }
  }

  static DamagedBackupException damaged(String location, String reason) {
    return new DamagedBackupException(
        "Expected %s to describe a backup, but it is damaged: %s".formatted(location, reason),
        false);
  }
}
