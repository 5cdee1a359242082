package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands that mark a backup's position in a partition's log, identify the cluster, and prepare a
/// restored partition.
public sealed interface BackupCommand extends Command {

  /// Marks the log position up to which a backup contains the partition. Has no effect if this or a
  /// later backup is already marked.
  ///
  /// The partitions of a backup are consistent because marks precede messages. A partition sends
  /// nothing to a receiver that has not marked the sender's last backup. It accepts an
  /// acknowledgement from a receiver with a later mark only after it has marked that backup too.
  ///
  /// @param backupId 1 or more, and higher with each backup
  record MarkBackup(long backupId) implements BackupCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Asks partition 1 for the [ClusterIdentity]. Creates one if the cluster has none, or has been
  /// restored since.
  record IdentifyCluster() implements BackupCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Gives the cluster a new [ClusterIdentity], because another running cluster has the same one.
  /// Answers like [IdentifyCluster].
  ///
  /// @param clusterId the shared ID. If the cluster has another one by now, nothing changes
  record SeparateCopy(String clusterId) implements BackupCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Advances keys and positions past all that the cluster may have used since it took a backup.
  /// This is the first entry that a restored partition adds to its log. A repeat has no effect.
  ///
  /// @param backupId the backup that the cluster was restored from, or [#NEW_PARTITION]
  record SkipKeys(long backupId) implements BackupCommand {
    /// Advances only the keys, of a partition that has not used any and may replace a lost one. Its
    /// positions start low, by which backups show that the partition has lost its data.
    public static final long NEW_PARTITION = 0;

    /// Needs no feature: only a cluster that this version has restored proposes it with a backup,
    /// and [#NEW_PARTITION] has no effect in earlier logic versions.
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
