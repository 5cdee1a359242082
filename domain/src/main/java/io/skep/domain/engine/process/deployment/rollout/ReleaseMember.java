package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.process.deployment.ResourceKind;
import org.jspecify.annotations.Nullable;

/// A version that a deployment has created.
///
/// @param kind `null` for a process
/// @param key of the process definition, the decision requirements, the form or the file
/// @param isDefault whether it is the newest version that is not withheld
/// @param otherVersion the default version, or for the default the one that it has replaced; 0 if
///   there is none
/// @param otherKey the key of that version, or 0
public record ReleaseMember(
    @Nullable ResourceKind kind,
    String tenantId,
    String id,
    int version,
    long key,
    boolean isDefault,
    int otherVersion,
    long otherKey) {

  public boolean isProcess() {
    return kind == null;
  }

  /// Whether a newer version is the default.
  public boolean isSuperseded() {
    return otherVersion > version;
  }

  /// Whether it is a process that shares its new instances with a default version in a rollout.
  public boolean needsRollout() {
    return kind == null && !isDefault && otherKey != 0;
  }

  /// Whether both are versions of the same process or file.
  public boolean hasIdOf(ReleaseMember other) {
    return kind == other.kind && id.equals(other.id) && tenantId.equals(other.tenantId);
  }

  /// Its name in a message, such as `process 'order'`.
  public String label() {
    return "%s '%s'".formatted(kind == null ? "process" : kind.label(), id);
  }
}
