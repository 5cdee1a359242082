package io.skep.port.out.backup;

import java.io.IOException;
import java.nio.file.Path;

/// Contributes files other than the log to each partition's part of a backup.
public interface BackupAddition {
  /// The directory of the files, below the partition in the backup. A restore puts the files of all
  /// of a broker's partitions into the directory of this name in its data directory.
  String directory();

  /// Pins the files as of a backup's mark. Called on the leader when the mark is committed, before
  /// the effects of any later entry are released, so it must be fast.
  ///
  /// @param position of the last record in the backup
  Held at(int partitionId, long position);

  /// Files that are pinned as of a mark.
  @FunctionalInterface
  interface Held extends AutoCloseable {
    /// Copies or hard-links the files. May take long, and is retried after a failure.
    ///
    /// @param directory exists and is empty; subdirectories may be created in it
    void copyInto(Path directory) throws IOException;

    /// Releases the files, whether or not they were copied.
    @Override
    default void close() {}
  }
}
