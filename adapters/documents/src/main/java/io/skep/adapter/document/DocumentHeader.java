package io.skep.adapter.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.document.DamagedContentException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The header of a document file: its first line, a JSON object that describes the content.
final class DocumentHeader {
  private static final byte[] NULL = "null".getBytes(UTF_8);
  private static final int FINGERPRINT_DIGITS = 16;

  private DocumentHeader() {}

  /// @param linkKey of the directory
  static Document read(String id, byte[] line, String linkKey) throws DamagedContentException {
    try {
      JsonObject fields = JsonObject.parse(line);
      String expiresAt = text(fields, "expiresAt", "");
      byte[] properties = value(fields, "customProperties");
      var metadata =
          new DocumentMetadata(
              text(fields, "contentType", ""),
              text(fields, "fileName", ""),
              expiresAt.isEmpty()
                  ? DocumentMetadata.NEVER
                  : Instant.parse(expiresAt).toEpochMilli(),
              text(fields, "processDefinitionId", ""),
              Long.parseLong(text(fields, "processInstanceKey", "0")),
              properties == null ? JsonObject.empty() : JsonObject.parse(properties));
      long size = Long.parseLong(text(fields, "size", ""));
      String tenants = text(fields, "tenantIds", "");
      return new Document(
          id,
          new Content(id + DirectoryFiles.ENDING, size, text(fields, "contentHash", "")),
          metadata,
          tenants.isEmpty() ? List.of() : List.of(tenants.split(",", -1)),
          List.of(new Document.Origin(fingerprint(id, line), linkKey)));
    } catch (RuntimeException e) {
      throw new DamagedContentException(
          "Expected '%s%s' to begin with a line of metadata, but: %s"
              .formatted(id, DirectoryFiles.ENDING, e.getMessage()));
    }
  }

  private static long fingerprint(String id, byte[] line) {
    String hash = new ContentDigest().add((id + "/").getBytes(UTF_8)).add(line).hash();
    return Long.parseUnsignedLong(hash.substring(0, FINGERPRINT_DIGITS), 16);
  }

  /// `null` if there is none.
  private static byte @Nullable [] value(JsonObject fields, String name) {
    int at = fields.indexOf(name);
    return at < 0 || Arrays.equals(fields.value(at), NULL) ? null : fields.value(at);
  }

  /// A text, or the digits of a number.
  private static String text(JsonObject fields, String name, String otherwise) {
    byte[] value = value(fields, name);
    if (value == null) return otherwise;
    return value[0] == '"' ? Json.unquote(value) : new String(value, UTF_8);
  }
}
