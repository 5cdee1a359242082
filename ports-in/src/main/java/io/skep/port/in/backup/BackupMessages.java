package io.skep.port.in.backup;

import io.skep.domain.protocol.KnownBackup;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import java.time.Instant;

/// Converts backup reports to and from the messages that brokers send to gateways.
public final class BackupMessages {
  private BackupMessages() {}

  public static KnownBackup of(BackupReport report) {
    return new KnownBackup(
        report.id(),
        report.state().name(),
        report.failure(),
        report.partitions().stream().map(BackupMessages::of).toList(),
        report.clusterId(),
        report.isForeign());
  }

  private static KnownBackup.Part of(PartitionReport report) {
    Part part = report.stored();
    String state = report.state().name();
    if (part == null)
      return new KnownBackup.Part(report.partitionId(), state, "", "", "", 0, 0, 0, 0, "", 0, 0);
    return new KnownBackup.Part(
        report.partitionId(),
        state,
        part.progress().name(),
        part.failure(),
        part.snapshot(),
        part.position(),
        part.bytes(),
        part.newBytes(),
        part.nodeId(),
        part.version(),
        part.createdAt().toEpochMilli(),
        part.updatedAt().toEpochMilli());
  }

  /// Converts a broker's message into a report.
  ///
  /// @throws IllegalArgumentException if it has a state that only newer versions know
  public static BackupReport report(KnownBackup backup) {
    return new BackupReport(
        backup.id(),
        State.valueOf(backup.state()),
        backup.failure(),
        backup.parts().stream().map(BackupMessages::report).toList(),
        backup.clusterId(),
        backup.isForeign());
  }

  private static PartitionReport report(KnownBackup.Part part) {
    State state = State.valueOf(part.state());
    if (part.progress().isEmpty()) return new PartitionReport(part.partitionId(), state, null);
    var stored =
        new Part(
            part.partitionId(),
            Progress.valueOf(part.progress()),
            part.failure(),
            part.snapshot(),
            part.position(),
            part.bytes(),
            part.newBytes(),
            part.nodeId(),
            part.version(),
            Instant.ofEpochMilli(part.createdAtMs()),
            Instant.ofEpochMilli(part.updatedAtMs()));
    return new PartitionReport(part.partitionId(), state, stored);
  }
}
