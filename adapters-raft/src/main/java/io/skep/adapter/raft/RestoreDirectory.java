package io.skep.adapter.raft;

import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.DurableFiles;
import io.skep.disk.OwnerOnly;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A data directory that is restored into. The files are collected in a directory of their own,
/// which takes the place of the logs when it is complete, so that no broker starts with a part of
/// them.
public record RestoreDirectory(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreDirectory.class);
  private static final String LOGS = "raft";
  private static final String UNFINISHED = "raft.unfinished";

  /// In the unfinished directory: the names that are being moved out of it.
  private static final String PLACED = "placed";

  /// What an empty disk holds.
  private static final String LOST_AND_FOUND = "lost+found";

  Path logs() {
    return path.resolve(LOGS);
  }

  Path unfinished() {
    return path.resolve(UNFINISHED);
  }

  /// Below the unfinished logs: what belongs beside them.
  Path added() {
    return unfinished().resolve("added");
  }

  /// Whether no broker has taken part in a cluster with this directory.
  ///
  /// @throws LogException if it cannot be read
  public boolean isUnused() {
    return BrokerMarker.isUnused(logs());
  }

  /// Whether a restore into it has begun and not ended.
  public boolean hasUnfinishedRestore() {
    return Files.exists(unfinished());
  }

  /// Keeps a broker from starting empty after a restore that was killed or has failed.
  ///
  /// @throws LogException if there is such a restore
  public void refuseUnfinishedRestore() {
    if (!hasUnfinishedRestore()) return;
    if (isUnused())
      throw new LogException(
          "Expected a complete restore in '%s', but it has failed, was interrupted or is still running. Run 'skep restore' again. To start with an empty data directory instead, delete everything in it"
              .formatted(path),
          null);
    LOG.warn(
        "'{}' is left from a restore that did not finish. This broker has other data, which it received later. If that is the data that you want, delete the directory",
        unfinished());
  }

  /// From now on no broker starts empty from this directory.
  ///
  /// @throws LogException if the directory has data, or cannot be written
  public void beginRestore() {
    try {
      checkEmpty();
      deleteUnusedLogs();
      OwnerOnly.createDirectories(Disk.REAL, unfinished());
    } catch (IOException e) {
      throw new LogException(
          "Expected to read and write '%s', but: %s. Check the data directory's disk and permissions"
              .formatted(path, e),
          e);
    }
  }

  /// @throws LogException if the directory has data
  void checkEmpty() throws IOException {
    if (!Files.exists(path)) return;
    List<String> placed = placed();
    var names = new ArrayList<String>();
    for (Path each : list(path)) {
      String name = each.getFileName().toString();
      boolean isEmpty =
          switch (name) {
            case UNFINISHED, LOST_AND_FOUND -> true;
            case LOGS -> isUnused();
            default -> placed.contains(name) || hasNoFiles(each);
          };
      if (!isEmpty) names.add(name);
    }
    if (names.isEmpty()) return;
    throw new LogException(
        "Expected an empty directory to restore into, but '%s' holds %s. Move these away, or choose another directory"
            .formatted(path, String.join(", ", names)),
        null);
  }

  private static boolean hasNoFiles(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.allMatch(each -> Files.isDirectory(each) && !Files.isSymbolicLink(each));
    }
  }

  private List<String> placed() throws IOException {
    Path file = unfinished().resolve(PLACED);
    return Files.exists(file) && isUnused() ? Files.readAllLines(file) : List.of();
  }

  /// Deletes all files of an unfinished restore, and leaves the sign that there is one.
  void clear() throws IOException {
    for (String name : placed()) Directories.deleteAll(path.resolve(Path.of(name).getFileName()));
    if (hasUnfinishedRestore()) for (Path each : list(unfinished())) Directories.deleteAll(each);
  }

  /// Deletes an unfinished restore.
  ///
  /// @throws IOException if that fails
  public void discard() throws IOException {
    clear();
    Directories.deleteAll(unfinished());
  }

  /// Deletes what a broker has written while it waited with an empty directory.
  ///
  /// @throws LogException if that broker is still running
  public void deleteUnusedLogs() throws IOException {
    if (Files.exists(logs()) && isUnused()) BrokerMarker.delete(logs());
  }

  /// Puts the complete files in their places.
  void publish() throws IOException {
    checkEmpty();
    deleteUnusedLogs();
    if (Files.exists(added())) {
      List<Path> kinds = list(added());
      var names = kinds.stream().map(kind -> kind.getFileName().toString()).toList();
      DurableFiles.write(
          unfinished().resolve(PLACED), String.join("\n", names).getBytes(StandardCharsets.UTF_8));
      for (Path kind : kinds) {
        Directories.deleteAll(path.resolve(kind.getFileName()));
        Disk.REAL.rename(kind, path.resolve(kind.getFileName()));
      }
      Files.delete(added());
      Disk.REAL.syncDirectory(path);
    }
    Disk.REAL.rename(unfinished(), logs());
    Disk.REAL.syncDirectory(path);
    Files.deleteIfExists(logs().resolve(PLACED));
  }

  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
