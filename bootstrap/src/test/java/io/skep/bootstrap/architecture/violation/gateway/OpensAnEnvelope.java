package io.skep.bootstrap.architecture.violation.gateway;

import io.skep.bootstrap.architecture.violation.domain.engine.admin.envelope.NumberedCommand;

final class OpensAnEnvelope {
  boolean isNumbered(Object command) {
    return command instanceof NumberedCommand;
  }
}
