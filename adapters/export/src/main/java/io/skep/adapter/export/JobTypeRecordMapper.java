package io.skep.adapter.export;

import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.job.type.JobTypeEvent;
import io.skep.domain.engine.process.job.type.JobTypeEvent.JobTypeChanged;
import io.skep.domain.engine.process.job.type.JobTypeEvent.ProcessPauseChanged;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.PausedProcess;

/// Maps changes of job limits, retry policies and pauses to records. Zeebe's protocol has no such
/// value types.
final class JobTypeRecordMapper {
  private JobTypeRecordMapper() {}

  /// Returns `null` for a change that was distributed from partition 1, which exports the record.
  static Vocabulary of(JobTypeEvent event) {
    if (event.key() < 0) return null;
    return switch (event) {
      case JobTypeChanged(_, JobTypeSetting setting) ->
          new Vocabulary("JOB_TYPE", "UPDATED", to -> setting(setting, to));
      case ProcessPauseChanged(_, PausedProcess process, boolean isPaused) ->
          new Vocabulary(
              "PROCESS_JOBS",
              isPaused ? "PAUSED" : "RESUMED",
              to ->
                  to.text("tenantId", process.tenantId())
                      .text("bpmnProcessId", process.bpmnProcessId()));
    };
  }

  static void command(SetRetryPolicy command, JsonLine to) {
    to.text("tenantId", command.tenantId()).text("type", command.type());
    if (command.policy() != null) retryPolicy(command.policy(), to);
  }

  private static void retryPolicy(RetryPolicy policy, JsonLine to) {
    to.text("backoff", policy.backoffText())
        .json("multiplier", policy.multiplierText())
        .text("maxBackoff", policy.maxBackoffText())
        .json("jitter", policy.jitterText())
        .texts("noRetryOn", policy.noRetryOn());
    if (policy.maxTimeouts() != 0) to.number("maxTimeouts", policy.maxTimeouts());
  }

  private static void setting(JobTypeSetting setting, JsonLine to) {
    to.text("tenantId", setting.tenantId())
        .text("type", setting.type())
        .flag("paused", setting.isPaused());
    RetryPolicy policy = setting.retryPolicy();
    if (policy != null) retryPolicy(policy, to);
    JobLimit limit = setting.limit();
    if (limit != null)
      to.number("maxActive", limit.maxActive())
          .number("rate", limit.rate())
          .number("period", limit.periodMs())
          .text("key", limit.key())
          .number("maxActivePerKey", limit.maxActivePerKey())
          .number("ratePerKey", limit.ratePerKey());
  }
}
