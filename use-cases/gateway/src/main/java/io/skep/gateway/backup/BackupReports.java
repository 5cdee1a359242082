package io.skep.gateway.backup;

import static java.util.Objects.requireNonNull;

import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Derives the state of a backup from its stored parts.
final class BackupReports {
  /// For this long after a backup has started, its missing parts may still arrive.
  private static final long PATIENCE_MS = 60_000;

  /// The clocks of brokers differ by much less than this.
  private static final long FUTURE_MS = 60_000;

  private BackupReports() {}

  /// Whether a wrong clock has dated the backup, so that its age is unknown.
  static boolean isFromFuture(Backup backup, long nowMs) {
    return backup.createdAt().toEpochMilli() - nowMs > FUTURE_MS;
  }

  static BackupReport of(Backup backup, long nowMs) {
    var stored = new TreeMap<Integer, Part>();
    for (Part part : backup.parts()) stored.put(part.partitionId(), part);
    boolean isYoung =
        nowMs - backup.createdAt().toEpochMilli() < PATIENCE_MS && !isFromFuture(backup, nowMs);
    var partitions = new ArrayList<PartitionReport>();
    for (int id = 1; id <= backup.partitionCount(); id++)
      partitions.add(report(id, stored.remove(id), isYoung));
    // The remaining parts of a backup whose description was deleted.
    stored.forEach((id, part) -> partitions.add(report(id, part, false)));
    State state = state(partitions);
    if (backup.partitionCount() == 0) state = State.INCOMPLETE;
    else if (!backup.damage().isEmpty()) state = State.FAILED;
    String failure = backup.damage().isEmpty() ? failure(partitions) : backup.damage();
    return new BackupReport(backup.id(), state, failure, partitions);
  }

  private static PartitionReport report(int partitionId, @Nullable Part part, boolean isYoung) {
    State state =
        part == null
            ? isYoung ? State.IN_PROGRESS : State.DOES_NOT_EXIST
            : switch (part.progress()) {
              case IN_PROGRESS -> State.IN_PROGRESS;
              case COMPLETED -> State.COMPLETED;
              case FAILED -> State.FAILED;
            };
    return new PartitionReport(partitionId, state, part);
  }

  private static State state(List<PartitionReport> partitions) {
    if (has(partitions, State.FAILED)) return State.FAILED;
    if (has(partitions, State.DOES_NOT_EXIST)) return State.INCOMPLETE;
    return has(partitions, State.IN_PROGRESS) ? State.IN_PROGRESS : State.COMPLETED;
  }

  private static boolean has(List<PartitionReport> partitions, State state) {
    return partitions.stream().anyMatch(partition -> partition.state() == state);
  }

  private static String failure(List<PartitionReport> partitions) {
    return String.join(
        "; ",
        partitions.stream()
            .filter(partition -> partition.state() == State.FAILED)
            .map(
                partition ->
                    "partition %d: %s"
                        .formatted(
                            partition.partitionId(), requireNonNull(partition.stored()).failure()))
            .toList());
  }
}
