package io.skep.domain.engine.process.deployment.rollout;

import java.util.List;

/// Which periods of a rollout a partition counts, and when it reports them. Times are epoch
/// milliseconds by the leader's clock.
///
/// @param periods oldest first
/// @param isChanged whether a count has changed since the last review
/// @param changedAtMs when `isChanged` was last set
/// @param dueAtMs of the next review; [Long#MAX_VALUE] if none is needed
/// @param sentNumber the message number of a report that partition 1 may not have acknowledged; 0
///   if there is none
/// @param sentAtMs when that report was sent
public record GuardWatch(
    long rolloutId,
    List<GuardPeriod> periods,
    boolean isChanged,
    long changedAtMs,
    long dueAtMs,
    long sentNumber,
    long sentAtMs) {

  static GuardWatch empty(long rolloutId) {
    return new GuardWatch(rolloutId, List.of(), false, 0, Long.MAX_VALUE, 0, 0);
  }

  GuardWatch counting(List<GuardPeriod> all) {
    return new GuardWatch(
        rolloutId, List.copyOf(all), isChanged, changedAtMs, dueAtMs, sentNumber, sentAtMs);
  }

  GuardWatch changed(long nowMs, long reviewAtMs) {
    return new GuardWatch(
        rolloutId, periods, true, nowMs, Math.min(dueAtMs, reviewAtMs), sentNumber, sentAtMs);
  }

  GuardWatch reviewed(long nextAtMs) {
    return new GuardWatch(rolloutId, periods, false, changedAtMs, nextAtMs, sentNumber, sentAtMs);
  }

  GuardWatch sent(long number, long nowMs) {
    return new GuardWatch(rolloutId, periods, isChanged, changedAtMs, dueAtMs, number, nowMs);
  }
}
