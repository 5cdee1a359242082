package io.skep.partition.backup;

import io.skep.port.in.backup.Backups;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.threads.status.ShippingLags;
import jakarta.inject.Provider;

/// The settings and stores for continuous backups, shared by all partitions of a broker.
///
/// @param backups a provider, because [Backups] itself depends on these partitions
/// @param intervalMs how often a leader ships its log
/// @param heapBytes one replica's share of the heap
/// @param heldBytes how much log a leader keeps beyond its snapshots while the store is unavailable
public record ContinuousBackup(
    BackupStore store,
    ShippedLogs logs,
    Provider<Backups> backups,
    ShippingLags lags,
    long intervalMs,
    long heapBytes,
    long heldBytes) {

  /// The unshipped log that all replicas of a broker may keep in total.
  public static final long HELD_BYTES_PER_BROKER = 512L << 20;

  /// The size at which a shipped file is full.
  int fileBytes() {
    return Math.clamp(heapBytes / 32, 256 << 10, 8 << 20);
  }

  /// How many notes, counts and documents a replica remembers. Each takes about 64 bytes.
  public int maxNotes() {
    return Math.clamp(heapBytes / 64 / 64, 1_000, 100_000);
  }
}
