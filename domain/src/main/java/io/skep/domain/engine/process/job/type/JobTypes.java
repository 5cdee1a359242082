package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.job.type.JobTypeCommand.ChangeJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeProcessPause;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.job.type.JobTypeEvent.JobTypeChanged;
import io.skep.domain.engine.process.job.type.JobTypeEvent.ProcessPauseChanged;
import java.util.List;
import java.util.function.UnaryOperator;

/// Handles the commands that limit or pause job types, set their retry policies, and pause the jobs
/// of a process.
public final class JobTypes {
  /// How many types may have a setting, and how many processes may be paused.
  public static final int MOST = 1_000;

  public static final int MOST_TYPE_CHARS = 1_000;

  private JobTypes() {}

  public static void process(JobTypeCommand command, Turn turn) {
    switch (command) {
      case LimitJobType limit -> limit(limit, turn);
      case SetRetryPolicy set -> setRetryPolicy(set, turn);
      case PauseJobType pause -> change(pause, before -> before.pausing(pause.isPaused()), turn);
      case PauseProcess(PausedProcess process, boolean isPaused) -> pause(process, isPaused, turn);
      case DistributeJobType(JobTypeSetting setting) -> take(-1, setting, () -> {}, turn);
      case DistributeProcessPause(PausedProcess process, boolean isPaused) ->
          take(-1, process, isPaused, turn);
    }
  }

  private static void limit(LimitJobType command, Turn turn) {
    JobLimit limit = command.limit();
    String problem = limit == null ? null : limit.problem();
    if (problem != null) turn.reject(Reason.INVALID_ARGUMENT, problem);
    else change(command, before -> before.limiting(limit, turn.lastKey() + 1), turn);
  }

  private static void setRetryPolicy(SetRetryPolicy command, Turn turn) {
    RetryPolicy policy = command.policy();
    String problem = policy == null ? null : policy.problem();
    if (problem != null) turn.reject(Reason.INVALID_ARGUMENT, problem);
    else change(command, before -> before.retrying(policy), turn);
  }

  private static void change(ChangeJobType command, UnaryOperator<JobTypeSetting> edit, Turn turn) {
    String type = command.type();
    if (type.isBlank() || type.length() > MOST_TYPE_CHARS) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected a job type of 1 to %d characters, but it %s"
              .formatted(MOST_TYPE_CHARS, type.isBlank() ? "is blank" : "has " + type.length()));
      return;
    }
    JobTypeTable table = turn.state().jobTypes();
    JobTypeSetting none = JobTypeSetting.none(command.tenantId(), type);
    JobTypeSetting before = table.get(none.queue());
    JobTypeSetting setting = edit.apply(before == null ? none : before);
    if (before == null && !setting.isNone() && table.all().size() >= MOST) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected at most %d job types with settings, but the limit is reached: remove the settings of an unused job type"
              .formatted(MOST));
      return;
    }
    long key = turn.nextKey();
    List<Command> news = List.of(new DistributeJobType(setting));
    take(key, setting, () -> Distributions.begin(key, new Answer.Done(key), news, turn), turn);
  }

  private static void pause(PausedProcess process, boolean isPaused, Turn turn) {
    JobTypeTable table = turn.state().jobTypes();
    String id = process.bpmnProcessId();
    // A process that was deleted while it was paused can still be resumed.
    if (!table.isPaused(id, process.tenantId())) {
      if (turn.state().processes().nextVersion(id, process.tenantId()) == 1) {
        turn.reject(
            Reason.NOT_FOUND,
            "Expected to %s process '%s', but none with this id was deployed"
                .formatted(isPaused ? "pause" : "resume", id));
        return;
      }
      if (isPaused && table.pausedProcesses().size() >= MOST) {
        turn.reject(
            Reason.INVALID_STATE,
            "Expected at most %d paused processes, but the limit is reached: resume one"
                .formatted(MOST));
        return;
      }
    }
    long key = turn.nextKey();
    take(key, process, isPaused, turn);
    Distributions.begin(
        key, new Answer.Done(key), List.of(new DistributeProcessPause(process, isPaused)), turn);
  }

  /// @param distribute notifies the other partitions, which must know a limit before they get
  ///   shares
  private static void take(long key, JobTypeSetting setting, Runnable distribute, Turn turn) {
    JobTypeSetting known = turn.state().jobTypes().get(setting.queue());
    JobTypeSetting before =
        known == null ? JobTypeSetting.none(setting.tenantId(), setting.type()) : known;
    turn.append(new JobTypeChanged(key, setting));
    distribute.run();
    boolean hasOtherLimit = setting.revision() != before.revision();
    if (hasOtherLimit && setting.limit() != null)
      Quotas.limited(setting.queue(), setting.epoch() != before.epoch(), turn);
    if (hasOtherLimit || (before.isPaused() && !setting.isPaused()))
      turn.announceJobs(setting.queue());
  }

  private static void take(long key, PausedProcess process, boolean isPaused, Turn turn) {
    boolean wasPaused =
        turn.state().jobTypes().isPaused(process.bpmnProcessId(), process.tenantId());
    turn.append(new ProcessPauseChanged(key, process, isPaused));
    if (wasPaused && !isPaused)
      JobWaits.announce(process.bpmnProcessId(), process.tenantId(), turn);
  }
}
