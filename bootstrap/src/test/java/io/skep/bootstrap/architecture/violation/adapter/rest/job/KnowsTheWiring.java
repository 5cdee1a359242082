package io.skep.bootstrap.architecture.violation.adapter.rest.job;

public class KnowsTheWiring {
  io.skep.bootstrap.architecture.violation.adapter.rest.Wiring wiring;
}
