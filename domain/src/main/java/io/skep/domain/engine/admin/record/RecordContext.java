package io.skep.domain.engine.admin.record;

import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import java.util.List;

/// Data that the record stream shows with an event, but that is not needed to apply the event.
///
/// @param place the element instance that the event concerns
/// @param scopes keys from the process instance to that element instance; empty if the event only
///   concerns a part of the element instance
/// @param details the details that the process instance was created with
/// @param caller the call activity that created the process instance; `null` if there is none
/// @param activation the state of the event's job before the event; `null` if there is no job
/// @param trace the trace of the process instance; `null` if it has none
public record RecordContext(
    Place place,
    List<Long> scopes,
    InstanceDetails details,
    RecordContext caller,
    Activation activation,
    InstanceTrace trace) {

  /// The activation state of a job.
  ///
  /// @param retries the remaining retries
  /// @param worker empty if no worker has activated the job
  /// @param deadlineMs when the activation times out, epoch milliseconds; 0 if it is not activated
  public record Activation(int retries, String worker, long deadlineMs) {}

  /// The key of the outermost process instance in the chain of callers.
  public long rootProcessInstanceKey() {
    RecordContext outermost = this;
    while (outermost.caller != null) outermost = outermost.caller;
    return outermost.place.processInstanceKey();
  }
}
