package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeDeployment;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RolloutRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Fills in what a command leaves to the state, for its decision and for its audit entry.
public final class ReleaseChoices {
  private ReleaseChoices() {}

  /// What a rollout has after a command.
  public record Terms(int share, String condition, @Nullable RolloutGuard guard) {}

  /// The version that a command is about; 0 if it names none and the state has no obvious one.
  public static int versionOf(ChangeRelease command, State state) {
    if (command.version() != 0) return command.version();
    String id = command.bpmnProcessId();
    ProcessRelease process = Rollouts.of(state).process(id, command.tenantId());
    Rollout rollout = process.rollout();
    if (command instanceof RollBackToVersion) {
      // A repeated rollback, or one just after the guard's, must not go back further.
      ProcessDefinition current = state.processes().latest(id, command.tenantId());
      return rollout == null || current == null ? 0 : current.version();
    }
    if (rollout != null && rollout.isRunning()) return rollout.version();
    ProcessDefinition newest = state.processes().newest(id, command.tenantId());
    WithheldVersion withheld =
        newest == null ? null : process.find(newest.version(), newest.deploymentKey());
    if (withheld != null && !withheld.isRolledBack()) return withheld.version();
    return rollout == null ? 0 : rollout.version();
  }

  /// Why a command that names no version could mean another one than [#versionOf] gives; `null` if
  /// it could not. A retry, or the next step of a pipeline, would then release the wrong version.
  public static @Nullable String ambiguityOf(ChangeRelease command, int version, State state) {
    if (command.version() != 0 || command instanceof RollBackToVersion) return null;
    String id = command.bpmnProcessId();
    ProcessRelease process = Rollouts.of(state).process(id, command.tenantId());
    // Holding back the running rollout releases nothing, and may be urgent.
    Rollout running = process.running();
    if (command instanceof RollOutVersion change && running != null) {
      Terms terms = termsOf(change, running);
      if (terms.share() <= running.share() && terms.condition().equals(running.condition()))
        return null;
    }
    for (ListedVersion each : state.processes().listed(id, command.tenantId()).reversed()) {
      WithheldVersion entry = process.find(each.version(), each.deploymentKey());
      if (entry == null || each.version() < version) break;
      if (each.version() > version && !entry.isRolledBack())
        return "Process '%s' has version %d in a rollout, and version %d staged. Name the version that you mean."
            .formatted(id, version, each.version());
      if (each.version() == version && entry.isOutdated())
        return "The last files that were staged for process '%s' equal its default version, so version %d may be outdated. Name the version that you mean."
            .formatted(id, version);
    }
    return null;
  }

  /// The terms that a command asks for. The share is [RollOutVersion#KEEP_SHARE] if nothing
  /// determines it.
  public static Terms termsOf(RollOutVersion command, State state) {
    Rollout before =
        Rollouts.of(state).process(command.bpmnProcessId(), command.tenantId()).running();
    if (before != null && before.version() != versionOf(command, state)) before = null;
    return termsOf(command, before);
  }

  /// The running rollout of a deployment: its own, or else that of a member process; `null` if
  /// there is none.
  public static @Nullable Rollout runningOf(
      long deploymentKey, List<ReleaseMember> members, Rollouts rollouts) {
    Release release = rollouts.release(deploymentKey);
    if (release != null && release.rollout() != null) return release.running();
    for (ReleaseMember member : members) {
      Rollout own = rollouts.runningFor(member.key());
      if (own != null && own.candidateKey() == member.key()) return own;
    }
    return null;
  }

  /// Like [#termsOf(RollOutVersion, State)].
  ///
  /// @param before the rollout that the command changes; `null` if it starts one
  public static Terms termsOf(RolloutRequest command, @Nullable Rollout before) {
    String condition = before == null ? "" : before.condition();
    if (!command.keepsCondition()) condition = asExpression(command.condition().strip());
    RolloutGuard guard = before == null ? null : before.guard();
    int share = command.share();
    if (share == RollOutVersion.KEEP_SHARE && before != null) {
      // Without its condition, the old share would apply to many more instances.
      if (!condition.isEmpty() || before.condition().isEmpty()) share = before.share();
    } else if (share == RollOutVersion.KEEP_SHARE && !condition.isEmpty()) share = Rollout.ALL;
    return new Terms(share, condition, command.keepsGuard() ? guard : command.guard());
  }

  private static String asExpression(String text) {
    return text.isEmpty() || text.startsWith("=") ? text : "=" + text;
  }

  /// The details of an audit entry. A condition is left out, because it may contain values.
  static String describe(ChangeRelease command, State state) {
    int version = versionOf(command, state);
    if (version == 0) return "";
    if (!(command instanceof RollOutVersion rollOut)) return ": version " + version;
    return ": version %d%s".formatted(version, describe(termsOf(rollOut, state)));
  }

  static String describe(ChangeDeployment command, State state) {
    if (!(command instanceof RollOutRelease rollOut)) return "";
    long key = command.deploymentKey();
    return describe(
        termsOf(rollOut, runningOf(key, ReleaseMembers.of(key, state), Rollouts.of(state))));
  }

  static String tenantOf(ChangeDeployment command, State state) {
    List<ReleaseMember> members = ReleaseMembers.of(command.deploymentKey(), state);
    return members.isEmpty() ? Tenants.DEFAULT : members.getFirst().tenantId();
  }

  private static String describe(Terms terms) {
    RolloutGuard guard = terms.guard();
    return " to %s%s%s"
        .formatted(
            Rollout.percent(Math.max(0, terms.share())),
            terms.condition().isEmpty() ? "" : " of the instances that meet a condition",
            guard == null
                ? ", no guard"
                : ", guard at %s after %d instances"
                    .formatted(Rollout.percent(guard.maxShare()), guard.minInstances()));
  }
}
