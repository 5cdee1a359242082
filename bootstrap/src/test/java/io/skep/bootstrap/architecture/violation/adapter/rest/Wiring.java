package io.skep.bootstrap.architecture.violation.adapter.rest;

public class Wiring {
  io.skep.bootstrap.architecture.violation.adapter.rest.job.KnowsTheWiring job;
}
