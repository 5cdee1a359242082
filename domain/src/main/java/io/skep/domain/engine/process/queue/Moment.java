package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Turn;

/// When a cause has arrived, or has occurred. Causes run in this order.
///
/// @param atMs epoch milliseconds
/// @param key orders the causes of one millisecond
/// @param isAfterKey whether the cause has no key, and came when this was the partition's last one
public record Moment(long atMs, long key, boolean isAfterKey) implements Comparable<Moment> {
  /// For the rest of the current cause, which comes before all others.
  public static final Moment FIRST = new Moment(0, 0, false);

  /// The moment of the turn's current step.
  public static Moment now(Turn turn) {
    return new Moment(turn.nowMs(), turn.lastKey(), true);
  }

  public boolean isAfter(Moment other) {
    return compareTo(other) > 0;
  }

  /// The later of the two.
  public Moment notBefore(Moment other) {
    return isAfter(other) ? this : other;
  }

  @Override
  public int compareTo(Moment other) {
    if (atMs != other.atMs) return Long.compare(atMs, other.atMs);
    return key != other.key
        ? Long.compare(key, other.key)
        : Boolean.compare(isAfterKey, other.isAfterKey);
  }
}
