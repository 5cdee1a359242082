package io.skep.camunda7.jobs;

import io.skep.api.model.ActivatedJob;
import io.skep.camunda7.model.Code;
import io.skep.camunda7.model.ProcessModel;
import io.skep.camunda7.model.Step;

/// An activated job that this application runs.
record Work(ActivatedJob job, ProcessModel model, Code code, Step step) {

  /// Returns whether the job has to agree with other jobs of its instance on which one runs.
  boolean needsTurn() {
    return model.steps().hasParallelPaths() && step.isExclusive();
  }

  /// Returns whether a request that completes, assigns or updates a task waits for this listener.
  boolean isAwaited() {
    return !job.userTask().action().isEmpty();
  }

  /// Returns whether the job's variables include those of that request, which no search shows yet.
  boolean hasSubmittedVariables() {
    return step.event().equals("COMPLETING") || step.event().equals("UPDATING");
  }
}
