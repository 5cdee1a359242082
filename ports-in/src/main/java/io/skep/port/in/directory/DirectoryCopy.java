package io.skep.port.in.directory;

import io.skep.domain.directory.Directory;
import io.skep.port.in.NodeStatus.Check;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// This process' copy of the directory, which follows the first partition within a second. The
/// default methods are those of a process that keeps none.
public interface DirectoryCopy {
  DirectoryCopy NONE = new DirectoryCopy() {};

  /// Begins to follow. Does not wait.
  default void start() {}

  default void stop() {}

  /// The same object until the directory changes; `null` before the first copy, and when the last
  /// one is too old to count.
  default @Nullable Directory current() {
    return null;
  }

  /// The last that [#current] has been, however old; `null` before the first. Not for rights.
  default @Nullable Directory last() {
    return current();
  }

  /// Whether callers are known to depend on the directory, by the configuration or by what a copy
  /// has had in it.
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

  /// Completes when the copy has all that was changed before this call, or when that has failed.
  /// Never fails itself.
  default CompletionStage<Void> refresh() {
    return CompletableFuture.completedFuture(null);
  }

  /// Runs a listener after each change of [#current].
  ///
  /// @param listener must not wait; is kept for good
  default void onChange(Runnable listener) {}

  /// Milliseconds since a copy that is needed was last confirmed; 0 unless the last try has failed.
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
