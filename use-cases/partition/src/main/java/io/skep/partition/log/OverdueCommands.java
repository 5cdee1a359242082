package io.skep.partition.log;

import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/// Refuses clients' commands that have waited for the log until their timeout. Running them would
/// prolong a stall, together with the retries of their callers.
///
/// Only commands that backpressure could have refused are dropped, and with the same reason. So
/// gateways of every release, command numbers and idempotency keys already handle the refusal.
/// Cancellations, job completions and the commands of members always run.
@NullMarked
public final class OverdueCommands {
  /// How often waiting commands are checked.
  static final long CHECK_MS = 50;

  /// How long before its timeout a command is refused at most, so that the refusal arrives in time.
  static final long MAX_EARLY_MS = 250;

  /// A command is refused early only if it has waited this many times as long as it has left.
  private static final int WAITED_PER_LEFT = 10;

  private final int partitionId;
  private final Clock clock;
  private final Scheduler scheduler;
  private final PartitionMetrics metrics;
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

  /// @param clock the one that has stamped the arrivals
  public OverdueCommands(
      int partitionId, Clock clock, Scheduler scheduler, PartitionMetrics metrics) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.scheduler = scheduler;
    this.metrics = metrics;
  }

  /// Schedules a check, unless one is scheduled or the command cannot become overdue.
  void watch(Pending pending, Runnable check) {
    if (isCheckScheduled.get() || leftMs(pending) == Long.MAX_VALUE) return;
    if (!isCheckScheduled.compareAndSet(false, true)) return;
    scheduler.schedule(
        CHECK_MS,
        () -> {
          isCheckScheduled.set(false);
          check.run();
        });
  }

  boolean isOverdue(Pending pending) {
    long leftMs = leftMs(pending);
    return leftMs <= MAX_EARLY_MS && leftMs <= waitedMs(pending) / WAITED_PER_LEFT;
  }

  void refuse(Pending pending) {
    metrics.overdue(partitionId);
    pending.refuse(
        Reply.Reason.RESOURCE_EXHAUSTED,
        "Expected partition %d to start the command within the request's timeout, but it was still waiting after %d ms. The command did not run: try again later"
            .formatted(partitionId, waitedMs(pending)),
        -1);
  }

  private static long leftMs(Pending pending) {
    boolean mayBeDropped =
        pending.limited() && !pending.isOwn() && pending.command().kind().isOfClients();
    return mayBeDropped ? pending.listener().leftMs() : Long.MAX_VALUE;
  }

  private long waitedMs(Pending pending) {
    return (clock.nanoTime() - pending.arrivedNanos()) / 1_000_000;
  }
}
