package io.skep.domain.engine.process.job.quota;

import java.util.Arrays;
import java.util.function.IntPredicate;

/// Records which group got the last job of each priority, as pairs of a priority and a group, the
/// most recent first. See [ShareLease#lastGroups].
final class GroupTurns {
  static final long[] NONE = {};

  /// Bounds the size of the state. A priority that is dropped starts with its first group again.
  private static final int MAX_PRIORITIES = 100;

  private GroupTurns() {}

  /// The group that got the last job of a priority, or 0 if none is recorded.
  static long last(long[] turns, int priority) {
    for (int i = 0; i < turns.length; i += 2) if (turns[i] == priority) return turns[i + 1];
    return 0;
  }

  /// The turns after a group got a job. Drops the other priorities that have no waiting jobs.
  static long[] after(long[] turns, int priority, long group, IntPredicate hasWaitingJobs) {
    long[] next = new long[Math.min(turns.length + 2, 2 * MAX_PRIORITIES)];
    next[0] = priority;
    next[1] = group;
    int length = 2;
    for (int i = 0; i < turns.length && length < next.length; i += 2) {
      if (turns[i] == priority || !hasWaitingJobs.test((int) turns[i])) continue;
      next[length++] = turns[i];
      next[length++] = turns[i + 1];
    }
    return Arrays.copyOf(next, length);
  }
}
