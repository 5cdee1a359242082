package io.skep.partition.backup;

import io.skep.port.in.backup.Backups;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.threads.status.ShippingLags;
import jakarta.inject.Provider;

/// What the partitions of a broker with continuous backups share.
///
/// @param backups a provider, since it leads back to these partitions
/// @param intervalMs how often a leader ships its log
/// @param heapBytes the share of the heap of one replica
/// @param heldBytes how much log a leader keeps beyond its snapshots while the store is away
public record ContinuousBackup(
    BackupStore store,
    ShippedLogs logs,
    Provider<Backups> backups,
    ShippingLags lags,
    long intervalMs,
    long heapBytes,
    long heldBytes) {

  /// What all replicas of a broker keep together.
  public static final long HELD_BYTES_PER_BROKER = 512L << 20;

  /// The size from which no further entry goes into a shipped file.
  int fileBytes() {
    return Math.clamp(heapBytes / 32, 256 << 10, 8 << 20);
  }

  /// How many notes, counts and documents a replica remembers. Each takes about 64 bytes.
  public int maxNotes() {
    return Math.clamp(heapBytes / 64 / 64, 1_000, 100_000);
  }
}
