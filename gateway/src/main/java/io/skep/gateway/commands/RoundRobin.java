package io.skep.gateway.commands;

import io.skep.port.out.Clock;
import java.util.concurrent.atomic.AtomicLong;

/// Whose turn it is for a command that any partition may take. One after the other gets one, but
/// while commands come fast each gets a run of them: replication costs by entry, and a run shares
/// one. Safe for any thread; a race only moves the end of a run.
final class RoundRobin {
  /// So many commands in a row go to one partition while they come fast.
  static final int RUN = 32;

  /// They come fast if so many come within a second.
  static final int MANY = 1024;

  private static final long SECOND_NANOS = 1_000_000_000;

  private final Clock clock;
  private final AtomicLong commands = new AtomicLong();
  private volatile long countedSinceNanos;
  private volatile boolean fast;

  RoundRobin(Clock clock) {
    this.clock = clock;
  }

  /// The turn of the next command, for [io.skep.domain.cluster.Routing#ofTurn].
  long next() {
    long number = commands.getAndIncrement();
    if (number % MANY == 0) {
      long now = clock.nanoTime();
      fast = number > 0 && now - countedSinceNanos < SECOND_NANOS;
      countedSinceNanos = now;
    }
    return fast && clock.nanoTime() - countedSinceNanos < SECOND_NANOS ? number / RUN : number;
  }
}
