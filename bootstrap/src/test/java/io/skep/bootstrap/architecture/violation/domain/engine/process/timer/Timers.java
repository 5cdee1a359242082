package io.skep.bootstrap.architecture.violation.domain.engine.process.timer;

import io.skep.bootstrap.architecture.violation.domain.engine.Command;
import io.skep.bootstrap.architecture.violation.domain.engine.process.job.JobTable;
import io.skep.bootstrap.architecture.violation.domain.engine.process.job.Jobs;

/// Calls another concept's decisions and changes its table.
final class Timers {
  void fire(Command command, JobTable jobs) {
    Jobs.process(command);
    jobs.apply(command);
  }
}
