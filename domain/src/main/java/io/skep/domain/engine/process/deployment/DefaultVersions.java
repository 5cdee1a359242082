package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.WithheldVersion;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Moves the start events of a process to the version that a promotion or a rollback has made the
/// default. Both versions change in one turn, so no trigger finds both or neither.
@NullMarked
public final class DefaultVersions {
  private DefaultVersions() {}

  /// Acts on a change of [Rollouts#SETTING] on this partition.
  public static void follow(Rollouts before, Turn turn) {
    Rollouts now = Rollouts.of(turn.state());
    var processes = new TreeMap<String, ProcessRelease>();
    for (ProcessRelease each : now.processes()) processes.put(each.name(), each);
    for (ProcessRelease each : before.processes()) processes.put(each.name(), each);
    for (ProcessRelease each : processes.values()) follow(each, before, now, turn);
    turn.state()
        .resources()
        .keysByDeployment(key -> now.withholdsPartOf(key) && !before.withholdsPartOf(key))
        .forEach((key, files) -> turn.append(new DeploymentEvent.FilesWithheld(key, files)));
    RolloutCounts.dropEnded(turn);
    MappingFallbacks.dropEnded(turn);
  }

  private static void follow(ProcessRelease process, Rollouts before, Rollouts now, Turn turn) {
    ProcessTable table = turn.state().processes();
    Version former = table.versions().latest(process.name(), before);
    Version next = table.versions().latest(process.name(), now);
    if (Objects.equals(former, next)) return;
    WithheldVersion was =
        next == null
            ? null
            : before
                .process(process.bpmnProcessId(), process.tenantId())
                .find(next.number(), next.deploymentKey());
    StartSubscriptions.of(process.bpmnProcessId(), process.tenantId(), turn)
        .handOver(
            former == null ? null : table.get(former.key()),
            was == null || was.wasReleased(),
            turn);
  }
}
