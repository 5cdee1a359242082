package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.incident.IncidentEvent;
import io.skep.domain.engine.job.JobEvent;
import io.skep.domain.engine.job.JobKind;
import io.skep.domain.engine.job.JobOrigin;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Entity;
import java.util.Map;

/// Jobs, also after they have ended.
final class JobItems {
  private static final int CREATED = state("CREATED");
  private static final int COMPLETED = state("COMPLETED");
  private static final int FAILED = state("FAILED");
  private static final int ERROR_THROWN = state("ERROR_THROWN");
  private static final int TIMED_OUT = state("TIMED_OUT");
  private static final int RETRIES_UPDATED = state("RETRIES_UPDATED");
  private static final int CANCELED = state("CANCELED");
  private static final Map<JobKind, Integer> KINDS =
      Choice.ofAll(Entity.JOB, "kind", JobKind.class, JobItems::kind);
  private static final Map<JobKind, Integer> LISTENER_EVENTS =
      Choice.ofAll(Entity.JOB, "listenerEventType", JobKind.class, JobItems::listenerEvent);
  private static final int PLACE = column(Table.PLACE);
  private static final int TYPE = column("type");
  private static final int WORKER = column("worker");
  private static final int STATE = column("state");
  private static final int KIND = column("kind");
  private static final int LISTENER_EVENT = column("listenerEventType");
  private static final int RETRIES = column("retries");
  private static final int DEADLINE = column("deadline");
  private static final int CREATION = column("creationTime");
  private static final int UPDATE = column("lastUpdateTime");
  private static final int END = column("endTime");
  private static final int ERROR_CODE = column("errorCode");
  private static final int ERROR_MESSAGE = column("errorMessage");
  private static final int HAS_RETRIES_LEFT = column("hasFailedWithRetriesLeft");
  private static final int IS_DENIED = column("isDenied");
  private static final int DENIED_REASON = column("deniedReason");
  private static final int HEADERS = column("customHeaders");
  private static final int ELEMENT = column("elementInstanceKey");
  private static final int INSTANCE = column("processInstanceKey");

  private final Batch batch;
  private final Places places;
  private final Stored stored;

  /// Whether some of what was there before is still missing.
  boolean isSurveying;

  /// The job of a task listener that was completed last: a denial is the next thing to happen.
  private JobOrigin lastListener;

  JobItems(Batch batch, Places places, Stored stored) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
  }

  private static int column(String name) {
    return Table.of(Entity.JOB).column(name);
  }

  private static int state(String name) {
    return Choice.of(Entity.JOB, "state", name);
  }

  private static String kind(JobKind kind) {
    if (kind.isTaskListener()) return "TASK_LISTENER";
    return kind.isListener() ? "EXECUTION_LISTENER" : kind.name();
  }

  private static String listenerEvent(JobKind kind) {
    return switch (kind) {
      case BPMN_ELEMENT, AD_HOC_SUB_PROCESS -> "UNSPECIFIED";
      case START_LISTENER -> "START";
      case END_LISTENER -> "END";
      case BEFORE_ALL_LISTENER -> "BEFORE_ALL";
      case CANCEL_LISTENER -> "CANCEL";
      case CREATING_LISTENER -> "CREATING";
      case ASSIGNING_LISTENER -> "ASSIGNING";
      case UPDATING_LISTENER -> "UPDATING";
      case COMPLETING_LISTENER -> "COMPLETING";
      case CANCELING_LISTENER -> "CANCELING";
    };
  }

  void apply(JobEvent event, long timeMs) {
    switch (event) {
      case JobEvent.JobCreated(JobOrigin origin, int retries) -> begin(origin, retries, timeMs);
      // A worker has it, which is no state of its own outside.
      case JobEvent.JobActivated(JobOrigin origin, String worker, long deadlineMs) ->
          changed(origin, timeMs).set(WORKER, worker).set(DEADLINE, deadlineMs);
      case JobEvent.JobCompleted(JobOrigin origin) -> complete(origin, timeMs);
      case JobEvent.JobCanceled(JobOrigin origin) -> cancel(origin, timeMs);
      case JobEvent.JobFailed(JobOrigin origin, int retries, _, String message) ->
          changed(origin, timeMs)
              .set(STATE, FAILED)
              .set(RETRIES, retries)
              .set(HAS_RETRIES_LEFT, retries > 0)
              .set(ERROR_MESSAGE, message);
      // It ends with that, unless an incident follows.
      case JobEvent.JobErrorThrown(JobOrigin origin, String code, String message) ->
          end(origin, ERROR_THROWN, timeMs).set(ERROR_CODE, code).set(ERROR_MESSAGE, message);
      case JobEvent.JobTimedOut(JobOrigin origin) -> changed(origin, timeMs).set(STATE, TIMED_OUT);
      case JobEvent.JobRetriesUpdated(JobOrigin origin, int retries) ->
          changed(origin, timeMs).set(STATE, RETRIES_UPDATED).set(RETRIES, retries);
      case JobEvent.JobTimeoutUpdated(JobOrigin origin, long deadlineMs) ->
          changed(origin, timeMs).set(DEADLINE, deadlineMs);
      case JobEvent.JobRecurred _,
          JobEvent.JobYielded _,
          JobEvent.JobBlocked _,
          JobEvent.JobSuspended _,
          JobEvent.JobResumed _ -> {}
    }
  }

  /// A job whose error nobody catches waits for its incident.
  void apply(IncidentEvent event) {
    if (event instanceof IncidentEvent.IncidentCreated created && created.jobKey() != 0)
      batch.change(Entity.JOB, created.jobKey()).clear(END);
  }

  void apply(UserTaskEvent event) {
    if (!event.step().isDenial() || lastListener == null) return;
    if (lastListener.elementInstanceKey() != event.place().key()) return;
    String reason = event.deniedReason();
    batch
        .change(Entity.JOB, lastListener.key())
        .set(IS_DENIED, true)
        .set(DENIED_REASON, reason.isEmpty() ? null : reason);
  }

  private void complete(JobOrigin origin, long timeMs) {
    Row row = end(origin, COMPLETED, timeMs);
    if (!origin.kind().isTaskListener()) return;
    row.set(IS_DENIED, false);
    lastListener = origin;
  }

  /// A caught error terminates the element, which cancels the job that has ended with the error.
  private void cancel(JobOrigin origin, long timeMs) {
    if (stored.number(Entity.JOB, origin.key(), END) == 0) end(origin, CANCELED, timeMs);
  }

  private void begin(JobOrigin origin, int retries, long timeMs) {
    Row row = batch.begin(Entity.JOB, origin.key());
    row.set(PLACE, places.of(origin.place()))
        .set(TYPE, origin.type())
        .set(STATE, CREATED)
        .set(KIND, KINDS.get(origin.kind()))
        .set(LISTENER_EVENT, LISTENER_EVENTS.get(origin.kind()))
        .set(RETRIES, retries)
        .set(CREATION, timeMs)
        .set(UPDATE, timeMs)
        .set(HAS_RETRIES_LEFT, false)
        .set(ELEMENT, origin.elementInstanceKey())
        .set(INSTANCE, origin.place().processInstanceKey());
    JsonObject headers = origin.headers();
    if (!headers.isEmpty()) row.set(HEADERS, headers.toString());
  }

  private Row changed(JobOrigin origin, long timeMs) {
    return batch.change(Entity.JOB, origin.key()).set(UPDATE, timeMs);
  }

  private Row end(JobOrigin origin, int state, long timeMs) {
    // It may end before the survey has come to it. It had one retry at least.
    if (isSurveying && stored.number(Entity.JOB, origin.key(), ELEMENT) == 0)
      begin(origin, 1, timeMs);
    return changed(origin, timeMs).set(STATE, state).set(END, timeMs);
  }
}
