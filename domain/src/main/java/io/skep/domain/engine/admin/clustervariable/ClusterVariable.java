package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.json.JsonObject;

/// A variable that the expressions of all processes can read, such as the address of a service.
///
/// @param tenantId the tenant whose processes see the variable; empty for all tenants
/// @param value canonical JSON text
/// @param holdsSecrets whether secret references in its strings take effect when an input mapping
///   reads the variable
/// @param metadata strings and numbers for searches; expressions do not see them
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ClusterVariable(
    long key,
    String name,
    String tenantId,
    byte[] value,
    boolean holdsSecrets,
    JsonObject metadata) {

  /// Creates a variable without secrets and metadata.
  public ClusterVariable(long key, String name, String tenantId, byte[] value) {
    this(key, name, tenantId, value, false, JsonObject.empty());
  }

  /// Whether the variable has neither secrets nor metadata, which logic version 7 introduced.
  public boolean isPlain() {
    return !holdsSecrets && metadata.isEmpty();
  }

  boolean is(String name, String tenantId) {
    return this.name.equals(name) && this.tenantId.equals(tenantId);
  }
}
