package io.skep.gateway.commands;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.gateway.commands.PartitionChoice.InTurn;
import io.skep.gateway.commands.StickyPartitions.Streak;
import io.skep.port.out.Clock;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Whose turn it is for a command that any partition may take. One after the other gets one, but
/// while commands come fast each gets a run of them: replication costs by entry, and a run shares
/// one. [StickyPartitions] joins the runs of one broker. Safe for any thread; a race only moves the
/// end of a run.
final class RoundRobin {
  /// So many commands in a row go to one partition while they come fast.
  static final int RUN = 32;

  /// They come fast if so many come within [#FAST_NANOS].
  static final int MANY = 1024;

  /// Long enough that a broker with many partitions reaches the rate without runs.
  private static final long FAST_NANOS = 4_000_000_000L;

  /// A partition is at most so many runs ahead of its share.
  static final int MAX_SURPLUS = 8;

  /// It may be one run ahead for each so many runs of its share so far.
  private static final int RUNS_PER_SURPLUS = 8;

  private final Clock clock;
  private final AtomicLong commands = new AtomicLong();
  private final StickyPartitions sticky = new StickyPartitions();
  private volatile long countedSinceNanos;
  private volatile boolean fast;

  /// Takes the current run; `null` if the partition whose turn it is has no leader.
  private volatile @Nullable Streak streak;

  RoundRobin(Clock clock) {
    this.clock = clock;
  }

  /// The partitions to try for the next command.
  InTurn next(Topology topology) {
    long number = commands.getAndIncrement();
    if (number % MANY == 0) {
      long now = clock.nanoTime();
      fast = number > 0 && now - countedSinceNanos < FAST_NANOS;
      countedSinceNanos = now;
    }
    if (!fast || clock.nanoTime() - countedSinceNanos >= FAST_NANOS)
      return new InTurn(number, null);
    long run = number / RUN;
    boolean isFirst = number % RUN == 0;
    Streak current = isFirst ? begin(run, topology) : streak;
    if (current == null) return new InTurn(run, null);
    return new InTurn(current.partitionId - 1, isFirst ? current : null);
  }

  private @Nullable Streak begin(long run, Topology topology) {
    int count = topology.openPartitionCount();
    Streak next = null;
    if (count > 1) {
      int maxSurplus = (int) Math.min(MAX_SURPLUS, run / count / RUNS_PER_SURPLUS);
      next = sticky.assign(topology, new Routing(count).ofTurn(run), maxSurplus);
    }
    streak = next;
    return next;
  }
}
