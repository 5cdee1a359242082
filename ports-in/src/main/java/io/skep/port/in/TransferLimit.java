package io.skep.port.in;

import io.skep.port.out.PartitionMetrics.Transfer;

/// The bandwidth that all partitions of a broker share to send snapshots and copies of their
/// history. Called on any thread; never blocks.
public interface TransferLimit {
  /// The value of [#bytesPerSecond] if there is no limit.
  long NONE = 0;

  /// The bytes of log entries that a replica retains for a transfer, so that the receiver can
  /// continue from the log afterwards.
  long RETAINED_LOG_BYTES = 512L << 20;

  /// The limit, or [#NONE].
  long bytesPerSecond();

  /// Counts a piece as sent, and queues it behind all pieces that were reserved before. A transfer
  /// reserves one piece at a time, so concurrent transfers take turns.
  ///
  /// @return nanoseconds to wait before the piece is sent, 0 or more
  long reserve(int partitionId, Transfer kind, int bytes);

  /// Counts a snapshot whose last piece is being sent.
  ///
  /// @param bytes of all its files, including what the receiver already had
  void snapshotSent(int partitionId, long bytes);

  /// The largest piece to send at once: the bytes of a tenth of a second, so that a piece does not
  /// occupy a slow link for long.
  default int maxPieceBytes() {
    long rate = bytesPerSecond();
    return rate == NONE ? Integer.MAX_VALUE : Math.clamp(rate / 10, 1, Integer.MAX_VALUE);
  }
}
