package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Numbered;

/// What can be done with a job.
public enum JobState implements Numbered {
  ACTIVATABLE(1),
  /// A worker has it.
  ACTIVATED(2),
  /// In back-off, without retries, or blocked by an incident.
  FAILED(3),
  ERROR_THROWN(4);

  public static final JobState[] ALL = values();

  private final int number;

  JobState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
