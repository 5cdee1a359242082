package io.skep.port.out.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads what a backup store contains. Calls block, and fail with an [IOException] whose message
/// says what is wrong with the store.
public interface BackupListing {

  /// The ids of all backups of all clusters, also of those that failed, lowest first.
  List<Long> ids() throws IOException;

  /// What there is of a backup, `null` if there is nothing. A missing or unreadable description is
  /// no failure of the call, see [Backup#damage].
  @Nullable Backup find(long backupId) throws IOException;

  /// The notes that clusters have stored, without unreadable ones.
  List<ClusterNote> notes() throws IOException;

  /// What a cluster has stored about itself beside its backups.
  ///
  /// @param adopted the IDs of the backups that it took before it had an ID
  /// @param runningAtMs a time at which it was running, epoch milliseconds
  record ClusterNote(ClusterIdentity cluster, List<Long> adopted, long runningAtMs) {}
}
