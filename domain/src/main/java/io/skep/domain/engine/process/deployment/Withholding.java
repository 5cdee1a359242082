package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewProcess;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.WithheldDeployment;
import io.skep.domain.engine.process.deployment.rollout.WithheldVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Computes the next value of [Rollouts#SETTING] from the deployed versions. Changes nothing.
@NullMarked
public final class Withholding {
  /// The answer to a change whose result [is too large][Rollouts#isTooLarge].
  public static final Rejection TOO_MANY =
      new Rejection(
          Rejection.Reason.INVALID_STATE,
          "Too many process versions are staged or rolled back. Delete those that you no longer need.");

  private Withholding() {}

  /// The value that withholds the versions which a deployment is about to create.
  static Rollouts staging(
      List<NewProcess> staged, long deploymentKey, String tenantId, State state) {
    Rollouts before = Rollouts.of(state);
    var processes = new ArrayList<>(before.processes());
    for (NewProcess each : staged) {
      String id = each.model().bpmnProcessId();
      int version = state.processes().nextVersion(id, tenantId);
      ProcessRelease process = before.process(id, tenantId);
      var withheld = new ArrayList<>(process.withheld());
      // After a forced recovery, the number may belong to a version that was lost.
      withheld.removeIf(lost -> lost.version() >= version);
      withheld.add(new WithheldVersion(version, deploymentKey, false, false, false));
      processes.add(process.withholding(List.copyOf(withheld)));
    }
    var deployments = new ArrayList<>(before.deployments());
    deployments.add(new WithheldDeployment(deploymentKey, false));
    return before.with(processes, deployments);
  }

  /// The value with which a version is the default, and its process has no rollout.
  ///
  /// @param isRollback whether the candidate of that rollout counts as rolled back
  public static Rollouts defaulting(ProcessDefinition target, boolean isRollback, State state) {
    Rollouts before = Rollouts.of(state);
    ProcessRelease process = before.process(target.bpmnProcessId(), target.tenantId());
    Rollout ended = process.rollout();
    if (isRollback && ended != null) process = process.marking(ended.version(), true);
    var withheld = new ArrayList<>(process.withheld());
    withheld.removeIf(each -> each.version() == target.version());
    var rolledBack = new HashSet<Long>();
    for (Version later : state.processes().versions().above(process.name(), target.version())) {
      if (process.find(later.number(), later.deploymentKey()) != null) continue;
      withheld.add(new WithheldVersion(later.number(), later.deploymentKey(), true, true, false));
      if (later.deploymentKey() != 0) rolledBack.add(later.deploymentKey());
    }
    withheld.sort(Comparator.comparingInt(WithheldVersion::version));
    var processes = new ArrayList<>(before.processes());
    processes.add(process.withholding(List.copyOf(withheld)).with(null));
    var deployments = new ArrayList<>(before.deployments());
    deployments.removeIf(each -> each.key() == target.deploymentKey());
    if (!rolledBack.isEmpty()) {
      rolledBack.removeAll(releasedDeployments(before.with(processes, deployments), state));
      for (long key : rolledBack) deployments.add(new WithheldDeployment(key, true));
    }
    return before.with(processes, deployments);
  }

  /// A value with the entries of another one that belong to deployments after a key.
  public static Rollouts withLost(Rollouts own, Rollouts other, long afterKey) {
    var processes = new ArrayList<>(own.processes());
    for (ProcessRelease reported : other.processes()) {
      ProcessRelease process = own.process(reported.bpmnProcessId(), reported.tenantId());
      var withheld = new ArrayList<>(process.withheld());
      for (WithheldVersion each : reported.withheld())
        if (each.deploymentKey() > afterKey
            && process.find(each.version(), each.deploymentKey()) == null) withheld.add(each);
      withheld.sort(Comparator.comparingInt(WithheldVersion::version));
      processes.add(process.withholding(List.copyOf(withheld)));
    }
    var deployments = new ArrayList<>(own.deployments());
    for (WithheldDeployment each : other.deployments())
      if (each.key() > afterKey) deployments.add(each);
    var releases = new ArrayList<>(own.releases());
    for (Release each : other.releases())
      if (each.deploymentKey() > afterKey) releases.add(each.with(each.isRolledBack(), null));
    return own.with(processes, deployments).withReleases(releases);
  }

  /// The keys of the deployments that have a process version which is not withheld.
  private static Set<Long> releasedDeployments(Rollouts rollouts, State state) {
    var keys = new HashSet<Long>();
    state
        .processes()
        .versions()
        .forEach(
            each -> {
              if (!rollouts.withholds(each.id(), each.number(), each.deploymentKey()))
                keys.add(each.deploymentKey());
            });
    return keys;
  }

  /// A value in which the staged versions of a deployment's processes are
  /// [outdated][WithheldVersion#isOutdated], or are not.
  static Rollouts outdating(
      DeploymentFiles files, String tenantId, boolean isOutdated, Rollouts before) {
    var processes = new ArrayList<>(before.processes());
    for (NewProcess each : files.processes()) {
      ProcessRelease process = before.process(each.model().bpmnProcessId(), tenantId);
      processes.add(
          process.withholding(
              process.withheld().stream().map(one -> one.outdated(isOutdated)).toList()));
    }
    return before.with(processes, before.deployments());
  }

  /// The value after a deletion, without the entries that no longer refer to anything.
  ///
  /// @param keepsHiding whether the entry of a deleted version stays while its deployment has
  ///   files, so that the process's default version does not get them
  static Rollouts afterDeletion(boolean keepsHiding, State state) {
    Rollouts before = Rollouts.of(state);
    Versions versions = state.processes().versions();
    var processes = new ArrayList<ProcessRelease>();
    Set<Long> withFiles = state.resources().deploymentKeys();
    var inUse = new HashSet<>(withFiles);
    for (ProcessRelease process : before.processes()) {
      List<WithheldVersion> left =
          process.withheld().stream()
              .filter(
                  each ->
                      versions.of(process.name(), each.version()) != 0
                          || (keepsHiding && withFiles.contains(each.deploymentKey())))
              .toList();
      for (WithheldVersion each : left) inUse.add(each.deploymentKey());
      processes.add(process.withholding(left));
    }
    return ReleaseUpkeep.valid(
        before.with(
            processes,
            before.deployments().stream().filter(each -> inUse.contains(each.key())).toList()),
        state);
  }
}
