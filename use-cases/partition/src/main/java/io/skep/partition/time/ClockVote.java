package io.skep.partition.time;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/// A snapshot of the other brokers' clocks, from which [GuardedClock] determines the time of the
/// majority. All times are offsets as in [PeerClock].
///
/// @param brokers the number of brokers in the cluster, including this one
/// @param peers the clocks of the other brokers that have answered recently
record ClockVote(int brokers, List<PeerClock> peers) {
  static boolean agree(long oneMs, long otherMs) {
    return Math.abs(oneMs - otherMs) <= GuardedClock.TOLERANCE_MS;
  }

  /// Whether a majority of the system clocks shows the time of this broker's.
  boolean isShownByMajority(long system) {
    return isMajority(1 + count(system, PeerClock::system));
  }

  /// Whether other brokers use the time of this broker's system clock, and form a majority with it.
  boolean isUsedByMajority(long system) {
    int others = count(system, PeerClock::vote);
    return others > 0 && isMajority(1 + others);
  }

  /// The time of a majority that does not include this broker.
  OptionalLong ofOthers() {
    return peers.stream()
        .mapToLong(PeerClock::vote)
        .filter(time -> isMajority(count(time, PeerClock::vote)))
        .min();
  }

  /// The earliest time of a broker that a majority has confirmed before.
  OptionalLong earliestConfirmed() {
    return peers.stream().filter(PeerClock::isConfirmed).mapToLong(PeerClock::trusted).min();
  }

  /// The earliest of all system clocks, or `time` if that is earlier.
  long earliest(long time) {
    return peers.stream().mapToLong(PeerClock::system).reduce(time, Math::min);
  }

  private int count(long time, ToLongFunction<PeerClock> clock) {
    return (int) peers.stream().filter(peer -> agree(clock.applyAsLong(peer), time)).count();
  }

  private boolean isMajority(int count) {
    return count > brokers / 2;
  }
}
