package io.skep.adapter.raft.storage;

import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.OwnerOnly;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The files of a damaged replica, which stay in `damaged/` until it has caught up again. Until
/// then, the other replicas could still be lost.
final class DamagedFiles {
  private DamagedFiles() {}

  private static Path of(Path partition) {
    return partition.getParent().resolveSibling("damaged").resolve(partition.getFileName());
  }

  /// Empties the directory of a partition, except for its [CatchUpMark].
  static void setAside(Path partition) {
    // First, so that a crash cannot leave a replica that votes with a part of its files.
    CatchUpMark.put(partition);
    try (Stream<Path> files = Files.list(partition)) {
      OwnerOnly.createDirectories(Disk.REAL, of(partition));
      for (Path file : files.filter(each -> !CatchUpMark.is(each)).toList()) {
        Path target = of(partition).resolve(file.getFileName());
        Directories.deleteAll(target);
        Files.move(file, target);
      }
      Disk.REAL.syncDirectory(partition);
    } catch (IOException e) {
      throw failure(partition, e);
    }
  }

  static void delete(Path partition) {
    try {
      Directories.deleteAll(of(partition));
    } catch (IOException e) {
      throw failure(partition, e);
    }
  }

  private static LogException failure(Path partition, IOException cause) {
    return new LogException(
        "Expected to write in '%s', but: %s. Check the disk".formatted(of(partition), cause),
        cause);
  }
}
