package io.skep.analysis.scenario;

import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// What a worker does with a job, or a user with a user task.
public sealed interface Response {

  /// Completes the job or user task.
  ///
  /// @param result of a task listener or of the job of an ad-hoc sub-process
  record Complete(JsonObject variables, @Nullable JobResult result) implements Response {}

  /// Fails the job.
  ///
  /// @param retries that remain; `null` for one less than the job has
  /// @param backoffMs 0 for the backoff of the retry policy, if there is one
  record Fail(String message, @Nullable Integer retries, long backoffMs, JsonObject variables)
      implements Response {}

  /// Throws a BPMN error.
  record Throw(String code, String message, JsonObject variables) implements Response {}

  /// Leaves the job as it is.
  record Wait() implements Response {}
}
