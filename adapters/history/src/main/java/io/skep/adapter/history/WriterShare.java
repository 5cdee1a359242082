package io.skep.adapter.history;

/// The resources that the history writer of one partition may use, so that all writers of a broker
/// need few transactions and little memory even with many partitions.
///
/// @param partitions how many histories the broker keeps
record WriterShare(int partitions) {
  /// About how many writes the partitions of a large broker make in a second.
  private static final int WRITES_PER_SECOND = 8;

  /// How long changes are buffered, in milliseconds. Each write creates and syncs a file, and many
  /// instances end in that time, so that their items are never in one. A checkpoint or a backup
  /// triggers the write at once.
  long gatherMs() {
    return Math.clamp(1_000L * partitions / WRITES_PER_SECOND, 4_000, 8_000);
  }

  /// The most bytes of turns that the partition keeps in memory until they are written.
  long heldBytes() {
    return Math.min(Runtime.getRuntime().maxMemory() / 12, 128 << 20) / Math.max(1, partitions);
  }
}
