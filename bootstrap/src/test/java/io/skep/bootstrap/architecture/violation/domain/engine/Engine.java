package io.skep.bootstrap.architecture.violation.domain.engine;

import io.skep.bootstrap.architecture.violation.domain.engine.process.job.Jobs;

/// May call deciders.
public final class Engine {
  void run(Command command) {
    Jobs.process(command);
  }
}
