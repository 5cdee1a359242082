package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;

/// Commands by which a backup marks its position in the log of a partition.
public sealed interface BackupCommand extends Command {

  /// Marks the place in the partition's log up to which a backup holds it. Changes nothing if this
  /// or a later backup is marked already.
  ///
  /// All partitions of a backup fit together, since marks go ahead of messages: a partition sends
  /// nothing to another that has not marked the sender's last backup, and takes no acknowledgement
  /// from one that has marked a later one before it has marked that itself.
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
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.CLUSTER_IDENTITY);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has keys and positions leap over all that the cluster may have used since it took a backup. It
  /// is the first entry that a restored partition adds to its log, and changes nothing the second
  /// time.
  ///
  /// @param backupId of the backup that the cluster was restored from
  record SkipKeys(long backupId) implements BackupCommand {
    /// It waits for no upgrade: only a cluster that this version has restored proposes it.
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
