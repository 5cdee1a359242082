package io.skep.domain.engine.jobtype;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.job.RetryPolicy;
import org.jspecify.annotations.Nullable;

/// Commands that limit and pause jobs. Partition 1 decides and tells the others. Each may be
/// repeated: it says what is to hold, not what is to change.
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
    private static final CommandKind KIND = ofClients("JOB_TYPE", "LIMIT");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sets the retry policy of a type. It holds from each job's next failure on.
  ///
  /// @param policy `null` for none
  record SetRetryPolicy(String tenantId, String type, @Nullable RetryPolicy policy)
      implements ChangeJobType {
    private static final CommandKind KIND = ofClients("JOB_TYPE", "SET_RETRY_POLICY");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Pauses or resumes a type.
  record PauseJobType(String tenantId, String type, boolean isPaused) implements ChangeJobType {
    private static final CommandKind KIND =
        ofClients("JOB_TYPE", "PAUSE").naming("isPaused", "paused");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Pauses or resumes the jobs of a process.
  record PauseProcess(PausedProcess process, boolean isPaused) implements JobTypeCommand {
    private static final CommandKind KIND =
        ofClients("PROCESS_JOBS", "PAUSE").naming("isPaused", "paused");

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

  /// Brings the pause of a process, or its end, to another partition. Likewise.
  record DistributeProcessPause(PausedProcess process, boolean isPaused) implements JobTypeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// They are taken under any load: that is when they are needed.
  private static CommandKind ofClients(String valueType, String intent) {
    return CommandKind.to(
            valueType, intent, _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
        .endingWork()
        .byPeople()
        .needing(Feature.JOB_LIMITS);
  }
}
