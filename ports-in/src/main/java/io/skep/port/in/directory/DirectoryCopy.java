package io.skep.port.in.directory;

import io.skep.domain.directory.Directory;
import io.skep.port.in.NodeStatus.Check;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// This process's copy of the directory (the identity data), which follows the changes on the first
/// partition within a second. The default methods describe a process that keeps no copy.
public interface DirectoryCopy {
  DirectoryCopy NONE = new DirectoryCopy() {};

  /// Starts following changes. Does not block.
  default void start() {}

  default void stop() {}

  /// Returns the same object until the directory changes; `null` before the first copy arrives, and
  /// when the last copy is too old to be trusted.
  default @Nullable Directory current() {
    return null;
  }

  /// Returns the last value of [#current], however old; `null` before the first copy. Do not use it
  /// to check permissions.
  default @Nullable Directory last() {
    return current();
  }

  /// Whether callers are known to depend on the directory, judging by the configuration or by the
  /// contents of a copy.
  default boolean isNeeded() {
    return false;
  }

  /// Whether this process keeps a copy but has not received one yet, so that it cannot know whether
  /// callers depend on the directory.
  default boolean awaitsFirstCopy() {
    return false;
  }

  /// Whether callers depend on the directory, or this process cannot know yet that they do not.
  default boolean mayBeNeeded() {
    return isNeeded() || awaitsFirstCopy();
  }

  /// Completes when the copy contains all changes made before this call, or when fetching them has
  /// failed. Never completes exceptionally.
  default CompletionStage<Void> refresh() {
    return CompletableFuture.completedFuture(null);
  }

  /// Runs a listener after each change of [#current].
  ///
  /// @param listener must not block; is never removed
  default void onChange(Runnable listener) {}

  /// Milliseconds since a needed copy was last confirmed; 0 unless the last attempt has failed.
  default long outageMs() {
    return 0;
  }

  /// What keeps this process from being ready; empty if nothing does.
  default List<Check> readiness() {
    return List.of();
  }

  /// What is wrong with the copy; empty if nothing is.
  default List<Check> health() {
    return List.of();
  }
}
