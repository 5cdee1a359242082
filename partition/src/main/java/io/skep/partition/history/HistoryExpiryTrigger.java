package io.skep.partition.history;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryRetention;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Proposes what the history of a partition need not keep any more, and when it closes a segment,
/// while this broker leads it. The log gets an entry only if something is due.
public final class HistoryExpiryTrigger implements LeaderDuty {
  private static final long LOOK_MS = 1_000;

  /// The time between two regular looks of a broker, whose partitions take turns. A look takes some
  /// milliseconds even if it finds nothing.
  private static final long BROKER_LOOK_MS = 250;

  /// With more partitions than this, a broker looks more often, so that none waits over 30 s.
  private static final int MAX_TURNS = 120;

  /// The pause while there is more to drop, in which the history is written.
  private static final long AGAIN_MS = 100;

  /// A pause is so many times as long as the look before it, at least.
  private static final int PAUSE_PER_LOOK = 30;

  /// After so many looks without a new record, only one in so many is made.
  private static final int IDLE_LOOKS = 5;

  private final int partitionId;
  private final Scheduler scheduler;
  private final OperatorLog operatorLog;
  private final Optional<HistoryRetention> retention;
  private final DueTrigger.Proposer proposer;
  private final LongSupplier position;

  /// Whether the history follows the log. One that does not may still have what was deleted.
  private final BooleanSupplier isReady;

  private final LongSupplier nowMs;

  /// `null` while another broker leads.
  private volatile @Nullable Lead lead;

  /// @param position of the last record that was applied
  /// @param nowMs the time by which history expires, epoch milliseconds
  public HistoryExpiryTrigger(
      int partitionId,
      Scheduler scheduler,
      OperatorLog operatorLog,
      Optional<HistoryRetention> retention,
      DueTrigger.Proposer proposer,
      LongSupplier position,
      LongSupplier nowMs,
      BooleanSupplier isReady) {
    this.isReady = isReady;
    this.partitionId = partitionId;
    this.scheduler = scheduler;
    this.operatorLog = operatorLog;
    this.retention = retention;
    this.proposer = proposer;
    this.position = position;
    this.nowMs = nowMs;
  }

  @Override
  public void start(Engine engine) {
    lead = retention.map(Lead::new).orElse(null);
    Lead begun = lead;
    if (begun != null) begun.pause(begun.firstPauseMs());
  }

  @Override
  public void stop() {
    lead = null;
  }

  /// The looks of one time of leading. One step follows the other, on whatever thread.
  private final class Lead {
    private final HistoryRetention retention;

    /// The position of the last command.
    private final AtomicLong expiredAt = new AtomicLong();

    /// Whether a command to close a segment is on its way. Expiry does not wait for it, because it
    /// is held back while the disk is full, and until all brokers are upgraded.
    private volatile boolean isClosing;

    private long seen;
    private int idleLooks;
    private boolean hasFailed;

    Lead(HistoryRetention retention) {
      this.retention = retention;
    }

    /// Spreads the partitions' looks over the interval.
    long firstPauseMs() {
      return LOOK_MS + (partitionId - 1) * BROKER_LOOK_MS % (intervalMs() - LOOK_MS + 1);
    }

    private long intervalMs() {
      return Math.max(LOOK_MS, Math.min(retention.partitionCount(), MAX_TURNS) * BROKER_LOOK_MS);
    }

    void pause(long ms) {
      if (lead == this) scheduler.schedule(ms, this::look);
    }

    private void look() {
      if (lead != this) return;
      if (!isReady.getAsBoolean()) {
        pause(LOOK_MS);
        return;
      }
      long now = position.getAsLong();
      idleLooks = now == seen ? idleLooks + 1 : 0;
      seen = now;
      if (idleLooks > IDLE_LOOKS && idleLooks % IDLE_LOOKS != 0) {
        pause(LOOK_MS);
        return;
      }
      boolean mayClose = !isClosing;
      var _ =
          retention
              .due(partitionId, expiredAt.get(), nowMs.getAsLong())
              .whenComplete((due, failure) -> found(due, failure, mayClose));
    }

    private void found(HistoryRetention.Due due, Throwable failure, boolean mayClose) {
      if (lead != this) return;
      if (failure != null) {
        if (!hasFailed)
          operatorLog.warn(
              "Partition %d cannot delete expired history yet: %s"
                  .formatted(partitionId, failure.getMessage()));
        hasFailed = true;
        pause(LOOK_MS);
        return;
      }
      hasFailed = false;
      long pauseMs =
          due.isMore() ? AGAIN_MS : Math.max(intervalMs(), PAUSE_PER_LOOK * due.tookMs());
      Runnable rest =
          () -> {
            if (mayClose && due.segmentBeforeMs() != 0) close(due.segmentBeforeMs());
            pause(pauseMs);
          };
      if (due.expiry().isEmpty()) rest.run();
      else propose(new HistoryCommand.ExpireHistory(due.expiry()), rest);
    }

    private void close(long beforeMs) {
      isClosing = true;
      propose(new HistoryCommand.CloseHistorySegment(beforeMs), () -> isClosing = false);
    }

    private void propose(HistoryCommand command, Runnable then) {
      proposer.propose(
          command,
          reply -> {
            if (reply instanceof Reply.Answered(Answer.Done(long at)))
              expiredAt.accumulateAndGet(at, Math::max);
            if (lead == this) then.run();
          });
    }
  }
}
