package io.skep.gateway.commands;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.gateway.commands.PartitionChoice.InTurn;
import io.skep.gateway.commands.StickyPartitions.Streak;
import io.skep.port.out.Clock;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Chooses the partition for a command that any partition can take, in round-robin order. At a high
/// rate, each partition gets a run of consecutive commands, because replication costs per log entry
/// and a run shares one. [StickyPartitions] combines the runs of one broker. Thread-safe; a race
/// only moves the end of a run.
final class RoundRobin {
  /// The number of consecutive commands for one partition at a high rate.
  static final int RUN = 32;

  /// The rate is high if this many commands arrive within [#FAST_NANOS].
  static final int MANY = 1024;

  /// Long enough that a broker with many partitions reaches the rate without runs.
  private static final long FAST_NANOS = 4_000_000_000L;

  /// The most runs by which a partition may be ahead of its share.
  static final int MAX_SURPLUS = 8;

  /// A partition may be ahead by one run for every this many runs of its share so far.
  private static final int RUNS_PER_SURPLUS = 8;

  private final Clock clock;
  private final AtomicLong commands = new AtomicLong();
  private final StickyPartitions sticky = new StickyPartitions();
  private volatile long countedSinceNanos;
  private volatile boolean fast;

  /// Receives the current run; `null` if the partition whose turn it is has no leader.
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
