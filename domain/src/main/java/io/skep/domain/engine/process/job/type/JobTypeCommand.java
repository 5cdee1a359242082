package io.skep.domain.engine.process.job.type;

import io.skep.domain.access.Reach;
import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.job.RetryPolicy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands that limit and pause jobs, and set retry policies. Partition 1 decides and distributes
/// the result. Each command is idempotent, because it carries the desired state and not a delta.
public sealed interface JobTypeCommand extends Command {

  /// Changes one part of a [JobTypeSetting].
  sealed interface ChangeJobType extends JobTypeCommand {
    String tenantId();

    String type();
  }

  /// Sets the limit of a type.
  ///
  /// @param limit `null` for none
  record LimitJobType(String tenantId, String type, @Nullable JobLimit limit)
      implements ChangeJobType {
    private static final CommandKind KIND = ofType("LIMIT", LimitJobType::act);

    private Act act() {
      return limit == null
          ? Act.on(Subject.JOB, Verb.DELETE, type).described("limit")
          : Act.on(Subject.JOB, Verb.UPDATE, type).described("limit: " + limit.describe());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sets the retry policy of a type. It applies from each job's next failure.
  ///
  /// @param policy `null` for none
  record SetRetryPolicy(String tenantId, String type, @Nullable RetryPolicy policy)
      implements ChangeJobType {
    private static final CommandKind KIND = ofType("SET_RETRY_POLICY", SetRetryPolicy::act);

    private Act act() {
      return policy == null
          ? Act.on(Subject.JOB, Verb.DELETE, type).described("retry policy")
          : Act.on(Subject.JOB, Verb.UPDATE, type).described("retry policy: " + policy.describe());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Pauses or resumes a type.
  record PauseJobType(String tenantId, String type, boolean isPaused) implements ChangeJobType {
    private static final CommandKind KIND =
        ofType("PAUSE", PauseJobType::act).naming("isPaused", "paused");

    private Act act() {
      return Act.on(Subject.JOB, isPaused ? Verb.SUSPEND : Verb.RESUME, type).described("job type");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Pauses or resumes the jobs of a process.
  record PauseProcess(PausedProcess process, boolean isPaused) implements JobTypeCommand {
    private static final CommandKind KIND =
        ofClients(
                "PROCESS_JOBS",
                "PAUSE",
                c -> c.process().bpmnProcessId(),
                PauseProcess::act,
                c -> new Context.OfSetting(c.process().tenantId(), c.process().bpmnProcessId()))
            .naming("isPaused", "paused");

    private Act act() {
      return Act.on(
              Subject.RESOURCE, isPaused ? Verb.SUSPEND : Verb.RESUME, process.bpmnProcessId())
          .described("jobs of the process");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings a setting to another partition. A message between partitions.
  record DistributeJobType(JobTypeSetting setting) implements JobTypeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings the pause of a process, or its end, to another partition. A message between partitions.
  record DistributeProcessPause(PausedProcess process, boolean isPaused) implements JobTypeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// These commands are accepted even under overload, because that is when they are needed.
  private static <C extends Command> CommandKind ofClients(
      String valueType,
      String intent,
      Function<C, String> processId,
      Function<C, Act> act,
      Function<C, Context> context) {
    return CommandKind.<C>to(
            valueType, intent, _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
        .permission(CommandPermits.SUSPEND_INSTANCE, processId)
        .audited(act, context)
        .runsWhileSuspended()
        .sizeNotCounted()
        .endingWork()
        .byPeople();
  }

  /// A type has jobs in any process, so the permission is needed on all of them.
  private static <C extends ChangeJobType> CommandKind ofType(String intent, Function<C, Act> act) {
    return ofClients(
        "JOB_TYPE", intent, _ -> Reach.WILDCARD, act, c -> new Context.OfSetting(c.tenantId(), ""));
  }
}
