package io.skep.partition.log;

/// A result of a log entry that is visible outside the replica, and so waits for the commit.
@FunctionalInterface
public interface Effect {
  /// Performs the effect, after the entry is committed.
  void release();

  /// Called instead of [#release] if the entry may be lost, to notify a waiting client.
  default void withdraw() {}
}
