package io.skep.domain.engine.process.businessid;

import io.skep.domain.cluster.Routing;
import java.util.List;

/// A business ID that is in use, as its home partition stores it.
///
/// @param holders how many instances hold the ID or are about to. Exceeds 1 only through migrations
///   and instances from before uniqueness was switched on
/// @param waiters buffered messages that start an instance when the ID is free, oldest first
public record Claim(UniqueId id, int holders, List<Waiter> waiters) {

  /// A buffered message that waits for the ID.
  ///
  /// @param deadlineMs the end of its time to live, epoch milliseconds
  /// @param publishedAtMs epoch milliseconds; 0 if it began to wait before logic version 11
  /// @param slot the slot of its correlation key; 0 before the first slot move
  public record Waiter(long messageKey, long deadlineMs, long publishedAtMs, int slot) {

    Waiter in(int locatedSlot) {
      return new Waiter(messageKey, deadlineMs, publishedAtMs, locatedSlot);
    }

    /// Whether this message is known to be newer. Keys have an order only within a partition.
    boolean isNewerThan(Waiter other) {
      if (publishedAtMs != other.publishedAtMs) return publishedAtMs > other.publishedAtMs;
      return Routing.ofKey(messageKey) == Routing.ofKey(other.messageKey)
          && messageKey > other.messageKey;
    }
  }

  /// The waiters that have not expired.
  List<Waiter> waitersAt(long nowMs) {
    return waiters.stream().filter(waiter -> waiter.deadlineMs() > nowMs).toList();
  }
}
