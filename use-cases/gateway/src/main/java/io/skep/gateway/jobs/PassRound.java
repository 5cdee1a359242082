package io.skep.gateway.jobs;

/// Counts the results of the partitions that a [JobPass] has asked in parallel in one round.
final class PassRound {
  private final int partitions;
  private int empty;
  private int jobs;

  PassRound(int partitions) {
    this.partitions = partitions;
  }

  /// A partition had no jobs, or has refused the request.
  void addEmpty() {
    empty++;
  }

  void addJobs(int count) {
    jobs += count;
  }

  boolean wasMostlyEmpty() {
    return 2 * empty > partitions;
  }

  /// The average, and at least 1.
  int jobsPerPartition() {
    return Math.max(1, jobs / Math.max(1, partitions));
  }
}
