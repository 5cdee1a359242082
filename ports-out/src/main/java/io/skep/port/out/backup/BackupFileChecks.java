package io.skep.port.out.backup;

import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.util.List;

/// Finds and repairs damaged files in the backup store. Calls block, and write to the backups that
/// they are given. An [IOException] is a failure of the store, and says nothing about the files.
public interface BackupFileChecks {

  Round begin();

  /// A series of checks in which a file that several backups share is read only once. Not
  /// thread-safe.
  interface Round {
    /// Checks a backup and its shipped log. A part with a missing or damaged file is marked as
    /// failed, as by [BackupStore#check].
    ///
    /// @param readsAll `false` to read only the files that the store lists as missing or changed
    /// @return what is wrong with the shipped log, empty if nothing was found
    String check(Backup backup, boolean readsAll) throws IOException;

    /// Checks every copy of the files that were found damaged in these backups, and replaces the
    /// damaged copies if one is intact.
    void repair(List<Backup> backups) throws IOException;

    /// The bytes read so far. A small file counts as more than its size, for its request's cost.
    long readBytes();
  }
}
