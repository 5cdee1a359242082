package io.skep.port.in;

import java.util.concurrent.CompletionStage;

/// Checks on all partitions whether a process version is in use. The engine that deletes a version
/// knows only the instances of its own partition.
@FunctionalInterface
public interface VersionUse {

  /// Fails with a [io.skep.port.in.query.ReadingException] whose reply is `INVALID_STATE` if the
  /// version has running instances, and as [io.skep.port.in.query.Queries] do if that cannot be
  /// checked. Succeeds for the key of anything else, and for a version that the caller may not
  /// delete.
  CompletionStage<Void> requireUnused(long resourceKey, TenantScope scope);
}
