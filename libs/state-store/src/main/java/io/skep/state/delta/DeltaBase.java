package io.skep.state.delta;

import io.skep.state.FileEntry;
import io.skep.state.KeptState;
import io.skep.state.StateArchive;
import io.skep.state.StateDirectory;
import io.skep.state.StateFile;
import io.skep.state.delta.Inventory.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The records that a follower already has, so that the leader need not send them: those of its
/// newest snapshot, and those left by an interrupted transfer. A record is used only if its
/// fingerprint matches the leader's.
final class DeltaBase implements AutoCloseable {
  private final StateArchive salvaged = new StateArchive("");
  private StateArchive own = new StateArchive("");
  private long index = -1;

  /// Opens the files, so that they stay readable even if a checkpoint deletes them.
  ///
  /// @param leftover the directory of an interrupted transfer, or `null`
  /// @throws IOException if the newest snapshot is damaged
  static DeltaBase open(StateDirectory directory, @Nullable Path leftover) throws IOException {
    var base = new DeltaBase();
    try {
      List<Path> manifests = directory.manifests();
      if (!manifests.isEmpty()) {
        var state = KeptState.open(manifests.getFirst(), directory.group(), "");
        base.own = state.files();
        base.index = state.manifest().name().index();
      }
      if (leftover != null) base.salvage(leftover);
      return base;
    } catch (IOException | RuntimeException e) {
      base.close();
      throw e;
    }
  }

  private void salvage(Path leftover) throws IOException {
    try (var paths = Files.list(leftover)) {
      for (Path path : paths.filter(each -> FileEntry.sequence(each) >= 0).toList()) {
        StateFile file = StateFile.openUnfinished(path);
        if (file != null) salvaged.add(file);
      }
    }
  }

  /// The index of the follower's snapshot, -1 if it has none.
  long index() {
    return index;
  }

  /// The files of the follower's snapshot, oldest first.
  List<StateFile> ownFiles() {
    return own.files();
  }

  long bytes() {
    return bytesOf(own) + bytesOf(salvaged);
  }

  private static long bytesOf(StateArchive archive) {
    return archive.files().stream().mapToLong(file -> file.entry().length()).sum();
  }

  /// Reads all files into an inventory.
  ///
  /// @throws IOException if a file of the snapshot is damaged
  void addTo(Inventory inventory, BooleanSupplier cancelled) throws IOException {
    for (StateFile file : own.files()) inventory.add(file, cancelled);
    for (StateFile file : salvaged.files()) inventory.salvage(file, cancelled);
  }

  /// @throws io.skep.domain.engine.kernel.store.ArchiveException if the record is damaged
  byte[] read(Entry entry) {
    return (entry.isSalvaged() ? salvaged : own).read(entry.place());
  }

  @Override
  public void close() {
    own.close();
    salvaged.close();
  }
}
