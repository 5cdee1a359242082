package io.skep.port.out.backup;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A backup, and how much of the shipped log after it each partition gets.
///
/// @param ends one for each partition, in order; empty to restore only the backup
public record RestorePoint(long backupId, List<End> ends) {
  /// The backup without any shipped log.
  public static RestorePoint of(long backupId) {
    return new RestorePoint(backupId, List.of());
  }

  /// The last entry of one partition.
  ///
  /// @param files have all entries after `startIndex` up to `index`
  /// @param timeMs of that entry, epoch milliseconds
  /// @param shippedUntilMs see [ShippedLog#untilMs]
  /// @param isInDoubt whether the partition may have had later entries before the requested time
  ///   that it has not shipped
  public record End(
      int partitionId,
      long startIndex,
      long index,
      long timeMs,
      long shippedUntilMs,
      boolean isInDoubt,
      List<ShippedFile> files) {}

  /// A checksum of the backup's ID and of each partition's last index. Brokers compare it, so it
  /// must be the same in every release.
  public int fingerprint() {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (1 + ends.size())).putLong(backupId);
    for (End end : ends) bytes.putLong(end.index());
    var checksum = new CRC32C();
    checksum.update(bytes.flip());
    return (int) checksum.getValue();
  }

  /// The time of the newest entry, `null` without a shipped log.
  public @Nullable Instant time() {
    return ends.stream()
        .map(End::timeMs)
        .max(Long::compare)
        .map(Instant::ofEpochMilli)
        .orElse(null);
  }
}
