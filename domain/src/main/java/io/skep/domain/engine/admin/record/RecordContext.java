package io.skep.domain.engine.admin.record;

import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import java.util.List;

/// Data that the record stream shows with an event, but that is not needed to apply the event.
///
/// @param place of the element instance that it is about
/// @param scopes keys from the process instance to that element instance; empty if it is only about
///   a part of the element instance
/// @param details what the process instance was given when it was created
/// @param caller the call activity that made the process instance, `null` if none did
/// @param activation of the job that it is about, as it was before; `null` if there is none
/// @param trace of the process instance, `null` if it has none
public record RecordContext(
    Place place,
    List<Long> scopes,
    InstanceDetails details,
    RecordContext caller,
    Activation activation,
    InstanceTrace trace) {

  /// The activation state of a job.
  ///
  /// @param retries that are left
  /// @param worker empty if no worker has had the job
  /// @param deadlineMs until when the worker has it, epoch milliseconds; 0 if it has not
  public record Activation(int retries, String worker, long deadlineMs) {}

  /// Around this process instance and all that it lies in.
  public long rootProcessInstanceKey() {
    RecordContext outermost = this;
    while (outermost.caller != null) outermost = outermost.caller;
    return outermost.place.processInstanceKey();
  }
}
