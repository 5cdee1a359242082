package io.skep.bootstrap.architecture.violation.gateway;

import io.skep.bootstrap.architecture.violation.domain.engine.Engine;

final class RunsAnEngine {
  final Engine engine = new Engine();
}
