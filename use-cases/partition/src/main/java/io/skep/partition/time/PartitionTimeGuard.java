package io.skep.partition.time;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.log.PartitionClock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Keeps a leader that has just started from writing a wrong time into its partition's log, and
/// from firing timers by it.
public final class PartitionTimeGuard implements LeaderDuty {
  /// How long a new leader waits for the first comparison of its broker's clock.
  private static final long COMPARISON_MS = 3_000;

  /// The same if the clock is far ahead of the partition's last entry.
  private static final long LONG_COMPARISON_MS = 15_000;

  private static final long RETRY_MS = 100;

  private final GuardedClock broker;
  private final PartitionClock partition;
  private final Scheduler scheduler;
  private final BooleanSupplier hasTestClock;
  private final AtomicBoolean isResetting = new AtomicBoolean();
  private volatile boolean isLeading;
  private volatile boolean isWaiting;
  private volatile int retractions;

  /// Of the last log entry before this leadership, epoch milliseconds.
  private long lastKnownMs;

  private long leadsSinceMs;

  /// @param hasTestClock whether a test has moved the time of processes
  public PartitionTimeGuard(
      GuardedClock broker,
      PartitionClock partition,
      Scheduler scheduler,
      BooleanSupplier hasTestClock) {
    this.hasTestClock = hasTestClock;
    this.broker = broker;
    this.partition = partition;
    this.scheduler = scheduler;
  }

  @Override
  public synchronized void prepare(Engine engine) {
    lastKnownMs = engine.nowMs();
    leadsSinceMs = broker.monotonicMs();
    isResetting.set(false);
    isWaiting = true;
    isLeading = true;
    var _ = endWait();
  }

  @Override
  public void start(Engine engine) {}

  @Override
  public synchronized void stop() {
    isLeading = false;
    isWaiting = false;
  }

  /// Whether entries may be written. Commands wait in the sequencer until then.
  public boolean allowsEntries() {
    return !isWaiting;
  }

  /// Allows entries if the clock has been compared, or the leader has waited long enough.
  ///
  /// @return whether this call has ended the wait
  public synchronized boolean endWait() {
    if (!isWaiting) return false;
    long patienceMs = broker.isLongAfter(lastKnownMs) ? LONG_COMPARISON_MS : COMPARISON_MS;
    if (!broker.isCompared() && broker.monotonicMs() - leadsSinceMs < patienceMs) return false;
    broker.compareWithLog(lastKnownMs);
    retractions = broker.retractions();
    // It may have been read while the broker's time was wrong.
    partition.restartFrom(lastKnownMs);
    isWaiting = false;
    return true;
  }

  /// Sets the partition's time back if the broker has used a time that turned out to be wrong.
  public void undoRetractedTime(DueTrigger.Proposer proposer) {
    int count = broker.retractions();
    if (!isLeading || isWaiting || count == retractions) return;
    if (!isResetting.compareAndSet(false, true)) return;
    proposer.propose(
        new ResetTime(),
        _ -> {
          retractions = count;
          isResetting.set(false);
        });
  }

  /// Wraps the proposer of due timers, job timeouts and message expiries, so that these wait while
  /// the time is in doubt.
  public DueTrigger.Proposer delaying(DueTrigger.Proposer proposer) {
    return (command, listener) -> proposeWhenSure(proposer, command, listener);
  }

  private void proposeWhenSure(
      DueTrigger.Proposer proposer, Command command, Reply.Listener listener) {
    boolean isInDoubt = isWaiting || broker.delaysTimers() || broker.retractions() != retractions;
    if (isLeading && isInDoubt && !hasTestClock.getAsBoolean())
      scheduler.schedule(RETRY_MS, () -> proposeWhenSure(proposer, command, listener));
    else proposer.propose(command, listener);
  }

  /// The time by which history expires, epoch milliseconds. A partition whose time is ahead deletes
  /// nothing early.
  public long retentionMs() {
    return isWaiting ? 0 : Math.min(partition.nowMs(), broker.settledMs());
  }

  /// How far the partition's time is ahead of the broker's, milliseconds; 0 on a follower.
  public long aheadMs() {
    return isLeading && !isWaiting ? Math.max(0, partition.nowMs() - broker.nowMs()) : 0;
  }
}
