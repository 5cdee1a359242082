package io.skep.bootstrap.architecture.violation.adapter.connector;

public class Wiring {
  io.skep.bootstrap.architecture.violation.adapter.connector.job.KnowsTheWiring job;
}
