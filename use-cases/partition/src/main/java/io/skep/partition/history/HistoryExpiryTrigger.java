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

/// Checks regularly on the leader whether history has expired or a segment should be closed, and
/// proposes the command for it. Nothing is written to the log unless something is due.
public final class HistoryExpiryTrigger implements LeaderDuty {
  private static final long LOOK_MS = 1_000;

  /// The time between two regular checks on a broker, whose partitions take turns. A check takes a
  /// few milliseconds even if it finds nothing.
  private static final long BROKER_LOOK_MS = 250;

  /// With more partitions than this, a broker checks more often, so that none waits over 30 s.
  private static final int MAX_TURNS = 120;

  /// The pause while more history has expired. It leaves time for writing the history.
  private static final long AGAIN_MS = 100;

  /// A regular pause is at least this multiple of the duration of the preceding check.
  private static final int PAUSE_PER_LOOK = 30;

  /// After this many checks without a new record, only one in this many checks runs.
  private static final int IDLE_LOOKS = 5;

  private final int partitionId;
  private final Scheduler scheduler;
  private final OperatorLog operatorLog;
  private final Optional<HistoryRetention> retention;
  private final DueTrigger.Proposer proposer;
  private final LongSupplier position;

  /// Whether the history follows the log. If not, it may still contain deleted data.
  private final BooleanSupplier isReady;

  private final LongSupplier nowMs;
  private final ClockMoves moves;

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
      ClockMoves moves,
      BooleanSupplier isReady) {
    this.isReady = isReady;
    this.partitionId = partitionId;
    this.scheduler = scheduler;
    this.operatorLog = operatorLog;
    this.retention = retention;
    this.proposer = proposer;
    this.position = position;
    this.nowMs = nowMs;
    this.moves = moves;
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

  /// The checks during one leadership. Its steps run one after the other, on any thread.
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

    /// Spreads the partitions' checks over the interval.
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
      long atMs = nowMs.getAsLong();
      var _ =
          retention
              .due(partitionId, expiredAt.get(), atMs, moves.cutoffAt(atMs))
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
