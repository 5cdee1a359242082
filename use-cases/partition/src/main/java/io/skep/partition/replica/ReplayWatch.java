package io.skep.partition.replica;

import io.skep.port.out.PartitionLog.Progress;

/// Decides whether a follower is too far behind in applying its log to be given leadership. It
/// could not take commands until it has applied the log. Not thread-safe.
final class ReplayWatch {
  private static final long MAX_UNAPPLIED_ENTRIES = 1_000;

  private final long appliedAtStart;
  private boolean isStarting;
  private long committedAtLastCheck = -1;

  /// @param start the progress when the log was opened
  ReplayWatch(Progress start) {
    appliedAtStart = start.appliedIndex();
    isStarting = start.term() > 0;
  }

  /// To be called once a second.
  ///
  /// After a restart even a few entries can take many seconds, because a new JVM has to parse their
  /// models. The follower is then behind until it applies entries within one check.
  boolean isBehind(Progress now) {
    // A follower learns from the leader what is committed.
    if (isStarting && now.committedIndex() > appliedAtStart) {
      long due = committedAtLastCheck < 0 ? now.committedIndex() : committedAtLastCheck;
      committedAtLastCheck = now.committedIndex();
      isStarting = now.appliedIndex() < due;
      if (isStarting) return true;
    }
    return now.committedIndex() - now.appliedIndex() > MAX_UNAPPLIED_ENTRIES;
  }
}
