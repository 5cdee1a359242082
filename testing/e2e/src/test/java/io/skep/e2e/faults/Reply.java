package io.skep.e2e.faults;

import java.util.List;
import java.util.Map;

/// What a client learned from a [Request].
sealed interface Reply {
  Reply DONE = new Done();
  Reply PENDING = new Unknown("no response yet");

  sealed interface Acknowledged extends Reply {}

  record Done() implements Acknowledged {}

  record Created(long instanceKey) implements Acknowledged {}

  record Variables(Map<String, String> values) implements Acknowledged {}

  record Jobs(List<Job> jobs) implements Acknowledged {}

  /// An activated job.
  ///
  /// @param deadlineMs the end of the job's timeout by the broker's clock, epoch milliseconds
  record Job(String order, long key, long deadlineMs) {}

  /// The gateway promises that the request has not run: it had no leader, or was overloaded.
  record Refused(String reason) implements Reply {}

  record NotFound() implements Reply {}

  /// The request may have run, or may still run.
  record Unknown(String reason) implements Reply {}

  /// An error that no fault justifies.
  record Unexpected(String error) implements Reply {}
}
