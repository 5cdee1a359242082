package io.skep.camunda7.api;

import java.time.Instant;
import java.util.Map;

/// What the test support adds to the handling of timers and asynchronous continuations. It owns the
/// cluster, and may therefore change models and timers. The defaults apply outside tests.
public interface JobControl {
  /// The control of an application that shares its cluster.
  JobControl NONE = new JobControl() {};

  /// Returns whether no other replica waits for the jobs that this one does not run.
  default boolean isOnlyReplica() {
    return false;
  }

  /// Returns what to deploy in place of a converted BPMN file.
  default byte[] prepare(String fileName, byte[] converted) {
    return converted;
  }

  /// Precedes each query for jobs.
  ///
  /// @param filter selects the query's instances in any of Skep's searches
  default void beforeQuery(Map<String, ?> filter) {}

  /// Returns the time that Skep has to store for a timer's due date.
  default Instant toStored(Instant dueDate) {
    return dueDate;
  }

  /// Reverses [#toStored].
  default Instant toDueDate(Instant stored) {
    return stored;
  }

  /// Runs a call of `executeJob` on the current thread.
  default void execute(Runnable execution) {
    execution.run();
  }

  /// Reports that `executeJob` has failed at a later element than the job's own, so that Skep keeps
  /// steps that Camunda 7 rolled back.
  default void failedAt(String elementInstanceKey) {}
}
