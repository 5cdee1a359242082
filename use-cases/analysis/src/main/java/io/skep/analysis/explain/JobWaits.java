package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.JobState;
import io.skep.port.in.query.JobTypeReads.JobType;
import io.skep.port.in.query.JobTypeReads.Overview;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides why an open job has not been completed.
final class JobWaits {
  private final long nowMs;
  private final Supplier<Overview> readControls;
  private final boolean isProcessPaused;
  private @Nullable Overview controls;

  /// @param readControls gives the pauses and limits; called at most once
  JobWaits(long nowMs, boolean isProcessPaused, Supplier<Overview> readControls) {
    this.isProcessPaused = isProcessPaused;
    this.nowMs = nowMs;
    this.readControls = readControls;
  }

  WaitReason of(Hit job) {
    long retries = requireNonNullElse(JobFields.RETRIES.of(job), 0L);
    WaitReason reason = ofState(job, retries).withRetries(retries);
    if (reason.needsWorker()) {
      if (requireNonNullElse(JobFields.IS_LEASED.of(job), false)) reason = reason.leased();
      if (isProcessPaused) reason = reason.pausedWithProcess();
      reason = withControls(reason, job);
    }
    long priority = requireNonNullElse(JobFields.PRIORITY.of(job), 0L);
    if (priority != 0) reason = reason.with("priority " + priority);
    ApiJobKind kind = JobFields.KIND.of(job);
    if (kind != ApiJobKind.EXECUTION_LISTENER && kind != ApiJobKind.TASK_LISTENER) return reason;
    String listener = kind + " (" + JobFields.LISTENER_EVENT_TYPE.of(job) + ")";
    return reason.with(listener.toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  /// An activation does not change a job's state, and a failure does not clear its deadline.
  private WaitReason ofState(Hit job, long retries) {
    String type = requireNonNull(JobFields.TYPE.of(job));
    String worker = requireNonNullElse(JobFields.WORKER.of(job), "");
    String error = requireNonNullElse(JobFields.ERROR_MESSAGE.of(job), "");
    JobState state = JobFields.STATE.of(job);
    long deadlineMs = requireNonNullElse(JobFields.DEADLINE.of(job), 0L);
    boolean isReleased = requireNonNullElse(JobFields.IS_RELEASED.of(job), false);
    if (retries > 0 && deadlineMs > nowMs && !isReleased)
      return WaitReason.activatedJob(type, worker, deadlineMs);
    if (state == JobState.ERROR_THROWN) return WaitReason.jobWithError(type);
    long nextRetryMs = requireNonNullElse(JobFields.NEXT_RETRY_TIME.of(job), 0L);
    boolean hasFailed =
        state == JobState.FAILED || (state == JobState.RETRIES_UPDATED && !error.isEmpty());
    if (hasFailed || retries <= 0 || nextRetryMs > 0)
      return WaitReason.failedJob(type, retries, nextRetryMs, error);
    return state == JobState.TIMED_OUT
        ? WaitReason.timedOutJob(type, worker)
        : WaitReason.job(type);
  }

  private WaitReason withControls(WaitReason reason, Hit job) {
    if (controls == null) controls = readControls.get();
    String tenantId = requireNonNull(JobFields.TENANT_ID.of(job));
    String type = requireNonNull(JobFields.TYPE.of(job));
    var process =
        new PausedProcess(tenantId, requireNonNull(JobFields.PROCESS_DEFINITION_ID.of(job)));
    Optional<JobType> found =
        controls.types().stream()
            .filter(each -> each.setting().tenantId().equals(tenantId))
            .filter(each -> each.setting().type().equals(type))
            .findFirst();
    JobTypeSetting setting =
        found.map(JobType::setting).orElseGet(() -> JobTypeSetting.none(tenantId, type));
    WaitReason held =
        reason.heldBy(
            controls.pausedProcesses().contains(process), setting.isPaused(), setting.limit());
    return found.filter(each -> each.usage().isHeldBack()).isPresent() ? held.atLimit() : held;
  }
}
