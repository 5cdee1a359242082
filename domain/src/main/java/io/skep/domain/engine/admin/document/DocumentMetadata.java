package io.skep.domain.engine.admin.document;

import io.skep.domain.json.JsonObject;

/// The metadata that a client sends with a document.
///
/// @param fileName empty if the uploader gave none
/// @param expiresAtMs epoch milliseconds; [#NEVER] if the document does not expire
/// @param processDefinitionId the process that the document belongs to; empty if there is none
/// @param processInstanceKey the instance that the document belongs to; 0 if there is none
/// @param properties custom properties of the uploader
public record DocumentMetadata(
    String contentType,
    String fileName,
    long expiresAtMs,
    String processDefinitionId,
    long processInstanceKey,
    JsonObject properties) {

  /// The expiry time of a document that does not expire.
  public static final long NEVER = Long.MAX_VALUE;

  /// The total length of the fields whose size the uploader controls, in characters.
  long length() {
    return (long) contentType.length()
        + fileName.length()
        + processDefinitionId.length()
        + properties.text().length;
  }
}
