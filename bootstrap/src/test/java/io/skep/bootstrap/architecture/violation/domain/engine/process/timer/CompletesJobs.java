package io.skep.bootstrap.architecture.violation.domain.engine.process.timer;

import io.skep.bootstrap.architecture.violation.domain.engine.Turn;
import io.skep.bootstrap.architecture.violation.domain.engine.process.job.CompleteJob;

/// Runs the command of another concept through a method that is not named `process`.
final class CompletesJobs {
  void fire(Turn turn) {
    CompleteJob.complete(new CompleteJob(), turn);
  }
}
