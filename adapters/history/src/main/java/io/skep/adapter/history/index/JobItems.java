package io.skep.adapter.history.index;

import static io.skep.domain.engine.process.timer.TimerChange.LATEST_MS;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.JobState;
import org.jspecify.annotations.Nullable;

/// Indexes jobs, ended ones too.
final class JobItems {

  private final Batch batch;
  private final ElementDictionary places;
  private final StoredItems stored;

  /// The last completed task listener job. If the listener denied the step, that event comes next.
  private @Nullable JobOrigin lastListener;

  JobItems(Batch batch, ElementDictionary places, StoredItems stored) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
  }

  void apply(JobEvent event, long timeMs) {
    switch (event) {
      case JobEvent.JobCreated(JobOrigin origin, int retries) -> begin(origin, retries, timeMs);
      // The API has no separate state for an activated job.
      case JobEvent.JobActivated(JobOrigin origin, String worker, long deadlineMs) ->
          withDetails(origin, changed(origin, timeMs))
              .set(JobFields.WORKER, worker)
              .set(JobFields.DEADLINE, deadlineMs)
              .clear(JobFields.IS_RELEASED);
      case JobEvent.JobPriorityUpdated(JobOrigin origin) ->
          changed(origin, timeMs).set(JobFields.PRIORITY, origin.priority());
      case JobEvent.JobCompleted(JobOrigin origin, _) -> complete(origin, timeMs);
      case JobEvent.JobCanceled(JobOrigin origin) -> cancel(origin, timeMs);
      case JobEvent.JobFailed failed -> fail(failed, timeMs);
      case JobEvent.JobRecurred _ ->
          batch.change(Entity.JOB, event.key()).clear(JobFields.NEXT_RETRY_TIME);
      // The error ends the job, unless an incident follows. In a survey the job has no time and
      // stays open: its incident may be newer than the survey, and already indexed.
      case JobEvent.JobErrorThrown(JobOrigin origin, String code, String message) ->
          end(origin, JobState.ERROR_THROWN, timeMs)
              .setTime(JobFields.END_TIME, timeMs)
              .set(JobFields.IS_RELEASED, true)
              .set(JobFields.ERROR_CODE, code)
              .set(JobFields.ERROR_MESSAGE, message);
      case JobEvent.JobTimedOut(JobOrigin origin) ->
          changed(origin, timeMs)
              .set(JobFields.STATE, JobState.TIMED_OUT)
              .set(JobFields.IS_RELEASED, true);
      case JobEvent.JobRetriesUpdated(JobOrigin origin, int retries) ->
          changed(origin, timeMs)
              .set(JobFields.STATE, JobState.RETRIES_UPDATED)
              .set(JobFields.RETRIES, retries);
      case JobEvent.JobTimeoutUpdated(JobOrigin origin, long deadlineMs) ->
          changed(origin, timeMs).set(JobFields.DEADLINE, deadlineMs);
      case JobEvent.JobAssigned(JobOrigin origin) ->
          changed(origin, timeMs)
              .set(JobFields.CUSTOM_HEADERS, origin.headers().toString())
              .setTime(JobFields.ASSIGNMENT_TIME, timeMs);
      // The job never reached its worker, so the deadline no longer applies.
      case JobEvent.JobYielded(JobOrigin origin) ->
          changed(origin, timeMs).clear(JobFields.DEADLINE);
      case JobEvent.JobBlocked _, JobEvent.JobSuspended _, JobEvent.JobResumed _ -> {}
    }
  }

  /// Reopens a job with an uncaught error, which waits for its incident to be resolved.
  void apply(IncidentEvent event) {
    if (event instanceof IncidentEvent.IncidentCreated created && created.jobKey() != 0)
      batch.change(Entity.JOB, created.jobKey()).clear(JobFields.END_TIME);
  }

  void apply(UserTaskEvent event) {
    if (!event.step().isDenial() || lastListener == null) return;
    if (lastListener.elementInstanceKey() != event.place().key()) return;
    String reason = event.deniedReason();
    batch
        .change(Entity.JOB, lastListener.key())
        .set(JobFields.IS_DENIED, true)
        .set(JobFields.DENIED_REASON, reason.isEmpty() ? null : reason);
  }

  private void fail(JobEvent.JobFailed failed, long timeMs) {
    long count = stored.number(Entity.JOB, failed.key(), JobFields.FAILURE_COUNT);
    String before = count == 0 ? null : stored.text(Entity.JOB, failed.key(), JobFields.FAILURES);
    // A worker may request any backoff, but clients cannot parse dates after the year 9999.
    Row row =
        changed(failed.origin(), timeMs)
            .set(JobFields.STATE, JobState.FAILED)
            .set(JobFields.IS_RELEASED, true)
            .setTime(JobFields.FAILURE_TIME, timeMs)
            .setTime(JobFields.NEXT_RETRY_TIME, Math.min(failed.againAtMs(), LATEST_MS))
            .set(JobFields.RETRIES, failed.retries())
            .set(JobFields.HAS_FAILED_WITH_RETRIES_LEFT, failed.retries() > 0)
            .set(JobFields.ERROR_MESSAGE, failed.errorMessage());
    // A survey reports only that the job has failed, not when or how often.
    if (timeMs == Row.UNKNOWN_TIME) return;
    row.set(JobFields.FAILURE_COUNT, count + 1)
        .set(JobFields.FAILURES, LastFailures.with(before, failed, timeMs));
  }

  private void complete(JobOrigin origin, long timeMs) {
    Row row = end(origin, JobState.COMPLETED, timeMs);
    if (!origin.kind().isTaskListener()) return;
    row.set(JobFields.IS_DENIED, false);
    lastListener = origin;
  }

  /// A caught error terminates the element, which cancels the job that has ended with the error.
  private void cancel(JobOrigin origin, long timeMs) {
    if (stored.number(Entity.JOB, origin.key(), JobFields.END_TIME) == 0)
      end(origin, JobState.CANCELED, timeMs).clear(JobFields.NEXT_RETRY_TIME);
  }

  private void begin(JobOrigin origin, int retries, long timeMs) {
    Row row = batch.begin(Entity.JOB, origin.key());
    row.setPlace(places.of(origin.place()))
        .set(JobFields.TYPE, origin.type())
        .set(JobFields.STATE, JobState.CREATED)
        .set(JobFields.KIND, ApiJobKind.of(origin.kind()))
        .set(JobFields.LISTENER_EVENT_TYPE, JobListenerEventType.of(origin.kind()))
        .set(JobFields.RETRIES, retries)
        .setTime(JobFields.CREATION_TIME, timeMs)
        .setTime(JobFields.LAST_UPDATE_TIME, timeMs)
        .set(JobFields.HAS_FAILED_WITH_RETRIES_LEFT, false)
        .set(JobFields.ELEMENT_INSTANCE_KEY, origin.elementInstanceKey())
        .set(JobFields.PROCESS_INSTANCE_KEY, origin.place().processInstanceKey());
    withDetails(origin, row);
    JsonObject headers = origin.headers();
    if (!headers.isEmpty()) row.set(JobFields.CUSTOM_HEADERS, headers.toString());
  }

  /// Also called on each activation, because rows from an earlier version lack the priority.
  private static Row withDetails(JobOrigin origin, Row row) {
    if (origin.priority() != 0) row.set(JobFields.PRIORITY, origin.priority());
    return origin.isLeased() ? row.set(JobFields.IS_LEASED, true) : row;
  }

  private Row changed(JobOrigin origin, long timeMs) {
    return batch.change(Entity.JOB, origin.key()).setTime(JobFields.LAST_UPDATE_TIME, timeMs);
  }

  private Row end(JobOrigin origin, JobState state, long timeMs) {
    // It had at least one retry.
    if (stored.isUnsurveyed(Entity.JOB, origin.key())) begin(origin, 1, Row.UNKNOWN_TIME);
    return changed(origin, timeMs).set(JobFields.STATE, state).set(JobFields.END_TIME, timeMs);
  }
}
