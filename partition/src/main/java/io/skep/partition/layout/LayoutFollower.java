package io.skep.partition.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.search.HistoryState;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.replica.PartitionReplica;
import io.skep.port.in.LeaderCalls;
import io.skep.port.out.Clock;
import io.skep.port.out.Layouts;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryRetention;
import jakarta.inject.Provider;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// This broker's part in changes of the cluster: has its replicas follow each layout, tells the
/// others when they do, and takes the step under way if it leads the partition for that. Nothing is
/// remembered here that the next leader, or the next start, would need.
///
/// Has a thread while there is something to do.
public final class LayoutFollower {
  private static final long LOOK_MS = 100;
  private static final long RETRY_MS = 1_000;

  /// What it waits for may change all the time, and everybody is told.
  private static final long REPORT_NANOS = 1_000_000_000;

  private final int self;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<LeaderCalls> leaderCalls;
  private final RecordSink recordSink;
  private final OperatorLog operatorLog;
  private final Optional<DocumentCopies> documentCopies;
  private final Optional<HistoryRetention> retention;
  private final Layouts layouts;
  private final HeldReplicas replicas;

  /// The last version with which nothing was left to do.
  private long settled;

  private boolean isRunning;
  private volatile boolean isStopped;

  private LayoutProgress reported = LayoutProgress.NONE;
  private long reportedAtNanos;
  private @Nullable StepAttempt attempt;

  public LayoutFollower(
      int self,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<LeaderCalls> leaderCalls,
      RecordSink recordSink,
      OperatorLog operatorLog,
      Optional<DocumentCopies> documentCopies,
      Optional<HistoryRetention> retention,
      Layouts layouts,
      HeldReplicas replicas) {
    this.self = self;
    this.clock = clock;
    this.scheduler = scheduler;
    this.membership = membership;
    this.leaderCalls = leaderCalls;
    this.recordSink = recordSink;
    this.operatorLog = operatorLog;
    this.documentCopies = documentCopies;
    this.retention = retention;
    this.layouts = layouts;
    this.replicas = replicas;
  }

  /// There may be a newer layout. Does not wait.
  public synchronized void wake() {
    if (isRunning || isSettled()) return;
    isRunning = true;
    scheduler.runBlocking("layout", this::run);
  }

  public void stop() {
    isStopped = true;
  }

  private ClusterLayout newest() {
    return membership.topology().layout();
  }

  private boolean isSettled() {
    ClusterLayout layout = newest();
    return isStopped || layout == null || layout.version() == settled;
  }

  private synchronized boolean goesOn() {
    isRunning = !isSettled();
    return isRunning;
  }

  private void run() {
    try {
      while (goesOn()) Thread.sleep(look(newest()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// @return in how many milliseconds to look again
  private long look(ClusterLayout layout) {
    long ready = reported.version();
    try {
      if (ready != layout.version()) {
        replicas.follow(layout, layouts);
        if (!canDoWithoutLeaver(layout)) {
          report(
              ready,
              "the state, records and history of partition "
                  + requireNonNull(layout.step()).partitionId());
          return LOOK_MS;
        }
        ready = layout.version();
        report(ready, "");
      }
      if (layout.step() == null) settled = ready;
      else report(ready, take(layout));
      return LOOK_MS;
    } catch (IOException e) {
      report(ready, e.getMessage());
    } catch (RuntimeException e) {
      if (!isStopped && !e.toString().equals(reported.waitingFor()))
        operatorLog.error("Failed to continue the cluster change. Retrying", e);
      report(ready, e.toString());
    }
    return RETRY_MS;
  }

  /// A replica that leaves may be the last with the history, or with records that exporters have
  /// not had.
  private boolean canDoWithoutLeaver(ClusterLayout layout) {
    ChangeStep step = layout.step();
    if (step == null || step.operation() != Operation.PARTITION_LEAVE) return true;
    PartitionReplica replica = replicas.get(step.partitionId());
    if (replica == null || step.brokerId() == self) return true;
    if (replica.log().progress().appliedIndex() < 0) return false;
    HistoryState history = replica.history().state();
    boolean needsNoHistory =
        history == HistoryState.READY
            || history == HistoryState.DISABLED
            // To remove a broker that is gone is how an operator ends the wait for its history.
            || membership.topology().broker(step.brokerId()) == null;
    return needsNoHistory
        && recordSink.isWhole(step.partitionId(), replica.turns().restoredPosition());
  }

  /// @return what it waits for, empty if nothing or if the step is another broker's
  private String take(ClusterLayout layout) throws IOException {
    PartitionReplica replica = replicas.get(requireNonNull(layout.step()).takenBy());
    if (replica == null || !replica.isLeading()) {
      attempt = null;
      return "";
    }
    if (attempt == null || attempt.version() != layout.version())
      attempt =
          new StepAttempt(
              layout,
              replica,
              self,
              clock,
              membership,
              leaderCalls,
              recordSink,
              operatorLog,
              documentCopies,
              retention);
    String waitingFor = attempt.goOn(layouts.progress());
    if (waitingFor != null) return waitingFor;
    attempt = null;
    return "";
  }

  private void report(long version, @Nullable String waitingFor) {
    var progress = new LayoutProgress(version, String.valueOf(waitingFor));
    long now = clock.nanoTime();
    boolean isTooSoon = version == reported.version() && now - reportedAtNanos < REPORT_NANOS;
    if (isTooSoon || progress.equals(reported)) return;
    reported = progress;
    reportedAtNanos = now;
    layouts.report(progress);
  }
}
