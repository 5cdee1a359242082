package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.json.JsonObject;

/// A variable that the expressions of all processes can read, such as the address of a service.
///
/// @param tenantId whose processes see it; empty for all
/// @param value canonical JSON text
/// @param holdsSecrets whether references to secrets in its texts count when an input mapping reads
///   it
/// @param metadata texts and numbers to search it by; expressions do not see them
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record ClusterVariable(
    long key,
    String name,
    String tenantId,
    byte[] value,
    boolean holdsSecrets,
    JsonObject metadata) {

  /// One without secrets and metadata.
  public ClusterVariable(long key, String name, String tenantId, byte[] value) {
    this(key, name, tenantId, value, false, JsonObject.empty());
  }

  /// Whether it has nothing that came with logic version 7.
  public boolean isPlain() {
    return !holdsSecrets && metadata.isEmpty();
  }

  boolean is(String name, String tenantId) {
    return this.name.equals(name) && this.tenantId.equals(tenantId);
  }
}
