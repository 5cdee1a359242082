package io.skep.domain.engine.admin.document;

import io.skep.domain.json.JsonObject;

/// The metadata that a client gives with a document.
///
/// @param fileName empty if the uploader gave none
/// @param expiresAtMs epoch milliseconds; [#NEVER] if it stays
/// @param processDefinitionId of the process that it belongs to; empty if it belongs to none
/// @param processInstanceKey likewise, 0 if there is none
/// @param properties the user's own
public record DocumentMetadata(
    String contentType,
    String fileName,
    long expiresAtMs,
    String processDefinitionId,
    long processInstanceKey,
    JsonObject properties) {

  /// When a document expires that stays.
  public static final long NEVER = Long.MAX_VALUE;

  /// How much of it is of the uploader's choosing, in characters.
  long length() {
    return (long) contentType.length()
        + fileName.length()
        + processDefinitionId.length()
        + properties.text().length;
  }
}
