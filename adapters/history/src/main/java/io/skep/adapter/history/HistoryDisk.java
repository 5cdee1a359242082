package io.skep.adapter.history;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The space for the history files of a broker.
///
/// @param availableBytes the free space plus the size of all files in the directory, so that a
///   temporary copy for a backup or a replica does not change it
/// @param files how many partitions have a history there, 1 or more
/// @param freeBytes the free space alone
/// @param otherBytes the size of the other partitions' live files and segments
/// @param totalBytes the size of the disk, including what other data takes
record HistoryDisk(
    long availableBytes, int files, long freeBytes, long otherBytes, long totalBytes) {
  /// See [HistoryDisk#measure].
  @FunctionalInterface
  interface Gauge {
    HistoryDisk measure(Path directory, List<Path> own) throws IOException;
  }

  /// @param own the files of the calling partition
  static HistoryDisk measure(Path directory, List<Path> own) throws IOException {
    FileStore store = Files.getFileStore(directory);
    long free = store.getUsableSpace();
    long bytes = free;
    long others = 0;
    int files = 0;
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
      for (Path file : all) {
        long size;
        try {
          size = Files.isDirectory(file) ? sizeOf(file) : Files.size(file);
        } catch (NoSuchFileException _) {
          continue; // a copy that was deleted meanwhile
        }
        bytes += size;
        boolean isLive = file.toString().endsWith(".db");
        if (isLive) files++;
        if ((isLive || file.toString().endsWith(".segments")) && !own.contains(file))
          others += size;
      }
    }
    // Some network file systems report the largest number as their free space.
    return new HistoryDisk(
        bytes < 0 ? Long.MAX_VALUE : bytes,
        Math.max(1, files),
        free,
        others,
        store.getTotalSpace());
  }

  /// Returns the size of a segment directory in bytes.
  private static long sizeOf(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      // The length of a file that was deleted meanwhile is 0.
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
