package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.ReleaseUpkeep;
import io.skep.domain.engine.process.deployment.Withholding;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseChoices;
import io.skep.domain.engine.process.deployment.rollout.ReleaseChoices.Terms;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportMappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides the commands that roll out, promote and roll back a version, on partition 1.
public final class RolloutChanges {
  /// The most characters of a condition.
  static final int MAX_CONDITION = 4_096;

  /// The most rollouts that run at a time. Each new instance of one copies the list of their
  /// counts.
  static final int MAX_RUNNING = 100;

  static final Rejection TOO_MANY_RUNNING =
      conflict(
          "%d rollouts are running, which is the limit. Promote or roll back one of them."
              .formatted(MAX_RUNNING));

  private RolloutChanges() {}

  public static void process(RolloutCommand command, Turn turn) {
    Rejection rejection =
        switch (command) {
          case ChangeRelease change -> decide(change, turn);
          case RolloutCommand.ChangeDeployment change -> ReleaseChanges.decide(change, turn);
          case RolloutCommand.SetStagingPolicy policy -> ReleaseChanges.setPolicy(policy, turn);
          case ReportRolloutFigures report -> {
            GuardChecks.note(report, turn);
            yield null;
          }
          case ReportMappingFallbacks report -> {
            MappingFallbacks.of(turn.state()).with(report).save(turn);
            yield null;
          }
        };
    if (rejection != null) turn.reject(rejection);
  }

  /// Distributes a value that a deployment or a deletion has caused, ahead of the next messages.
  static void publish(Rollouts value, Turn turn) {
    ClusterSettings.publish(Rollouts.SETTING, value, turn);
  }

  /// Rolls back a running rollout for its guard, together with the others of its release.
  ///
  /// @return the tenant and the process ID for an audit entry; for the rollout of a release itself,
  ///   an empty ID
  static Context.OfSetting stop(Rollout rollout, Rollout.GuardStop why, Turn turn) {
    Rollouts next = Rollouts.of(turn.state());
    Context.OfSetting owner = null;
    Release release = next.release(rollout.deploymentKey());
    if (release != null && release.rollout() != null) {
      next = next.with(release.with(true, release.rollout().stopped(why)));
      owner = new Context.OfSetting(release.tenantId(), "");
    }
    for (ProcessRelease process : next.processes()) {
      Rollout own = process.running();
      if (own == null) continue;
      if (own.id() == rollout.id())
        owner = new Context.OfSetting(process.tenantId(), process.bpmnProcessId());
      else if (release == null || own.deploymentKey() != release.deploymentKey()) continue;
      next = next.with(process.with(own.stopped(why)).marking(own.version(), true));
    }
    publish(next, turn);
    return Objects.requireNonNull(owner);
  }

  private static @Nullable Rejection decide(ChangeRelease command, Turn turn) {
    String id = command.bpmnProcessId();
    String tenantId = command.tenantId();
    ProcessTable processes = turn.state().processes();
    if (!turn.sender().sees(tenantId) || processes.newest(id, tenantId) == null)
      return new Rejection(Reason.NOT_FOUND, "Process '%s' is not deployed.".formatted(id));
    ProcessDefinition current = processes.latest(id, tenantId);
    int currentVersion = current == null ? 0 : current.version();
    if (command.expectedDefault() != 0 && command.expectedDefault() != currentVersion)
      return conflict(
          "Version %d is no longer the default of process '%s'. Check its versions, then try again."
              .formatted(command.expectedDefault(), id));
    int version = ReleaseChoices.versionOf(command, turn.state());
    if (version == 0)
      return conflict(
          command instanceof RollBackToVersion
              ? "Process '%s' has no rollout. Name the version to roll back to.".formatted(id)
              : "Process '%s' has no new staged version. Stage a deployment, or name a version."
                  .formatted(id));
    ProcessDefinition target = processes.version(id, version, tenantId);
    if (target == null)
      return new Rejection(
          Reason.NOT_FOUND, "Process '%s' has no version %d.".formatted(id, version));
    ProcessRelease process = Rollouts.of(turn.state()).process(id, tenantId);
    Rejection objection = objection(command, process, version, currentVersion);
    if (objection != null) return objection;
    String problem =
        turn.replays(Replayed.NO_RELEASES) ? null : problemOf(command, process, target, turn);
    if (problem != null) return conflict(problem);
    return switch (command) {
      case RollOutVersion rollOut -> rollOut(rollOut, process, current, target, turn);
      case PromoteVersion _, RollBackToVersion _ ->
          change(
              Withholding.defaulting(target, command instanceof RollBackToVersion, turn.state()),
              version < currentVersion,
              turn);
    };
  }

  /// Why a command about one process would be ambiguous, or would take a release apart.
  private static @Nullable String problemOf(
      ChangeRelease command, ProcessRelease process, ProcessDefinition target, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    long key = target.deploymentKey();
    long rolling = process.releaseKey();
    boolean isWithheld = process.find(target.version(), key) != null;
    boolean isOfRelease =
        isWithheld && rollouts.release(key) != null && rollouts.hidesFilesOf(key, null);
    if (rolling != 0 || isOfRelease)
      return "Process '%s' belongs to release %d, whose files are released together. Run 'skep release %s %d'."
          .formatted(
              process.bpmnProcessId(),
              rolling != 0 ? rolling : key,
              switch (command) {
                case RollOutVersion _ -> "roll-out";
                case PromoteVersion _ -> "promote";
                case RollBackToVersion _ -> rolling != 0 ? "rollback" : "promote";
              },
              rolling != 0 ? rolling : key);
    String ambiguity = ReleaseChoices.ambiguityOf(command, target.version(), turn.state());
    if (ambiguity != null) return ambiguity;
    boolean isRunning = process.rolloutOf(target.key()) != null;
    if (command instanceof RollBackToVersion || !isWithheld || key == 0) return null;
    if (command instanceof RollOutVersion && isRunning) return null;
    var conflicts = new ReleaseConflicts(key, ReleaseMembers.of(key, turn.state()), turn);
    String problem = conflicts.ofStoppedFiles();
    return problem != null ? problem : conflicts.ofRunningRelease();
  }

  private static @Nullable Rejection objection(
      ChangeRelease command, ProcessRelease process, int version, int currentVersion) {
    String id = command.bpmnProcessId();
    if (command instanceof RollBackToVersion)
      return version <= currentVersion
          ? null
          : conflict(
              "Version %d of process '%s' is newer than the default. Promote it instead."
                  .formatted(version, id));
    // A repeated promotion of the default changes nothing, unless it would end a rollout.
    boolean isRepeat = command instanceof PromoteVersion && process.rollout() == null;
    if (version < currentVersion || (version == currentVersion && !isRepeat))
      return conflict(
          "Version %d of process '%s' is not newer than the default, version %d. Roll back to it instead, or stage a deployment."
              .formatted(version, id, currentVersion));
    Rollout rollout = process.rollout();
    Rollout.GuardStop stop =
        rollout == null || rollout.version() != version ? null : rollout.stop();
    // The commands of a release have their own advice.
    if (rollout == null || stop == null || rollout.deploymentKey() != 0) return null;
    // A script that raises the share step by step must not release the faulty version again.
    return conflict(
        "The guard has rolled back version %d of process '%s', because %s. Confirm the rollback before you release this version again."
            .formatted(version, id, stop.describe(rollout)));
  }

  private static @Nullable Rejection rollOut(
      RollOutVersion command,
      ProcessRelease process,
      @Nullable ProcessDefinition current,
      ProcessDefinition candidate,
      Turn turn) {
    if (current == null)
      return conflict(
          "Process '%s' has no default version for the other instances. Promote a version first."
              .formatted(process.bpmnProcessId()));
    Terms terms = ReleaseChoices.termsOf(command, turn.state());
    String problem = problemOf(terms, turn);
    if (problem != null) return new Rejection(Reason.INVALID_ARGUMENT, problem);
    Rollout before = process.running();
    if (before == null && isAtLimit(turn)) return TOO_MANY_RUNNING;
    if (before != null && before.candidateKey() != candidate.key()) before = null;
    if (!turn.replays(Replayed.NO_RELEASES)) {
      String refusal =
          before == null
              ? StartConflicts.of(current, candidate, terms.condition(), turn)
              : StartConflicts.ofChange(before, current, candidate, terms.condition(), turn);
      if (refusal != null) return conflict(refusal);
    }
    // The change draws the next key, so no later rollout gets the same ID.
    long id = before == null ? turn.lastKey() + 1 : before.id();
    Rollout rollout =
        rollout(id, candidate.version(), candidate.key(), current.key(), 0, before, terms, turn);
    ProcessRelease changed = process.with(rollout).marking(candidate.version(), false);
    Rejection rejection = change(Rollouts.of(turn.state()).with(changed), true, turn);
    // A new or stricter guard applies to the instances so far.
    if (rejection == null) GuardChecks.check(rollout.id(), turn);
    return rejection;
  }

  /// A running rollout: see [Rollout].
  ///
  /// @param before the one that it changes; `null` if it is new
  static Rollout rollout(
      long id,
      int version,
      long candidateKey,
      long defaultKey,
      long deploymentKey,
      @Nullable Rollout before,
      Terms terms,
      Turn turn) {
    return new Rollout(
        id,
        version,
        candidateKey,
        defaultKey,
        terms.share(),
        terms.condition(),
        terms.guard(),
        before == null ? turn.machineMs() : before.startedAtMs(),
        turn.sender().audited(),
        null,
        deploymentKey,
        changesOf(before, terms, turn));
  }

  private static List<Long> changesOf(@Nullable Rollout before, Terms terms, Turn turn) {
    if (before == null || turn.replays(Replayed.NO_RELEASES)) return List.of();
    if (before.share() == terms.share() && before.condition().equals(terms.condition()))
      return before.changedAtMs();
    var times = new ArrayList<>(before.changedAtMs());
    times.add(turn.machineMs());
    if (times.size() > Rollout.MAX_CHANGES) times.removeFirst();
    return List.copyOf(times);
  }

  /// A release counts once.
  static boolean isAtLimit(Turn turn) {
    return Rollouts.of(turn.state()).running().stream()
            .filter(each -> each.deploymentKey() == 0 || each.version() == 0)
            .count()
        >= MAX_RUNNING;
  }

  static @Nullable String problemOf(Terms terms, Turn turn) {
    if (terms.share() == RollOutVersion.KEEP_SHARE)
      return "The rollout needs a share of the new instances. Give a share from 0 to 100 %.";
    if (terms.share() < 0 || terms.share() > Rollout.ALL)
      return "The share must be from 0 to 100 %.";
    RolloutGuard guard = terms.guard();
    if (guard != null && (guard.maxShare() < 0 || guard.maxShare() >= Rollout.ALL))
      return "The guard's share of instances with incidents must be at least 0 and below 100 %.";
    if (guard != null && guard.minInstances() < 1)
      return "The guard's minimum number of instances must be 1 or more.";
    if (terms.condition().length() > MAX_CONDITION)
      return "The condition is longer than %d characters. Keep long lists in a cluster variable."
          .formatted(MAX_CONDITION);
    return RolloutConditions.problemOf(terms.condition(), turn);
  }

  /// @param mayGrow whether the size limit applies. It never prevents the end of a rollout
  static @Nullable Rejection change(Rollouts value, boolean mayGrow, Turn turn) {
    if (mayGrow && value.isTooLarge()) return Withholding.TOO_MANY;
    Rollouts next =
        turn.replays(Replayed.NO_RELEASES) ? value : ReleaseUpkeep.valid(value, turn.state());
    ClusterSettings.change(Rollouts.SETTING, next, new Answer.Done(-1), turn);
    return null;
  }

  static Rejection conflict(String message) {
    return new Rejection(Reason.INVALID_STATE, message);
  }
}
