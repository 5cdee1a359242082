package io.skep.bootstrap.architecture.violation.cli;

import io.skep.bootstrap.architecture.violation.cli.job.KnowsItsCaller;

public class CallsJobs {
  public KnowsItsCaller jobs;
}
