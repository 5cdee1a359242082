package io.skep.bootstrap.architecture.violation.domain.engine.process.job;

import io.skep.bootstrap.architecture.violation.domain.engine.Command;
import io.skep.bootstrap.architecture.violation.domain.engine.Turn;

public record CompleteJob() implements Command {
  public static void complete(CompleteJob command, Turn turn) {}
}
