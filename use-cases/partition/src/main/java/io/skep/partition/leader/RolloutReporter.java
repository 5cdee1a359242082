package io.skep.partition.leader;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.RolloutState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Reports the rollouts as metrics while this replica leads partition 1. They come from the state,
/// so they are right after a restart or a change of the leader.
public final class RolloutReporter implements LeaderDuty {
  private final int partitionId;
  private final PartitionMetrics metrics;
  private volatile Rollouts reported = Rollouts.NONE;
  private boolean isLeading;

  public RolloutReporter(int partitionId, PartitionMetrics metrics) {
    this.partitionId = partitionId;
    this.metrics = metrics;
  }

  @Override
  public synchronized void start(Engine engine) {
    isLeading = true;
    applied(engine);
  }

  @Override
  public synchronized void stop() {
    if (!reported.isEmpty()) report(Rollouts.NONE);
    isLeading = false;
  }

  /// Called after each log entry, with the engine's lock held.
  @SuppressWarnings("ReferenceEquality") // Comparing the contents would slow down every entry.
  public void applied(Engine engine) {
    if (partitionId != Routing.DEPLOYMENT_PARTITION) return;
    Rollouts now = Rollouts.of(engine.state());
    if (now != reported) report(now);
  }

  private synchronized void report(Rollouts now) {
    if (!isLeading) return;
    reported = now;
    var states = new ArrayList<RolloutState>();
    var releasesOfProcesses = new HashSet<Long>();
    for (ProcessRelease process : now.processes()) {
      Rollout rollout = process.rollout();
      if (rollout == null) continue;
      states.add(stateOf(process.tenantId(), process.bpmnProcessId(), rollout));
      releasesOfProcesses.add(rollout.deploymentKey());
    }
    // A release of decisions or forms alone needs its own series, or its stop would raise no alert.
    for (Release release : now.releases()) {
      Rollout rollout = release.rollout();
      if (rollout != null && !releasesOfProcesses.contains(release.deploymentKey()))
        states.add(stateOf(release.tenantId(), "release " + release.deploymentKey(), rollout));
    }
    metrics.rollouts(List.copyOf(states));
  }

  private static RolloutState stateOf(String tenantId, String name, Rollout rollout) {
    double share = rollout.isRunning() ? (double) rollout.share() / Rollout.ALL : 0;
    return new RolloutState(tenantId, name, rollout.version(), share, !rollout.isRunning());
  }
}
