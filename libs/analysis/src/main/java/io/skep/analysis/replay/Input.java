package io.skep.analysis.replay;

import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Something that reached a process instance from outside.
///
/// Its variables are those that left a trace in the history. A value that a variable already had
/// leaves none.
public sealed interface Input {
  /// Epoch milliseconds.
  long atMs();

  /// The element instance that received it. For a boundary event, that is the activity.
  Address at();

  /// The kind of start event.
  enum Trigger {
    NONE,
    MESSAGE,
    SIGNAL,
    TIMER,
    CONDITION
  }

  /// Starts the instance.
  ///
  /// @param name of the message or signal, otherwise empty
  /// @param correlationKey of the message, otherwise empty
  record Start(
      long atMs,
      Address at,
      Trigger trigger,
      String startEventId,
      String name,
      String correlationKey,
      JsonObject variables)
      implements Input {}

  /// Completes the job of a task or of a listener.
  ///
  /// @param result only for the job of an ad-hoc sub-process
  record CompleteJob(
      long atMs,
      Address at,
      JobKind kind,
      String jobType,
      JsonObject variables,
      @Nullable JobResult result)
      implements Input {}

  /// A worker's BPMN error.
  record ThrowError(
      long atMs, Address at, String jobType, String code, String message, JsonObject variables)
      implements Input {}

  /// Completes a user task that is not implemented as a job.
  record CompleteTask(long atMs, Address at, JsonObject variables) implements Input {}

  record Message(long atMs, Address at, String name, String correlationKey, JsonObject variables)
      implements Input {}

  record Signal(long atMs, Address at, String name, JsonObject variables) implements Input {}

  /// Fires a timer that `at` waits for.
  ///
  /// @param dueAtMs epoch milliseconds; a timer can fire later, or earlier by hand
  record FireTimer(long atMs, Address at, String eventId, long dueAtMs) implements Input {}

  /// Sets variables that are local to `at`.
  record SetVariables(long atMs, Address at, JsonObject variables) implements Input {}

  record ResolveIncident(long atMs, Address at) implements Input {}

  /// Starts activities of an ad-hoc sub-process.
  ///
  /// @param endsRest whether its active activities are terminated
  record ActivateActivities(long atMs, Address at, List<Activity> activities, boolean endsRest)
      implements Input {}

  /// Cancels the process instance.
  record Cancel(long atMs, Address at) implements Input {}
}
