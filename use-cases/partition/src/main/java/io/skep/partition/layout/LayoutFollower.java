package io.skep.partition.layout;

import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.layout.StepLimits;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Performs this broker's part of cluster changes: applies each new layout to [HeldReplicas],
/// reports its progress to the other brokers, and runs the steps of the partitions that it leads.
/// It keeps no state that the next leader or a restart would need.
///
/// Its thread runs only while there is work.
public final class LayoutFollower {
  private static final long LOOK_MS = 100;
  private static final long RETRY_MS = 1_000;

  /// Limits progress reports, because their text can change constantly and goes to all brokers.
  private static final long REPORT_NANOS = 1_000_000_000;

  private final int self;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final RecordSink recordSink;
  private final OperatorLog operatorLog;
  private final Layouts layouts;
  private final HeldReplicas replicas;
  private final StepRunner steps;

  /// The last layout version for which all work is done.
  private long settled;

  /// The last layout version that was applied to the replicas.
  private long followed;

  private boolean isRunning;
  private volatile boolean isStopped;

  private LayoutProgress reported = LayoutProgress.NONE;
  private long reportedAtNanos;

  public LayoutFollower(
      int self,
      StepLimits limits,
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
    this.recordSink = recordSink;
    this.operatorLog = operatorLog;
    this.layouts = layouts;
    this.replicas = replicas;
    var leaders = new BlockingLeaderCalls(membership, leaderCalls, scheduler);
    steps =
        new StepRunner(
            limits,
            clock,
            membership,
            leaders,
            operatorLog,
            replicas,
            (layout, step, replica) ->
                new StepAttempt(
                    layout, step, replica, self, leaders, recordSink, documentCopies, retention));
  }

  /// Starts the thread if there is a newer layout. Does not block.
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
      while (goesOn()) scheduler.sleep(look(newest()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Does the pending work for a layout, and returns the milliseconds until the next check.
  private long look(ClusterLayout layout) {
    try {
      if (followed != layout.version()) replicas.follow(layout, layouts);
      followed = layout.version();
      List<ChangeStep> unready = unreadySteps(layout);
      long ready = layout.version();
      var waits = new ArrayList<String>();
      for (ChangeStep step : unready) {
        ready = Math.min(ready, layout.startVersion(step) - 1);
        waits.add("the state, records and history of partition " + step.partitionId());
      }
      // Before the steps, which wait for this broker too.
      if (ready != reported.version()) report(layout, ready, String.join(", ", waits));
      if (layout.step() == null) settled = ready;
      else waits.addAll(steps.run(layout, layouts.progress()));
      report(layout, ready, String.join(", ", waits));
      return LOOK_MS;
    } catch (IOException e) {
      report(layout, reported.version(), e.getMessage());
    } catch (RuntimeException e) {
      if (!isStopped && !e.toString().equals(reported.waitingFor()))
        operatorLog.error("Failed to continue the cluster change. Retrying", e);
      report(layout, reported.version(), e.toString());
    }
    return RETRY_MS;
  }

  /// The running steps that this broker is not ready for yet.
  private List<ChangeStep> unreadySteps(ClusterLayout layout) {
    return layout.runningSteps().stream()
        .filter(step -> layout.startVersion(step) > reported.version() && !canDoWithoutLeaver(step))
        .toList();
  }

  /// A leaving replica may be the last one that has the history, or records that are not exported.
  private boolean canDoWithoutLeaver(ChangeStep step) {
    if (step.operation() != Operation.PARTITION_LEAVE) return true;
    PartitionReplica replica = replicas.get(step.partitionId());
    if (replica == null || step.brokerId() == self) return true;
    if (replica.log().progress().appliedIndex() < 0) return false;
    HistoryState history = replica.history().state();
    boolean needsNoHistory =
        history == HistoryState.READY
            || history == HistoryState.DISABLED
            // An operator ends the wait for a lost broker's history by removing that broker.
            || membership.topology().broker(step.brokerId()) == null;
    return needsNoHistory
        && recordSink.isWhole(step.partitionId(), replica.turns().restoredPosition());
  }

  private void report(ClusterLayout layout, long ready, @Nullable String waitingFor) {
    var progress = new LayoutProgress(ready, String.valueOf(waitingFor), layout.version());
    long now = clock.nanoTime();
    boolean isTooSoon = ready == reported.version() && now - reportedAtNanos < REPORT_NANOS;
    if (isTooSoon || progress.equals(reported)) return;
    reported = progress;
    reportedAtNanos = now;
    layouts.report(progress);
  }
}
