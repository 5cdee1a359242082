package io.skep.partition.state;

/// Estimates how long a restart would take to apply the entries since the last checkpoint, so that
/// a costly log triggers a checkpoint. The log's size is no measure of that, because one small
/// command can run thousands of steps.
///
/// Written with the engine's lock held, read from any thread.
final class ReplayCost {
  /// Records are the main measure, because the time of a warm JVM says little about a cold one.
  static final long MAX_RECORDS = 500_000;

  /// For commands that compute much and write few records.
  static final long MAX_NANOS = 10_000_000_000L;

  private long records;
  private long nanos;
  private volatile boolean isHigh;

  /// Counts an entry with its commands and events, and the time that it took to apply.
  void applied(int entryRecords, long entryNanos) {
    records += entryRecords;
    nanos += entryNanos;
    if (records >= MAX_RECORDS || nanos >= MAX_NANOS) isHigh = true;
  }

  /// A checkpoint begins, or was restored.
  void reset() {
    records = 0;
    nanos = 0;
    isHigh = false;
  }

  boolean isHigh() {
    return isHigh;
  }
}
