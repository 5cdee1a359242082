package io.skep.state;

import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.PlainDigits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;

/// Where a partition's manifests and state files are.
public final class StateDirectory {
  /// What the directory is called while another, sent by a leader, takes its place.
  private static final String REPLACED = ".tmp";

  private final Disk disk;
  private final Path directory;
  private final Path temporary;
  private final UUID group;
  private final CompactionLimits limits;
  private final ReceivedFiles received;

  /// @param temporary for what is not finished; on the same file system
  /// @param group whose state it is
  public StateDirectory(Path directory, Path temporary, UUID group) {
    this(Disk.REAL, directory, temporary, group, CompactionLimits.DEFAULT);
  }

  StateDirectory(Disk disk, Path directory, Path temporary, UUID group, CompactionLimits limits) {
    this.disk = disk;
    this.directory = directory;
    this.temporary = temporary;
    this.group = group;
    this.limits = limits;
    this.received = new ReceivedFiles(disk);
  }

  public Disk disk() {
    return disk;
  }

  public Path directory() {
    return directory;
  }

  public Path temporary() {
    return temporary;
  }

  /// Where a state file is written.
  Path unfinished(int sequence) {
    return temporary.resolve("state." + sequence);
  }

  /// Where a manifest is written.
  Path unfinished(SnapshotName name) {
    return temporary.resolve(name + ".unfinished");
  }

  public UUID group() {
    return group;
  }

  CompactionLimits limits() {
    return limits;
  }

  /// Clears away what a crash has left behind, of ours as of what a leader was sending.
  public void clear() throws IOException {
    Directories.deleteAll(temporary);
    Files.createDirectories(temporary);
    Files.createDirectories(directory);
    PlainDigits.rename(disk, directory);
    for (Path replaced : replaced()) {
      // A crash may come after ours was moved away and before the other was in its place.
      if (manifests().isEmpty() && !manifests(replaced).isEmpty()) {
        Directories.deleteAll(directory);
        disk.rename(replaced, directory);
        disk.syncDirectory(directory.getParent());
      } else {
        Directories.deleteAll(replaced);
      }
    }
  }

  private List<Path> replaced() throws IOException {
    String prefix = directory.getFileName() + REPLACED;
    try (var siblings = Files.list(directory.getParent())) {
      return siblings
          .filter(sibling -> sibling.getFileName().toString().startsWith(prefix))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  /// All manifests, newest first, whether they can be used or not.
  public List<Path> manifests() throws IOException {
    return manifests(directory);
  }

  static List<Path> manifests(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files
          .filter(SnapshotName::isOne)
          .sorted(Comparator.comparing(SnapshotName::of).reversed())
          .toList();
    }
  }

  /// The manifests as of an index or a later one, without those that are damaged.
  List<Manifest> readableFrom(long index) throws IOException {
    var readable = new ArrayList<Manifest>();
    for (Path file : manifests()) {
      if (SnapshotName.of(file).index() < index) continue;
      try {
        readable.add(Manifest.read(file, group).withoutHead());
      } catch (IOException _) {
        // Nothing can be restored from it.
      }
    }
    return readable;
  }

  /// A number that no file has, and higher than all that are there.
  int nextSequence() throws IOException {
    try (var files = Files.list(directory)) {
      int next = files.mapToInt(FileEntry::sequence).max().orElse(-1) + 1;
      if (next > Places.MAX_SEQUENCE)
        throw new StateLimitException(
            "Expected fewer than 2^27 state files in '%s' ever".formatted(directory));
      return next;
    }
  }

  /// Removes what none of these manifests needs.
  void removeAllBut(Collection<Manifest> needed) throws IOException {
    var kept = new HashSet<Path>();
    for (Manifest manifest : needed) {
      kept.add(manifest.name().in(directory));
      for (Path file : manifest.files(directory)) {
        kept.add(file);
        kept.add(IndexFormat.of(file));
      }
    }
    try (var files = Files.list(directory)) {
      // Manifests first: none should name what is no longer there.
      var unneeded = files.filter(file -> isOurs(file) && !kept.contains(file)).sorted().toList();
      for (Path file : unneeded) disk.delete(file);
    }
  }

  /// Also the checksums that Ratis leaves beside the files that it receives.
  private static boolean isOurs(Path file) {
    String name = file.getFileName().toString();
    return name.startsWith("snapshot.") || name.startsWith("state.");
  }

  /// Reads and syncs what has come of a snapshot that a leader is sending, so that [#receive] need
  /// not.
  public void inspectReceived() throws IOException {
    try (var files = Files.list(temporary)) {
      for (Path one : files.filter(Files::isDirectory).toList()) received.inspect(one);
    }
  }

  /// These files are verified and synced, so [#receive] need not read them.
  public void trust(Collection<Path> files) {
    received.trust(files);
  }

  /// Checks and syncs what a leader has sent, before it replaces what is here.
  ///
  /// @throws IOException if it cannot be used; it is gone then, and the message says what was wrong
  public void receive() throws IOException {
    try (var files = Files.list(temporary)) {
      for (Path one : files.filter(Files::isDirectory).toList()) receive(one);
    } finally {
      received.clear();
    }
  }

  private void receive(Path directory) throws IOException {
    var manifests = manifests(directory);
    // The manifest comes last. Whatever has none is left from an attempt that ended early.
    if (manifests.isEmpty()) {
      Directories.deleteAll(directory);
      return;
    }
    try (var state = KeptState.open(manifests.getFirst(), group, "")) {
      state.verify(received::isKnownToBeWhole);
    } catch (IOException e) {
      Directories.deleteAll(directory);
      throw new IOException("Expected a whole snapshot from the leader, but " + e.getMessage(), e);
    }
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) if (!received.isKnownToBeWhole(file)) received.sync(file);
    }
    disk.syncDirectory(directory);
  }
}
