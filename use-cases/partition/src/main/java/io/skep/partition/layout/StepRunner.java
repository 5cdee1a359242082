package io.skep.partition.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.partition.replica.PartitionReplica;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs a [StepAttempt] for each running step of the partitions that this broker leads, and commits
/// the next layout when a step is done. Used by [LayoutFollower]; not thread-safe.
final class StepRunner {
  private static final long RETRY_NANOS = 1_000_000_000;

  private final StepLimits limits;
  private final Clock clock;
  private final Membership membership;
  private final BlockingLeaderCalls leaders;
  private final OperatorLog operatorLog;
  private final HeldReplicas replicas;
  private final Factory factory;
  private Map<ChangeStep, Run> runs = Map.of();

  /// The last version in which no further step could start.
  private long fullVersion;

  @FunctionalInterface
  interface Factory {
    StepAttempt create(ClusterLayout layout, ChangeStep step, PartitionReplica replica);
  }

  /// An attempt, which lasts through the layouts that other steps commit.
  private static final class Run {
    final StepAttempt attempt;
    final PartitionReplica replica;
    @Nullable String failure;
    long failedAtNanos;

    Run(StepAttempt attempt, PartitionReplica replica) {
      this.attempt = attempt;
      this.replica = replica;
    }
  }

  StepRunner(
      StepLimits limits,
      Clock clock,
      Membership membership,
      BlockingLeaderCalls leaders,
      OperatorLog operatorLog,
      HeldReplicas replicas,
      Factory factory) {
    this.limits = limits;
    this.clock = clock;
    this.membership = membership;
    this.leaders = leaders;
    this.operatorLog = operatorLog;
    this.replicas = replicas;
    this.factory = factory;
  }

  /// Advances all steps of this broker as far as is possible now.
  ///
  /// @param alive the progress of the live brokers
  /// @return what the steps wait for, as text for operators
  /// @throws IOException if the next layout cannot be committed now
  List<String> run(ClusterLayout layout, Map<Integer, LayoutProgress> alive) throws IOException {
    follow(layout);
    var waits = new LinkedHashSet<String>();
    var finished = new ArrayList<ChangeStep>();
    long position = 0;
    for (ChangeStep step : layout.runningSteps()) {
      Run run = runs.get(step);
      if (run == null) continue;
      String waitingFor = advance(run, layout, alive);
      if (waitingFor != null) {
        waits.add(waitingFor);
      } else {
        finished.add(step);
        position = run.replica.turns().read(Engine::highestNumber);
      }
    }
    if (finished.isEmpty()) startMore(layout);
    else commit(layout, finished, position);
    return List.copyOf(waits);
  }

  /// Keeps the attempts at steps that still run under this broker's leadership, and adds new ones.
  private void follow(ClusterLayout layout) {
    var current = new HashMap<ChangeStep, Run>();
    for (ChangeStep step : layout.runningSteps()) {
      PartitionReplica replica = leading(step.takenBy());
      if (replica == null) continue;
      Run run = runs.get(step);
      if (run == null
          || run.replica != replica
          || run.attempt.startVersion() != layout.startVersion(step))
        run = new Run(factory.create(layout, step, replica), replica);
      current.put(step, run);
    }
    runs = current;
  }

  private @Nullable PartitionReplica leading(int partitionId) {
    PartitionReplica replica = replicas.get(partitionId);
    return replica != null && replica.isLeading() ? replica : null;
  }

  /// A step that fails pauses, and does not delay the others.
  private @Nullable String advance(
      Run run, ClusterLayout layout, Map<Integer, LayoutProgress> alive) {
    if (run.failure != null && clock.nanoTime() - run.failedAtNanos < RETRY_NANOS)
      return run.failure;
    try {
      run.failure = null;
      return run.attempt.goOn(layout.version(), alive);
    } catch (IOException e) {
      run.failure = String.valueOf(e.getMessage());
      run.failedAtNanos = clock.nanoTime();
      return run.failure;
    }
  }

  /// A change begins with one step. The leader of partition 1 starts the others.
  private void startMore(ClusterLayout layout) throws IOException {
    if (layout.version() == fullVersion || leading(Routing.DEPLOYMENT_PARTITION) == null) return;
    if (limits.equals(StepLimits.SEQUENTIAL)) return;
    ClusterLayout next = layout.advance(List.of(), 0, limits, clock.nowMs());
    if (next.runningSteps().size() > layout.runningSteps().size()) replace(layout, next);
    else fullVersion = layout.version();
  }

  private void commit(ClusterLayout layout, List<ChangeStep> finished, long position)
      throws IOException {

    if (!replace(layout, layout.advance(finished, position, limits, clock.nowMs()))) return;
    ClusterChange change = requireNonNull(layout.change());
    int done = change.done();
    for (ChangeStep step : finished)
      operatorLog.info(
          "Change %d, step %d of %d is done: %s"
              .formatted(
                  change.id(), ++done, change.steps().size(), step.describe(Zones.of(layout))));
  }

  /// @return whether the layout is committed; if not, a newer one is now known
  private boolean replace(ClusterLayout layout, ClusterLayout next) throws IOException {
    try {
      leaders.ask(Routing.DEPLOYMENT_PARTITION, new ReplaceLayout(next));
    } catch (IOException e) {
      // Usually another broker has committed its step first. Gossip would bring that layout later.
      ClusterLayout newest = leaders.readLayout();
      if (newest.version() <= layout.version()) throw e;
      membership.publish(newest);
      return false;
    }
    membership.publish(next);
    return true;
  }
}
