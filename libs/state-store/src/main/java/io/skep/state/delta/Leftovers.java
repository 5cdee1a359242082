package io.skep.state.delta;

import io.skep.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The directories of snapshots that have not arrived completely: one for each transfer by Ratis,
/// and `delta` for an [IncomingDelta].
///
/// @param temporary the parent of these directories. Its regular files belong to checkpoints
record Leftovers(Path temporary) {

  /// The directory for the files that a delta keeps.
  Path links() {
    return delta().resolve("kept");
  }

  /// The directory for the files that a delta writes.
  Path output() {
    return delta().resolve("written");
  }

  private Path salvaged() {
    return delta().resolve("salvaged");
  }

  private Path delta() {
    return temporary.resolve("delta");
  }

  /// Deletes all but the directory with the most bytes, so that attempts do not fill the disk.
  ///
  /// @return where that directory is now, or `null` if there is none
  @Nullable Path keepLargest() throws IOException {
    Directories.deleteAll(links());
    var candidates = new ArrayList<>(directoriesIn(temporary));
    if (candidates.remove(delta())) candidates.addAll(directoriesIn(delta()));
    Path largest = null;
    long mostBytes = 0;
    for (Path candidate : candidates) {
      long bytes = bytesIn(candidate);
      if (bytes <= mostBytes) continue;
      largest = candidate;
      mostBytes = bytes;
    }
    for (Path candidate : candidates)
      if (!candidate.equals(largest)) Directories.deleteAll(candidate);
    if (largest == null) return null;
    Files.createDirectories(delta());
    return Files.move(largest, salvaged());
  }

  private static long bytesIn(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  boolean exist() throws IOException {
    return !directoriesIn(temporary).isEmpty();
  }

  void deleteDelta() throws IOException {
    Directories.deleteAll(delta());
  }

  void deleteAll() throws IOException {
    for (Path directory : directoriesIn(temporary)) Directories.deleteAll(directory);
  }

  static List<Path> directoriesIn(Path parent) throws IOException {
    try (var files = Files.list(parent)) {
      return files.filter(Files::isDirectory).toList();
    }
  }
}
