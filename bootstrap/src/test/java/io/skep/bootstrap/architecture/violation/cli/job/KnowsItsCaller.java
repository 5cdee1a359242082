package io.skep.bootstrap.architecture.violation.cli.job;

import io.skep.bootstrap.architecture.violation.cli.CallsJobs;

public class KnowsItsCaller {
  public CallsJobs caller;
}
