package io.skep.bootstrap.architecture.violation.adapter.connector.job;

public class KnowsTheWiring {
  io.skep.bootstrap.architecture.violation.adapter.connector.Wiring wiring;
}
