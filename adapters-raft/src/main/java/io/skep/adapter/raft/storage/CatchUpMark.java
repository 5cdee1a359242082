package io.skep.adapter.raft.storage;

import io.skep.disk.Disk;
import io.skep.disk.DurableFiles;
import io.skep.disk.OwnerOnly;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file `catching-up` of a partition, which exists while the replica has no vote. It is in the
/// partition's directory, so that a copy of another replica's directory replaces it.
final class CatchUpMark {
  private static final String NAME = "catching-up";

  private CatchUpMark() {}

  static boolean isIn(Path partition) {
    return Files.exists(partition.resolve(NAME));
  }

  static boolean is(Path file) {
    return file.endsWith(NAME);
  }

  /// Also creates the directory.
  static void put(Path partition) {
    try {
      OwnerOnly.createDirectories(Disk.REAL, partition);
      DurableFiles.write(partition.resolve(NAME), new byte[0]);
    } catch (IOException e) {
      throw failure(partition, e);
    }
  }

  static void remove(Path partition) {
    try {
      if (Files.deleteIfExists(partition.resolve(NAME))) Disk.REAL.syncDirectory(partition);
    } catch (IOException e) {
      throw failure(partition, e);
    }
  }

  private static LogException failure(Path partition, IOException cause) {
    return new LogException(
        "Expected to write in '%s', but: %s. Check the disk".formatted(partition, cause), cause);
  }
}
