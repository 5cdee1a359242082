package io.skep.adapter.rest.document;

import io.skep.domain.json.JsonObject;

/// What is known of a document.
///
/// @param contentHash SHA-256 of its content, in hexadecimal digits
/// @param expiresAtMs epoch milliseconds; [Long#MAX_VALUE] if it stays
/// @param processDefinitionId of the process that it belongs to; empty if it belongs to none
/// @param processInstanceKey likewise, 0 if there is none
/// @param properties the user's own
record Document(
    String id,
    String contentHash,
    String contentType,
    String fileName,
    long size,
    long expiresAtMs,
    String processDefinitionId,
    long processInstanceKey,
    JsonObject properties) {

  boolean hasExpired(long nowMs) {
    return expiresAtMs <= nowMs;
  }
}
