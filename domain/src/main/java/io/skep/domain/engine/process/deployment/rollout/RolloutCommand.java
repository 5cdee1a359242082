package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.audit.Context;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands that change which version of a process new instances get. Partition 1 decides them. It
/// answers a client with [io.skep.domain.engine.Answer.Done] once all partitions have the result,
/// or after five seconds if one is unreachable.
public sealed interface RolloutCommand extends Command {

  /// A client's command about one process.
  sealed interface ChangeRelease extends RolloutCommand {
    String tenantId();

    String bpmnProcessId();

    /// The version that it is about; 0 if the state determines it.
    int version();

    /// The default version that the sender has seen; 0 to accept any.
    int expectedDefault();
  }

  /// A client's command about a deployment as a whole. It makes that deployment a [Release].
  sealed interface ChangeDeployment extends RolloutCommand {
    long deploymentKey();
  }

  /// What a command asks of a rollout: see [RollOutVersion].
  interface RolloutRequest {
    int share();

    String condition();

    boolean keepsCondition();

    @Nullable RolloutGuard guard();

    boolean keepsGuard();
  }

  /// Starts a rollout, or changes the running one of the same version.
  ///
  /// @param version 0 for the candidate of the rollout, or else the newest version if it is staged
  /// @param share see [Rollout#share]; or [#KEEP_SHARE], which is 100 % for a new rollout with a
  ///   condition
  /// @param condition FEEL, with or without a leading `=`; empty for none
  /// @param keepsCondition whether to ignore `condition`, and keep that of the running rollout
  /// @param guard `null` for none
  /// @param keepsGuard whether to ignore `guard`, and keep that of the running rollout
  record RollOutVersion(
      String tenantId,
      String bpmnProcessId,
      int version,
      int expectedDefault,
      int share,
      String condition,
      boolean keepsCondition,
      @Nullable RolloutGuard guard,
      boolean keepsGuard)
      implements ChangeRelease, RolloutRequest {
    public static final int KEEP_SHARE = -1;
    private static final CommandKind KIND = ofClients("rollout");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes a version the default that is newer than the default, and ends the rollout.
  ///
  /// @param version 0 for the candidate of the rollout, or else the newest version if it is staged
  record PromoteVersion(String tenantId, String bpmnProcessId, int version, int expectedDefault)
      implements ChangeRelease {
    private static final CommandKind KIND = ofClients("promotion");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Ends the rollout, also one that the guard has stopped, and withholds all later versions.
  ///
  /// @param version the default or an earlier one; 0 for the default, if there is a rollout
  record RollBackToVersion(String tenantId, String bpmnProcessId, int version, int expectedDefault)
      implements ChangeRelease {
    private static final CommandKind KIND = ofClients("rollback");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Starts or changes the rollout of all members of a deployment. The components are those of
  /// [RollOutVersion].
  record RollOutRelease(
      long deploymentKey,
      int share,
      String condition,
      boolean keepsCondition,
      @Nullable RolloutGuard guard,
      boolean keepsGuard)
      implements ChangeDeployment, RolloutRequest {
    private static final CommandKind KIND = ofReleases("rollout of the release");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes all members of a deployment the default, and ends its rollout.
  record PromoteRelease(long deploymentKey) implements ChangeDeployment {
    private static final CommandKind KIND = ofReleases("promotion of the release");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Withholds all members of a deployment, ends its rollout, and confirms a stop by the guard.
  record RollBackRelease(long deploymentKey) implements ChangeDeployment {
    private static final CommandKind KIND = ofReleases("rollback of the release");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Adds or removes the [StagingPolicy] of a deployed process.
  record SetStagingPolicy(String tenantId, String bpmnProcessId, boolean isStaging)
      implements RolloutCommand {
    private static final CommandKind KIND =
        ofDeployers(
            (SetStagingPolicy c, State _) -> c.act(),
            SetStagingPolicy::act,
            (c, _) -> new Context.OfSetting(c.tenantId, c.bpmnProcessId));

    private Act act() {
      return Act.on(Subject.RESOURCE, Verb.UPDATE, bpmnProcessId)
          .described(isStaging ? "staging policy added" : "staging policy removed");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reports the totals of one partition to partition 1, which then checks the guard.
  record ReportRolloutFigures(long rolloutId, int partitionId, RolloutFigures figures)
      implements RolloutCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reports the [MappingFallbacks] of one partition to partition 1.
  record ReportMappingFallbacks(long rolloutId, int partitionId, long count)
      implements RolloutCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static CommandKind ofClients(String action) {
    return ofDeployers(
        (ChangeRelease c, State state) ->
            act(c.bpmnProcessId(), action + ReleaseChoices.describe(c, state)),
        c -> act(c.bpmnProcessId(), action),
        (c, _) -> new Context.OfSetting(c.tenantId(), c.bpmnProcessId()));
  }

  private static CommandKind ofReleases(String action) {
    return ofDeployers(
            (ChangeDeployment c, State state) ->
                act("" + c.deploymentKey(), action + ReleaseChoices.describe(c, state)),
            c -> act("" + c.deploymentKey(), action),
            (c, state) -> new Context.OfSetting(ReleaseChoices.tenantOf(c, state), ""))
        .byKey();
  }

  /// A caller who may deploy decides the default version anyway. These commands are accepted under
  /// overload, which a faulty version may be causing.
  private static <C extends Command> CommandKind ofDeployers(
      BiFunction<C, State, Act> done,
      Function<C, Act> tried,
      BiFunction<C, State, Context> context) {
    return CommandKind.<C>to(null, null, _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
        .permissionOnAll(CommandPermits.DEPLOY)
        .auditedFromState(done, tried, context)
        .runsWhileSuspended()
        .sizeNotCounted()
        .endingWork()
        .byPeople();
  }

  private static Act act(String id, String description) {
    return Act.on(Subject.RESOURCE, Verb.UPDATE, id).described(description);
  }
}
